package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Contents;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.wire.DurableWire.SavedRules;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records, across restarts, when this node's setting {@code topics} changed. That setting lists which publishers the
 * node accepts on which topics.
 *
 * <p>A node that has missed messages fetches them from their publisher later. It must drop any that were published
 * before it began to accept that publisher on that topic. This class tells when the node most recently began to do so.
 * Callers must hold the lock of {@link Deliveries}.
 *
 * <p>The last 32 values of the setting are kept in the node's database.
 */
final class RuleHistory {

    private static final String KEY = "rules";
    private static final int MAX_PERIODS = 32;

    /** The id of a period that stands for all rules which the store does not remember. */
    private static final long UNKNOWN_PERIOD = 1;

    private final MessageClock clock;
    private final BiConsumer<String, ByteString> facts;
    private final List<Period> periods = new ArrayList<>();
    private boolean truncated;

    /** The period since which this run has had rules without interruption. */
    private Period wanted;

    /**
     * A period during which the rules, the entries of the setting, did not change.
     *
     * @param id rises from period to period
     * @param startMillis a {@link MessageClock#millis}
     */
    record Period(long id, long startMillis, boolean ofThisRun, RuleIndex rules) {
        private Period shifted(long millis) {
            return new Period(id, startMillis + millis, ofThisRun, rules);
        }
    }

    /** @param facts takes what the store must remember */
    RuleHistory(MessageClock clock, BiConsumer<String, ByteString> facts) {
        this.clock = clock;
        this.facts = facts;
        this.wanted = new Period(UNKNOWN_PERIOD, clock.millis(), true, RuleIndex.NONE);
        save();
    }

    /** @param shiftMillis the result of {@link MessageClock#load} */
    void load(Contents contents, long shiftMillis) {
        periods.replaceAll(period -> period.shifted(shiftMillis));
        wanted = wanted.shifted(shiftMillis);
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
        return new Period(id, clock.earlier(startMillis), false, RuleIndex.NONE.replacedBy(TopicRules.parse(rules)));
    }

    Period wanted() {
        return wanted;
    }

    /** Returns whether this run has been given its rules. */
    boolean hasBegun() {
        return !periods.isEmpty() && periods.get(periods.size() - 1).ofThisRun;
    }

    /** Begins a period, unless this run has these rules already. Returns whether a period has begun. */
    boolean begin(TopicRules rules) {
        if (hasBegun() && periods.get(periods.size() - 1).rules.setting().equals(rules)) {
            return false;
        }
        long id = Math.max(current() + 1, TimeUnit.MILLISECONDS.toMicros(clock.steadyMillis()));
        Period period = new Period(id, clock.millis(), true, RuleIndex.NONE.replacedBy(rules));
        if (!hasBegun() || periods.get(periods.size() - 1).rules.all().isEmpty()) {
            wanted = period;
        }
        periods.add(period);
        save();
        return true;
    }

    /** Returns the rules with which the previous run ended, or {@link RuleIndex#NONE} if the store does not know them. */
    RuleIndex ofPreviousRun() {
        return periods.stream()
                .filter(period -> !period.ofThisRun && period.id != UNKNOWN_PERIOD)
                .map(Period::rules)
                .reduce(RuleIndex.NONE, (earlier, later) -> later);
    }

    /** Returns the rules of this run, or else those of {@link #ofPreviousRun}. */
    RuleIndex latest() {
        return hasBegun() ? periods.get(periods.size() - 1).rules : ofPreviousRun();
    }

    /** Lets the rules begin with this run. */
    void forgetEarlierRuns() {
        periods.removeIf(period -> !period.ofThisRun);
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

    /** Returns the start of the current period. There must be one. */
    long currentStartMillis() {
        return periods.get(periods.size() - 1).startMillis;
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
        return first == 0 && truncated ? new Period(UNKNOWN_PERIOD, 0, false, RuleIndex.NONE) : periods.get(first);
    }
}
