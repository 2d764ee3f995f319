package egoist.node.topic.internal;

import egoist.node.topic.TopicGap;
import egoist.node.topic.internal.PublicationTime.Order;
import egoist.node.topic.internal.message.Body;
import egoist.node.topic.internal.message.DurableWire.Item;
import egoist.node.topic.internal.message.DurableWire.Page;
import egoist.node.topic.internal.message.MessageClock;
import egoist.node.topic.internal.store.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sorts the messages of one page: those from before their rule are dropped, those whose order cannot be known become gaps,
 * and those from before this run are only for the sessions of an earlier one. Guarded by {@link Deliveries}.
 */
final class Replay {
    private final Intake intake;
    private final RuleHistory history;
    private final MessageClock clock;
    private final SourceRun source;
    private final Page page;
    private final Reading reading;
    private final List<Delivery> earlier = new ArrayList<>();
    private final List<Delivery> current = new ArrayList<>();

    /** For each topic, how many of the earlier messages may have been for the subscribers of this run after all. */
    private final Map<String, Long> doubtedEarlier = new LinkedHashMap<>();

    /** The latest period of the rules that a message is known to have followed. */
    private long settled;

    /** See {@link Reading#liveAfter}. */
    private long liveAfter;

    /**
     * The state of this node when a page arrives. Times are by its own clock.
     *
     * @param known the position before the page
     * @param liveAfter the sequence above which the subscribers of this run get all messages, whatever their age
     * @param sentMillis when the source sent the page, at the latest
     * @param startMillis since when any subscriber wants messages
     * @param wantedMillis since when this run has had rules
     * @param emptyMillis the source's own time at {@link Position#empty}
     * @param skewMillis how far this node's clock was ahead of the source's when it last caught up
     */
    record Reading(
            Position known,
            long liveAfter,
            long sentMillis,
            long startMillis,
            long wantedMillis,
            long emptyMillis,
            long skewMillis) {}

    Replay(Intake intake, RuleHistory history, MessageClock clock, SourceRun source, Page page, Reading reading) {
        this.intake = intake;
        this.history = history;
        this.clock = clock;
        this.source = source;
        this.page = page;
        this.reading = reading;
        this.settled = reading.known.settled();
        this.liveAfter = reading.liveAfter;
    }

    /** Gives the subscribers what they get of some valid items of the page. */
    void deliver(List<Item> items, Subscriptions subscriptions) {
        // What precedes a will that subscribers already have would make a dead client look alive, and repeat the will.
        Map<String, Long> outdated = new HashMap<>();
        Set<String> hadValues = new HashSet<>();
        Map<String, Long> doubted = new LinkedHashMap<>();
        List<Item> wanted = new ArrayList<>();
        for (Item item : items) {
            if (item.getMark().getWill() != 0 && intake.store.anticipates(item.getTopic(), item.getMark())) {
                outdated.put(item.getTopic(), item.getMark().getSequence());
            }
            if (item.getStamp() != 0 && intake.store.stamp(item.getTopic()) != 0) {
                hadValues.add(item.getTopic());
            }
            switch (order(item)) {
                case AFTER -> wanted.add(item);
                case UNKNOWN -> doubted.merge(item.getTopic(), 1L, Long::sum);
                case BEFORE -> {}
            }
        }
        subscriptions.add(gaps(doubted));
        wanted.forEach(item -> add(item, outdated.getOrDefault(item.getTopic(), 0L)));
        Map<String, Delivery> values = new LinkedHashMap<>();
        earlier.stream().filter(Delivery::publishedRetained).forEach(value -> values.put(value.topic(), value));
        current.stream().filter(Delivery::publishedRetained).forEach(value -> values.remove(value.topic()));
        values.values().removeIf(value -> !intake.store.holds(value));
        subscriptions.addEarlier(earlier, gaps(doubtedEarlier), values.values(), hadValues);
        subscriptions.add(current);
    }

    private List<Delivery> gaps(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .map(count -> Delivery.ofGap(source.origin, count.getKey(), count.getValue(), TopicGap.Reason.LOST))
                .toList();
    }

    private void add(Item item, long outdatedBelow) {
        long sequence = item.getMark().getSequence();
        Body.Entry entry = Body.Entry.of(item)
                .with(Body.checked(item.getMark()))
                .shifted(reading.sentMillis - page.getNowMillis());
        Origin origin =
                new Origin(source.origin.member(), source.origin.id(), source.origin.name(), item.getIncarnation());
        List<Delivery> items = switch (orderInRun(item)) {
            case AFTER -> {
                liveAfter = Math.min(liveAfter, sequence - 1);
                yield current;
            }
            case UNKNOWN -> {
                doubtedEarlier.merge(item.getTopic(), 1L, Long::sum);
                yield earlier;
            }
            case BEFORE -> earlier;
        };
        if (entry.isRetained() && sequence < outdatedBelow) {
            items.add(Delivery.ofGap(origin, item.getTopic(), 1, TopicGap.Reason.LOST));
        } else {
            intake.published(
                    source,
                    Delivery.ofMessage(origin, entry, clock.toNanos(entry.mark().getMillis())),
                    true,
                    items);
        }
    }

    /** Returns the {@link Position#settled} after the page. */
    long settled() {
        return settled;
    }

    /** Returns the {@link Reading#liveAfter} after the page. */
    long liveAfter() {
        return liveAfter;
    }

    private PublicationTime time(Item item) {
        return PublicationTime.of(item, page, reading.sentMillis, reading.skewMillis);
    }

    /** Returns whether a message came before the subscribers of this run. */
    private Order orderInRun(Item item) {
        if (liveAfter == Long.MAX_VALUE) {
            return time(item).sinceSubscribers(reading.wantedMillis);
        }
        return item.getMark().getSequence() > liveAfter ? Order.AFTER : Order.BEFORE;
    }

    /** Returns whether a message came before its rule. Positions decide if they can, then elapsed times, and clocks last. */
    private Order order(Item item) {
        if (item.getMark().getSequence() <= reading.known.highest()
                && item.getIncarnation() != source.origin.incarnation()) {
            return Order.UNKNOWN; // the source has regained a log that it had lost, or its clock was set back
        }
        // A restored log may have messages that the source did not show when this node passed their place.
        boolean restored = item.getIncarnation() < page.getRestored();
        long passed = restored ? 0 : settled;
        RuleHistory.Period rule = passed >= history.current() ? null : history.since(item.getTopic(), source::isIn);
        if (rule == null || rule.id() <= passed) {
            return Order.AFTER; // Intake counts what the rules refuse
        }
        long sinceMillis = Math.max(rule.startMillis(), reading.startMillis);
        Order order = time(item).since(Math.max(sinceMillis, clock.startMillis()), false, history.sleptSince(rule));
        if (order != Order.AFTER
                && sinceMillis < clock.startMillis()) { // the rule is older than this run, and the message may be
            order = time(item).since(sinceMillis, true, 0);
        }
        // A source that starts seems to have no log until it has read its store.
        boolean seenEmpty = !restored
                && rule.id() <= reading.known.empty()
                && (item.getIncarnation() == source.origin.incarnation()
                        || item.getMark().getMillis() > reading.emptyMillis);
        if (order == Order.BEFORE || (order == Order.UNKNOWN && !seenEmpty)) {
            return order;
        }
        settled = Math.max(settled, rule.id());
        return Order.AFTER;
    }
}
