package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.RetainedStore.Change;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.RecentTopics;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Accepted;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Mark;
import egoist.node.wire.DurableWire.Page;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides what this node's subscribers receive when a published message arrives, or when messages turn out to be lost.
 * It drops a message if the node's setting {@code topics} does not accept the message's topic or publisher. For lost
 * messages, it creates a report called a <em>gap</em>. Publishers number the messages of each topic, so a gap can often
 * say how many are missing. Callers must hold the lock of {@link Deliveries}.
 *
 * <p>This class also updates the node's retained messages. As in MQTT, a retained message is stored as the current
 * value of its topic, and a retained message with an empty payload deletes that value. A value is also removed
 * (<em>withdrawn</em>) when the node that published it is gone or no longer stores it.
 *
 * <p>This node keeps copies of the last-will messages of the MQTT clients that are connected to other nodes. If one of
 * those nodes fails, this node delivers the copies to its own subscribers. The code calls such a message
 * <em>presumed</em>, because the failed node never published it.
 */
final class Intake {
    /** The memory for the last numbers of topics. The size of a gap on a forgotten topic is unknown. */
    private static final int NUMBERS_BYTES = 4 << 20;

    private static final int NUMBER_BYTES = 152;

    final RetainedStore store;
    final RetainedSources retained;

    private final Subscriptions subscriptions;
    private final HeldWills wills;
    private final TopicContext context;
    private final MessageClock clock;
    private final Consumer<Delivery> replacing;

    private List<Item> outdated = new ArrayList<>();
    private long forgottenVersion = -1;
    private final RecentTopics<TopicKey, Last> numbers = new RecentTopics<>(
            NUMBERS_BYTES,
            key -> NUMBER_BYTES + Body.topicBytes(key.topic),
            last -> forgottenVersion = Math.max(forgottenVersion, last.version));
    private volatile RuleIndex rules = RuleIndex.NONE;

    private volatile boolean servesClients;

    private record TopicKey(SourceRun source, String topic) {}

    /** The last message of a source on a topic, with the source's count of gaps and the subscriptions' version then. */
    private record Last(long number, long unknownGaps, long version) {}

    /** @param replacing takes each accepted retained message of another member, which may replace one of this node's */
    Intake(
            Subscriptions subscriptions,
            RetainedStore store,
            HeldWills wills,
            TopicContext context,
            MessageClock clock,
            Consumer<Delivery> replacing) {
        this.subscriptions = subscriptions;
        this.store = store;
        this.retained = new RetainedSources(store, subscriptions::version);
        this.wills = wills;
        this.context = context;
        this.clock = clock;
        this.replacing = replacing;
    }

    RuleIndex rules() {
        return rules;
    }

    /** Returns whether any message can be accepted. */
    boolean isActive() {
        return servesClients() || !rules.all().isEmpty();
    }

    boolean servesClients() {
        return servesClients;
    }

    /** From now on, accepts this node's own messages for its MQTT clients, unless a rule says {@code nobody}. */
    void serveClients() {
        GlobalId self = context.self();
        SourceRun own = new SourceRun(new Origin(self, "", "", 0), context);
        servesClients = true;
        subscriptions.hideFromOthers(item -> {
            own.resolve(clock.steadyNanos());
            return item.gap() == null && isOwn(item) && !isListed(own, item);
        });
        retained.missed(self);
    }

    void follow(TopicRules next) {
        rules = rules.replacedBy(next);
        numbers.removeIf(key -> !rules.overlaps(key.topic));
        store.removeIf(acceptance().negate());
        retained.rulesChanged();
        subscriptions.follow(rules);
    }

    /** Returns the topics on which the rules accept a source, as this node tells that source. */
    Accepted acceptedFrom(GlobalId id) {
        Origin origin = new Origin(id, "", "", 0);
        Interest interest = Interest.of(rules.filters(from -> context.admits(from, origin)));
        return Accepted.newBuilder().addAllInterest(interest.patterns()).build();
    }

    /** Returns a test of whether the current rules and members allow an earlier item. */
    Predicate<Delivery> acceptance() {
        Map<GlobalId, SourceRun> resolved = new HashMap<>();
        Map<GlobalId, Boolean> removed = new HashMap<>();
        return item -> !removed.computeIfAbsent(item.origin.member(), context::isRemoved)
                && accepts(
                        resolved.computeIfAbsent(item.origin.member(), id -> new SourceRun(item.origin, context)),
                        item);
    }

