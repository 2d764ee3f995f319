package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Age;
import egoist.node.pubsub.store.Position;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Page;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Delivers to a node's subscribers the messages that the node had missed, and has just fetched from their publisher's
 * log. Callers must hold the lock of {@link Deliveries}.
 *
 * <p>The node's configuration has rules that say which topics and publishers the node accepts. A message is dropped if
 * it was published before the rule that accepts it was added. A message that was published before the node's last start
 * goes only to subscriptions that have survived that restart.
 *
 * <p>To tell whether a message was published before a rule was added, this class compares estimates of their ages. A
 * message that is certainly older than the rule is dropped silently. A message that is only probably older is dropped
 * too, but the subscribers are told that they may have missed something. Once one message has proved newer than the
 * rule, all messages with higher sequence numbers count as newer too. Messages are compared with the node's last start
 * in the same way.
 */
final class Replay {
    private final Recovery recovery;
    private final Subscriptions subscriptions;
    private final SourceRun source;
    private final GlobalId id;
    private final Page page;
    private final Position known;
    private final long transitMillis;

    /** When the page was sent, by this machine's clock. */
    private final long sentMillis;

    private final List<Delivery> earlier = new ArrayList<>();
    private final List<Delivery> current = new ArrayList<>();

    /** The topics of the earlier messages that may have been for the subscribers of this run after all. */
    private final Set<String> doubtedEarlier = new LinkedHashSet<>();

    /** The latest period of the rules that a message has followed. */
    private long settled;

    /** Where a message stands relative to some moment. */
    private enum Order {
        /** It is certainly older, so it is not wanted. */
        BEFORE,
        /** It is likely to be older. Subscribers get a gap without a count, because they may have had it. */
        DOUBTED,
        AFTER
    }

    /**
     * @param known the position before the page
     * @param transitMillis how long the page has been under way, at least
     */
    Replay(Recovery recovery, SourceRun source, Page page, Position known, long transitMillis) {
        this.recovery = recovery;
        this.subscriptions = recovery.subscriptions;
        this.source = source;
        this.id = source.origin.member();
        this.page = page;
        this.known = known;
        this.transitMillis = transitMillis;
        this.sentMillis = recovery.clock.wallMillis() - transitMillis;
        this.settled = known.settled();
    }

    /**
     * Reports the page's gaps to the subscribers, and then delivers its messages. It skips those that were published before
     * this node's setting {@code topics} accepted them, and reports a gap where that order is in doubt.
     *
     * @param items the page's messages, without the invalid ones and those that this node has had before
     */
    void deliver(List<Item> items) {
        page.getGapsList().forEach(this::report);
        if (page.hasSkippedAgeMillis() && page.getSkippedAgeMillis() + transitMillis <= recovery.maxAgeMillis(source)) {
            recovery.report(
                    source, TopicGap.UNKNOWN); // the request was under way for longer than the source has allowed
        }
        RetainedStore store = recovery.intake.store;
        // What precedes a will that subscribers already have would make a dead client look alive, and repeat the will.
        Map<String, Long> outdated = new HashMap<>();
        Set<String> hadValues = new HashSet<>();
        Set<String> doubted = new LinkedHashSet<>();
        List<Item> wanted = new ArrayList<>();
        for (Item item : items) {
            if (item.getMark().getWill() != 0 && store.anticipates(item.getTopic(), item.getMark())) {
                outdated.put(item.getTopic(), item.getMark().getSequence());
            }
            if (item.getStamp() != 0 && store.stamp(item.getTopic()) != 0) {
                hadValues.add(item.getTopic());
            }
            switch (orderToRule(item)) {
                case AFTER -> wanted.add(item);
                case DOUBTED -> doubted.add(item.getTopic());
                case BEFORE -> {}
            }
        }
        recovery.positions.settle(id, settled);
        subscriptions.add(gaps(doubted));
        wanted.forEach(item -> add(item, outdated.getOrDefault(item.getTopic(), 0L)));
        Map<String, Delivery> values = new LinkedHashMap<>();
        earlier.stream().filter(Delivery::publishedRetained).forEach(value -> values.put(value.topic(), value));
        current.stream().filter(Delivery::publishedRetained).forEach(value -> values.remove(value.topic()));
        values.values().removeIf(value -> !store.holds(value) || store.isAwaited(value.topic()));
        subscriptions.addEarlier(earlier, gaps(doubtedEarlier), values.values(), hadValues);
        subscriptions.add(current);
    }

