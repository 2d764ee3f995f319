package egoist.node.topic.internal;

import com.google.protobuf.ByteString;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.internal.message.DurableWire.SavedRules;
import egoist.node.topic.internal.message.MessageClock;
import egoist.node.topic.internal.store.Contents;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Knows since when this node's rules have accepted a message without interruption, also across restarts. Guarded by {@link Deliveries}. */
final class RuleHistory {
    /** How far the clocks of two runs may be apart. Each may differ from the members' clocks by five minutes. */
    static final long CLOCK_DOUBT_MILLIS = 600_000;

    private static final String KEY = "rules";
    private static final int MAX_PERIODS = 32;

    /** The id of a period that stands for all rules which the store does not remember. */
    private static final long UNKNOWN_PERIOD = 1;

    private final MessageClock clock;
    private final BiConsumer<String, ByteString> facts;
    private final List<Period> periods = new ArrayList<>();
    private boolean truncated;

    /**
     * A time with the same rules.
     *
     * @param id rises from period to period
     * @param sleptMillis the {@link MessageClock#sleptMillis} at its start; -1 if it began in an earlier run
     */
    record Period(long id, long startMillis, long sleptMillis, RuleIndex rules) {}

    /** @param facts takes what the store must remember */
    RuleHistory(MessageClock clock, BiConsumer<String, ByteString> facts) {
        this.clock = clock;
        this.facts = facts;
        save();
    }

    void load(Contents contents) {
        SavedRules saved = contents.fact(KEY, SavedRules.parser(), SavedRules.getDefaultInstance());
        List<Period> earlier = new ArrayList<>();
        truncated |= saved.getTruncated();
        try {
            saved.getPeriodsList()
                    .forEach(one -> earlier.add(earlier(one.getId(), one.getStartMillis(), one.getRules())));
        } catch (IllegalArgumentException e) {
            contents.damaged.add("fact");
        }
        if (!contents.facts.containsKey(KEY) || contents.damaged.contains("fact")) { // version 2 knows no earlier rules
            earlier.clear();
            earlier.add(earlier(UNKNOWN_PERIOD, 0, "+/# from all"));
        }
        periods.addAll(0, earlier);
        save();
    }

    private Period earlier(long id, long startMillis, String rules) {
        return new Period(
                id, clock.earlierMillis(startMillis, id), -1, RuleIndex.NONE.replacedBy(TopicRules.parse(rules)));
    }

    /** Returns how long the machine has slept in this run since a period began, or how far its clock was set forward. */
    long sleptSince(Period period) {
        return clock.sleptMillis() - Math.max(0, period.sleptMillis);
    }

    /** Returns whether this run has been given its rules. */
    boolean hasBegun() {
        return !periods.isEmpty() && periods.get(periods.size() - 1).sleptMillis >= 0;
    }

    /** Begins a period, unless this run has these rules already. Returns whether it has. */
    boolean begin(TopicRules rules) {
        if (hasBegun() && periods.get(periods.size() - 1).rules.setting().equals(rules)) {
            return false;
        }
        long id = Math.max(current() + 1, TimeUnit.MILLISECONDS.toMicros(clock.steadyMillis()));
        periods.add(new Period(id, clock.millis(), clock.sleptMillis(), RuleIndex.NONE.replacedBy(rules)));
        save();
        return true;
    }

    /** Returns the rules with which the previous run ended, or {@link RuleIndex#NONE} if the store does not know them. */
    RuleIndex ofPreviousRun() {
        return periods.stream()
                .filter(period -> period.sleptMillis < 0 && period.id != UNKNOWN_PERIOD)
                .map(Period::rules)
                .reduce(RuleIndex.NONE, (earlier, later) -> later);
    }

    /** Lets the rules begin with this run. */
    void forgetEarlierRuns() {
        periods.removeIf(period -> period.sleptMillis < 0);
        save();
    }

    private void save() {
        while (periods.size() > MAX_PERIODS) {
            periods.remove(0);
            truncated = true;
        }
        SavedRules.Builder saved = SavedRules.newBuilder().setTruncated(truncated);
        TopicRules previous = null;
        for (Period period : periods) {
            if (!period.rules.setting().equals(previous)) {
                previous = period.rules.setting();
                saved.addPeriodsBuilder()
                        .setId(period.id)
                        .setStartMillis(period.startMillis)
                        .setRules(previous.toString());
            }
        }
        facts.accept(KEY, saved.build().toByteString());
    }

    /** Returns the id of the current period, or 0. */
    long current() {
        return periods.isEmpty() ? 0 : periods.get(periods.size() - 1).id;
    }

    /** Returns the id of the period since which the rules have been as they are now. There must be one. */
    long unchangedSince() {
        int first = periods.size() - 1;
        while (first > 0
                && periods.get(first - 1)
                        .rules
                        .setting()
                        .equals(periods.get(first).rules.setting())) {
            first--;
        }
        return periods.get(first).id;
    }

    /** Returns the period since which a source is accepted on a topic, or on some topic of a filter, or null if it is not now. */
    @Nullable
    Period since(String filter, Predicate<Audience> hasSource) {
        int first = periods.size();
        while (first > 0 && periods.get(first - 1).rules.accepts(filter, hasSource)) {
            first--;
        }
        if (first == periods.size()) {
            return null;
        }
        // What was accepted in all remembered periods counts as accepted from the beginning.
        return first == 0 && truncated ? new Period(UNKNOWN_PERIOD, 0, -1, RuleIndex.NONE) : periods.get(first);
    }
}