    private boolean accepts(SourceRun source, Delivery item) {
        return isListed(source, item) || isForClients(item);
    }

    private boolean isForClients(Delivery item) {
        return servesClients() && isOwn(item) && !rules.bans(item.topic());
    }

    private boolean isListed(SourceRun source, Delivery item) {
        return rules.accepts(item.topic(), source::isIn) || (isOwnDeletion(item) && rules.overlaps(item.topic()));
    }

    /** A node's own deletions take effect on it, even if its rules accept only others on the topic. */
    private boolean isOwnDeletion(Delivery item) {
        return item.publishedRetained() && item.payload().isEmpty() && isOwn(item);
    }

    private boolean isOwn(Delivery item) {
        return item.origin.member().equals(context.self());
    }

    /**
     * Takes a message, and adds what subscribers get for it to a list.
     *
     * @param replayed whether it comes from the source's log, so that the stream's later messages may have overtaken it
     */
    void published(SourceRun source, Delivery message, boolean replayed, List<Delivery> items) {
        Mark mark = message.entry.mark();
        boolean told = mark.getWill() != 0
                && !mark.getPresumed()
                && wills.remove(source.origin.member(), mark.getWill(), mark.getWillSince());
        List<RuleIndex.Rule> matching = rules.matching(message.topic());
        if (matching.isEmpty() && !isForClients(message)) {
            return;
        }
        boolean accepted = RuleIndex.accepts(matching, source::isIn) || isOwnDeletion(message) || isForClients(message);
        if (!replayed && !mark.getPresumed()) {
            numbers.put(
                    new TopicKey(source, message.topic()),
                    new Last(message.entry.number(), source.unknownGaps, accepted ? subscriptions.version() : -1));
        }
        matching.forEach(rule -> (accepted ? rule.delivered() : rule.refused()).increment());
        if (accepted && message.publishedRetained()) {
            Change result = retain(message, replayed, items);
            TopicKey key = new TopicKey(source, message.topic());
            Last last = replayed && result.isVisible() ? numbers.get(key) : null;
            if (last != null) { // a will may have hidden a later value, which subscribers then need again
                numbers.put(key, new Last(last.number, last.unknownGaps, -1));
            }
        } else if (accepted && !told && !wills.isSuperseded(message) && !message.isExpired(clock)) {
            items.add(message);
        }
    }

    /** Takes another member's retained message from the disk. */
    void restore(Item stored) {
        Delivery message = Items.delivery(stored, Items.origin(stored));
        if (stored.getWithdrawn()) {
            store.restoreWithdrawn(message);
        } else {
            restore(message);
        }
    }

    /** Takes a retained message from the disk, unless this run has one already. */
    void restore(Delivery message) {
        if (store.stamp(message.topic()) == 0 || (isOwn(message) && !store.holds(message))) {
            retained.put(message, false);
            if (!message.payload().isEmpty()
                    && rules.overlaps(message.topic())
                    && store.holds(message)
                    && acceptance().test(message)) {
                subscriptions.addRetained(message, -1, -1);
            }
        }
    }

    private Change retain(Delivery message, boolean replayed, List<Delivery> items) {
        boolean expired = message.isExpired(clock);
        Change result = retained.put(expired ? message.emptied() : message, replayed);
        offerReplacement(message);
        if (result == Change.OUTDATED && !expired && message.entry.mark().getWill() == 0) {
            // Delivering it would leave the subscribers with another value than the node's.
            items.add(Delivery.ofGap(message.origin, message.topic(), 1, TopicGap.Reason.LOST));
        } else if (result != Change.OUTDATED && result != Change.ANTICIPATED && !expired) {
            items.add(message);
        }
        return result;
    }

    private void offerReplacement(Delivery message) {
        if (!isOwn(message) && !message.entry.mark().getPresumed()) {
            replacing.accept(message);
        }
    }

