package egoist.node.topic.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.TopicGap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Delivers the batches that the core has put in order to the subscriptions, as far as the rules allow, and translates
 * missed batches into gaps on topics. Thread-safe.
 */
final class Deliveries {
    /** How long the result of resolving names is reused. Resolving takes time in proportion to the members. */
    private static final long NAMES_NANOS = 1_000_000_000L;

    private final Subscriptions subscriptions;
    private final Names names;
    private final MessageCounters counters;
    private final int maxSources;
    private final LongSupplier nanoClock;
    private final Map<GlobalId, Source> sources = new LinkedHashMap<>(16, 0.75f, true);
    /** The sources with missed batches that the subscribers have not been told about. */
    private final Set<Source> unreported = new HashSet<>();

    private TopicRules rules = TopicRules.NONE;

    /** Resolves the names in rules. */
    interface Names {
        boolean admits(Audience audience, GlobalId member);

        String verifiedName(GlobalId member);
    }

    Deliveries(
            Subscriptions subscriptions,
            Names names,
            MessageCounters counters,
            int maxSources,
            LongSupplier nanoClock) {
        this.maxSources = maxSources;
        this.subscriptions = subscriptions;
        this.names = names;
        this.counters = counters;
        this.nanoClock = nanoClock;
    }

    /** What has been delivered of one incarnation of a source. */
    private final class Source {
        private final GlobalId id;
        private final long incarnation;
        /** The number of the last message on each topic of the rules, if it is known. */
        private final Map<String, Long> numbers = new HashMap<>();
        /** The topics on which the source is accepted. Refusals are not cached, because its name may become known. */
        private final Set<String> accepted = new HashSet<>();
        /** The first message, counted over all topics, that was neither delivered nor reported; -1 at first. */
        private long next = -1;
        /** The end of the lost messages that have not been reported. */
        private long lostEnd;

        private Subscriptions.Origin origin;
        private long resolvedNanos;

        private Source(GlobalId id, long incarnation) {
            this.id = id;
            this.incarnation = incarnation;
            this.origin = new Subscriptions.Origin(id.toString(), id.toString(), incarnation);
            this.resolvedNanos = nanoClock.getAsLong() - NAMES_NANOS;
        }

        private void resolve() {
            long now = nanoClock.getAsLong();
            if (now - resolvedNanos >= NAMES_NANOS) {
                resolvedNanos = now;
                accepted.clear();
                origin = new Subscriptions.Origin(origin.id(), names.verifiedName(id), incarnation);
            }
        }

        private boolean isAccepted(String topic) {
            Audience audience = rules.sources().get(topic);
            return accepted.contains(topic) || (audience != null && names.admits(audience, id) && accepted.add(topic));
        }

        private void report(String topic, long missed) {
            if (missed != 0 && isAccepted(topic)) {
                subscriptions.gap(origin, topic, missed);
            }
        }
    }

    synchronized void follow(TopicRules next) {
        rules = next;
        if (isIdle()) {
            sources.clear(); // nothing will keep their positions up to date
        }
        for (Source source : sources.values()) {
            source.accepted.clear();
            source.numbers.keySet().retainAll(next.sources().keySet());
        }
        subscriptions.end(topic -> next.from(topic).isEmpty(), "the topic is no longer in this node's rules");
    }

    /** Returns whether the rules name no topic, so that bodies need not be decoded. */
    synchronized boolean isIdle() {
        return rules.sources().isEmpty();
    }

    /** Returns the state of a source's latest incarnation, which is at least the given one. */
    private Source source(GlobalId id, long incarnation) {
        Source source = sources.get(id);
        if (source == null || source.incarnation < incarnation) {
            settle();
            source = new Source(id, incarnation);
            sources.put(id, source);
            if (sources.size() > maxSources) {
                sources.remove(sources.keySet().iterator().next());
            }
        }
        if (!rules.sources().isEmpty()) {
            source.resolve();
        }
        return source;
    }

    /**
     * Delivers a batch, unless that has happened before. The core can repeat one, because it forgets a source whose
     * membership is interrupted.
     *
     * @param first the number of the source's earlier messages on all topics
     */
    synchronized void deliver(GlobalId id, long incarnation, long first, Body body) {
        Source source = source(id, incarnation);
        if (source.incarnation != incarnation || first < source.next) {
            return;
        }
        if (unreported.remove(source) || (source.next >= 0 && first > source.next)) {
            reportBefore(source, first, body);
        }
        source.next = first + body.entries().size();
        List<Body.Entry> accepted = new ArrayList<>();
        Set<String> refused = new HashSet<>();
        for (Body.Entry entry : body.entries()) {
            if (!rules.sources().containsKey(entry.topic())) {
                continue;
            }
            source.numbers.put(entry.topic(), entry.number());
            if (!refused.contains(entry.topic()) && source.isAccepted(entry.topic())) {
                counters.topic(entry.topic()).delivered().increment();
                accepted.add(entry);
            } else {
                refused.add(entry.topic());
                counters.topic(entry.topic()).refused().increment();
            }
        }
        subscriptions.messages(source.origin, accepted);
    }

    /** Notes that messages of a source are lost. The next batch may show how many of them each topic had. */
    synchronized void missed(GlobalId id, long incarnation, long first, long end) {
        if (isIdle()) {
            return;
        }
        Source source = source(id, incarnation);
        if (source.incarnation != incarnation) {
            rules.sources().keySet().forEach(topic -> source.report(topic, TopicGap.UNKNOWN));
        } else if (end > source.next) {
            source.next = source.next < 0 ? first : source.next;
            source.lostEnd = end;
            unreported.add(source);
        }
    }

    /** Reports the lost messages that no batch has followed. Call it after each input to the core. */
    synchronized void settle() {
        for (Source source : unreported) {
            rules.sources().keySet().forEach(topic -> source.report(topic, TopicGap.UNKNOWN));
            source.numbers.clear();
            source.next = source.lostEnd;
        }
        unreported.clear();
    }

    private void reportBefore(Source source, long first, Body body) {
        Map<String, Long> counts = new HashMap<>();
        long explained = 0;
        for (Body.Entry entry : body.entries()) {
            Long last = entry.number() == 1 ? Long.valueOf(0) : source.numbers.get(entry.topic());
            if (last != null && entry.number() > last && !counts.containsKey(entry.topic())) {
                counts.put(entry.topic(), entry.number() - last - 1);
                explained += entry.number() - last - 1;
            }
        }
        boolean complete = first - source.next == explained;
        for (String topic : rules.sources().keySet()) {
            long missed = counts.getOrDefault(topic, complete ? 0 : TopicGap.UNKNOWN);
            source.report(topic, missed);
            if (missed == TopicGap.UNKNOWN) {
                source.numbers.remove(topic);
            }
        }
    }
}