    /**
     * Reports a gap of the page. Its count is correct only if no earlier run can have delivered the messages. For
     * sessions, the stored position shows that.
     */
    private void report(Item gap) {
        long wantedForMillis =
                recovery.clock.age(recovery.history.wanted().startMillis()).leastMillis();
        boolean ofThisRun = (known.isKnown()
                        && recovery.positions.isLive(id, known.sequence() + 1).orElse(false))
                || (page.hasDiscardedAgeMillis() && page.getDiscardedAgeMillis() + transitMillis <= wantedForMillis);
        if (!Items.isValid(gap)) { // it has no count, or stands for several topics
            recovery.report(source, ofThisRun && gap.getNumber() > 0 ? gap.getNumber() : TopicGap.UNKNOWN);
        } else if (recovery.intake.rules().accepts(gap.getTopic(), source::isIn)) {
            List<Delivery> counted = List.of(gap(gap.getTopic(), gap.getNumber()));
            List<Delivery> uncounted = gaps(Set.of(gap.getTopic()));
            if (ofThisRun) {
                subscriptions.add(counted);
            } else {
                subscriptions.addEarlier(known.isKnown() ? counted : uncounted, uncounted, List.of(), Set.of());
            }
        }
    }

    private Delivery gap(String topic, long count) {
        return Delivery.ofGap(source.origin, topic, count, TopicGap.Reason.LOST);
    }

    private List<Delivery> gaps(Set<String> topics) {
        return topics.stream().map(topic -> gap(topic, TopicGap.UNKNOWN)).toList();
    }

    private void add(Item item, long outdatedBelow) {
        long sequence = item.getMark().getSequence();
        Delivery message = Items.fetched(item, page, source.origin, sentMillis);
        Order order = orderToRun(item);
        if (order == Order.AFTER) {
            recovery.positions.live(id, sequence - 1);
        } else if (order == Order.DOUBTED) {
            doubtedEarlier.add(item.getTopic());
        }
        List<Delivery> items = order == Order.AFTER ? current : earlier;
        if (message.publishedRetained() && sequence < outdatedBelow) {
            items.add(Delivery.ofGap(message.origin, item.getTopic(), 1, TopicGap.Reason.LOST));
        } else {
            boolean awaited = order != Order.AFTER && recovery.intake.store.isAwaited(item.getTopic());
            recovery.intake.published(source, message, true, items);
            if (awaited) {
                recovery.intake.store.keepAwaiting(message, subscriptions.restoredVersion());
            }
        }
    }

    private Order orderToRun(Item item) {
        RuleHistory.Period wanted = recovery.history.wanted();
        return recovery.positions
                .isLive(id, item.getMark().getSequence())
                .map(live -> live ? Order.AFTER : Order.BEFORE)
                .orElseGet(() -> order(item, wanted, wanted.startMillis()));
    }

    private Order orderToRule(Item item) {
        if (item.getMark().getSequence() <= known.highest() && item.getIncarnation() != source.origin.incarnation()) {
            return Order.DOUBTED; // the source has regained a log that it had lost
        }
        // A restored log may have messages that the source did not show when this node passed their place.
        boolean passed = !isRestored(item) && settled >= recovery.history.current();
        RuleHistory.Period rule = passed ? null : recovery.history.since(item.getTopic(), source::isIn);
        if (rule == null || (!isRestored(item) && settled >= rule.id())) {
            return Order.AFTER; // Intake counts what the rules refuse
        }
        Order order = order(item, rule, recovery.sinceMillis(rule));
        settled = order == Order.AFTER ? Math.max(settled, rule.id()) : settled;
        return order;
    }

    private boolean isRestored(Item item) {
        return item.getIncarnation() < page.getRestored();
    }

    /** Compares a message with a time in a period of the rules. */
    private Order order(Item item, RuleHistory.Period period, long sinceMillis) {
        Age since = recovery.clock.age(sinceMillis);
        Age age = Age.of(item, page, sentMillis);
        if (age.leastMillis() + transitMillis > since.mostMillis()) {
            return Order.BEFORE;
        }
        // A source that starts seems to have no log until it has read its store.
        boolean followsEmptyLog = !isRestored(item)
                && period.id() <= known.empty()
                && (item.getIncarnation() == source.origin.incarnation()
                        || recovery.runs.sawEmptyBefore(id, item.getMark().getMillis()));
        return followsEmptyLog || age.likelyMillis() + transitMillis <= since.likelyMillis()
                ? Order.AFTER
                : Order.DOUBTED;
    }
}