    /**
     * Takes a retained message that its publisher has <em>restated</em>, that is, sent again for nodes that lack it.
     * The message must reach only the subscriptions that have not had it, and {@link Subscriptions#version} shows which
     * those are.
     */
    void restated(SourceRun source, Delivery message) {
        if (!accepts(source, message)) {
            return;
        }
        Revision newer = store.outdates(message);
        if (newer != null) {
            // The source has been told already if it restates the deletion that stands for the newer message.
            if (!message.payload().isEmpty()
                    || newer.before(message.entry.stamp()).isAfter(Revision.of(message))) {
                outdated.add(Item.newBuilder()
                        .setTopic(message.topic())
                        .setStamp(newer.stamp())
                        .setIncarnation(newer.incarnation())
                        .build());
            }
            return;
        }
        offerReplacement(message);
        boolean expired = message.isExpired(clock);
        boolean replaces = store.stamp(message.topic()) != 0;
        long withdrawnAt = store.withdrawnAt(message.topic());
        Change change = retained.put(expired ? message.emptied() : message, false);
        if (!change.isVisible() || expired) {
            return;
        }
        Last last = numbers.get(new TopicKey(source, message.topic()));
        if (change == Change.CORRECTION) {
            subscriptions.addCorrection(message);
            return;
        }
        long changedFor =
                replaces && change == Change.NEW ? Long.MAX_VALUE : retained.completeVersion(source.origin.member());
        // The filters up to this version have had the message, or a later one of its topic.
        long seen = change == Change.RETURNED ? withdrawnAt : -1;
        if (last != null && last.number >= message.entry.number()) {
            seen = Math.max(seen, last.version);
        } else if (last == null && message.entry.kind() == Body.Kind.RESTATED) {
            seen = Math.max(seen, forgottenVersion);
        }
        subscriptions.addRetained(message, seen, changedFor);
    }

    /**
     * Returns and forgets the newer revisions that this node knows for messages which their source has restated from an
     * outdated store.
     */
    List<Item> takeOutdated() {
        List<Item> taken = outdated;
        outdated = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }

    /** Takes the retained messages of a last page as a whole restatement. */
    void restate(SourceRun source, Page page, long sentMillis) {
        GlobalId id = source.origin.member();
        retained.begin(id, rules().audiences(source::isIn));
        for (Item item : page.getRetained().getItemsList()) {
            if (Items.isValid(item) && item.getStamp() != 0) {
                Body.Entry sent = Body.Entry.of(item);
                Body.Entry entry = sent.with(Body.checked(sent.mark()))
                        .shifted(sentMillis - page.getNowMillis())
                        .as(item.getLatest() ? Body.Kind.RESTATED_LAST : Body.Kind.RESTATED);
                restated(
                        source,
                        Delivery.ofMessage(
                                source.origin,
                                entry,
                                entry.isMarked() ? entry.mark().getMillis() : sentMillis));
            }
        }
        retained.end(id);
    }

    /** Reports a loss of unknown size on all accepted topics but some. */
    void reportUnknown(SourceRun source, Set<String> except) {
        source.unknownGaps++;
        subscriptions.addGap(
                source.origin,
                TopicGap.UNKNOWN,
                filter -> !except.contains(filter) && rules.accepts(filter, source::isIn));
    }

    /** Reports lost messages, with counts for the topics whose numbers in the following entries show them. */
    void report(SourceRun source, long lost, List<Body.Entry> following) {
        Set<String> seen = new HashSet<>();
        Set<String> counted = new HashSet<>();
        List<Delivery> gaps = new ArrayList<>();
        long unexplained = lost;
        for (Body.Entry entry : following) {
            long missed =
                    entry.kind() == Body.Kind.MESSAGE && seen.add(entry.topic()) ? missedBefore(source, entry) : -1;
            if (missed >= 0 && missed <= unexplained) { // numbers jump when the source has forgotten a topic
                counted.add(entry.topic());
                unexplained -= missed;
                if (missed > 0 && rules.accepts(entry.topic(), source::isIn)) {
                    gaps.add(Delivery.ofGap(source.origin, entry.topic(), missed, TopicGap.Reason.LOST));
                }
            }
        }
        subscriptions.add(gaps);
        if (unexplained != 0) {
            reportUnknown(source, counted);
        }
    }

    private long missedBefore(SourceRun source, Body.Entry entry) {
        Last last = numbers.get(new TopicKey(source, entry.topic()));
        if (last == null || last.unknownGaps != source.unknownGaps) {
            return entry.number() == 1 ? 0 : TopicGap.UNKNOWN;
        }
        return entry.number() - last.number - 1;
    }
}
