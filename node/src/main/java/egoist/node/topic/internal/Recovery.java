package egoist.node.topic.internal;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.TopicGap;
import egoist.node.topic.Topics;
import egoist.node.topic.internal.message.Body;
import egoist.node.topic.internal.message.DurableWire.Item;
import egoist.node.topic.internal.message.DurableWire.Page;
import egoist.node.topic.internal.message.DurableWire.Parcel;
import egoist.node.topic.internal.message.DurableWire.Testament;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Brings this node up to date with each source: first the pages of its log, then its wills, then its retained messages. In
 * the other order, a retained message would overtake the earlier ones of its topic. Guarded by {@link Deliveries}.
 */
final class Recovery {
    /** A subscriber that is far behind, but still reading, can hold back the next page for this long. */
    private static final int MAX_CROWDED_SECONDS = 10;

    private final Intake intake;
    private final Positions positions;
    private final HeldWills wills;
    private final StoredSessions sessions;
    private final Subscriptions subscriptions;
    private final Surroundings surroundings;
    private final Consumer<Consumer<Publisher>> publisher;

    /** Since when the node has had rules. Earlier messages are only for the sessions of an earlier run. */
    private long wantedMillis;

    private long unreadBytes;
    private int crowdedSeconds;

    /** @param publisher takes the calls for this node's publishing half */
    Recovery(
            Intake intake,
            Positions positions,
            HeldWills wills,
            StoredSessions sessions,
            Surroundings surroundings,
            Consumer<Consumer<Publisher>> publisher) {
        this.intake = intake;
        this.positions = positions;
        this.wills = wills;
        this.sessions = sessions;
        this.subscriptions = sessions.subscriptions;
        this.surroundings = surroundings;
        this.publisher = publisher;
    }

    void beginWanting() {
        wantedMillis = sessions.clock.millis();
    }

    /** Returns the time at which this node starts in a log in which it has no position. */
    long startMillis() {
        return Math.min(wantedMillis, subscriptions.get(sessions::oldestMillis));
    }

    /** Takes an entry of the kind {@code ASK} or {@code PARCEL}. */
    void receive(SourceRun source, Body.Entry entry) {
        GlobalId id = source.origin.member();
        Parcel parcel;
        try {
            parcel = Parcel.parseFrom(entry.payload());
        } catch (InvalidProtocolBufferException e) {
            return; // only a faulty source sends this, and harms only its own messages
        }
        long millis = entry.mark().getMillis();
        switch (parcel.getContentCase()) {
            case ASK -> publisher.accept(own -> own.asked(id, parcel.getAsk(), millis));
            case PAGE -> receive(source, parcel.getPage(), millis);
            case WILL -> accepted(source, List.of(parcel.getWill())).forEach(will -> wills.put(id, will));
            case CANCELLED ->
                wills.remove(
                        id,
                        parcel.getCancelled().getKey(),
                        parcel.getCancelled().getSince());
            case RESET -> missed(id);
            case CONTENT_NOT_SET -> {}
        }
    }

    /** Notes that this node may lack anything of a source. */
    void missed(GlobalId id) {
        positions.missed(id);
        intake.retained.missed(id);
    }

    /** Returns the wills that the rules accept, each with its source. */
    private List<Testament> accepted(SourceRun source, List<Testament> offered) {
        return offered.stream()
                .filter(will -> isValid(will.getMessage())
                        && intake.rules().accepts(will.getMessage().getTopic(), source::isIn))
                .map(will -> will.toBuilder()
                        .setMessage(Items.from(will.getMessage().toBuilder(), source.origin))
                        .setDelivered(false)
                        .build())
                .toList();
    }

    /** A signature does not make an item valid, because its source may be faulty. */
    private static boolean isValid(Item item) {
        try {
            TopicRules.checkTopic(item.getTopic());
        } catch (IllegalArgumentException e) {
            return false;
        }
        return item.getNumber() >= 0
                && item.getStamp() >= 0
                && item.getStamp() <= Body.MAX_STAMP
                && item.getPayload().size() <= Topics.MAX_MESSAGE_BYTES
                && item.getAttributes().size() <= Body.MAX_ATTRIBUTES;
    }

    /** Takes a page that its source sent at a time of this node's clock. */
    void receive(SourceRun source, Page page, long sentMillis) {
        GlobalId id = source.origin.member();
        if (!page.getAsker().equals(Items.bytes(surroundings.self())) || !positions.follows(id)) {
            return;
        }
        long position = positions.accept(id, page);
        if (position != Long.MAX_VALUE) {
            page.getGapsList().forEach(gap -> report(source, gap));
            replay(source, page, position, sentMillis);
            if (page.getLast()) {
                wills.replace(id, accepted(source, page.getWillsList()), positions.run(id));
                request(intake.retained.requestNow(id));
            }
        }
        if (!isCrowded()) {
            positions.ask(id);
        }
    }

    private void report(SourceRun source, Item gap) {
        if (!isValid(gap)) { // it has no count, or stands for several topics
            long count = gap.getNumber() > 0 ? gap.getNumber() : TopicGap.UNKNOWN;
            subscriptions.addGap(source.origin, count, filter -> intake.rules().accepts(filter, source::isIn));
        } else if (intake.rules().accepts(gap.getTopic(), source::isIn)) {
            subscriptions.add(
                    List.of(Delivery.ofGap(source.origin, gap.getTopic(), gap.getNumber(), TopicGap.Reason.LOST)));
        }
    }

    private void replay(SourceRun source, Page page, long position, long sentMillis) {
        List<Delivery> earlier = new ArrayList<>();
        List<Delivery> current = new ArrayList<>();
        boolean followed = positions.hasFollowed(source.origin.member());
        // What precedes a will that subscribers already have would make a dead client look alive, and repeat the will.
        Map<String, Long> outdated = new HashMap<>();
        page.getItemsList().stream()
                .filter(item ->
                        item.getMark().getWill() != 0 && intake.store.anticipates(item.getTopic(), item.getMark()))
                .forEach(will -> outdated.put(will.getTopic(), will.getMark().getSequence()));
        for (Item item : page.getItemsList()) {
            long sequence = item.getMark().getSequence();
            if (sequence > position && isValid(item)) {
                Body.Entry entry =
                        Items.entry(item).with(Body.checked(item.getMark())).shifted(sentMillis - page.getNowMillis());
                Origin origin = new Origin(
                        source.origin.member(), source.origin.id(), source.origin.name(), item.getIncarnation());
                boolean early = !followed && current.isEmpty() && sentMillis - item.getAgeMillis() < wantedMillis;
                Delivery message = Delivery.ofMessage(
                        origin, entry, sessions.clock.toNanos(entry.mark().getMillis()));
                List<Delivery> items = early ? earlier : current;
                if (entry.isRetained() && sequence < outdated.getOrDefault(item.getTopic(), 0L)) {
                    items.add(Delivery.ofGap(origin, item.getTopic(), 1, TopicGap.Reason.LOST));
                } else {
                    intake.published(source, message, true, items);
                }
            }
        }
        Map<String, Delivery> values = new LinkedHashMap<>();
        earlier.stream().filter(Delivery::publishedRetained).forEach(value -> values.put(value.topic(), value));
        current.stream().filter(Delivery::publishedRetained).forEach(value -> values.remove(value.topic()));
        values.values().removeIf(value -> !intake.store.holds(value));
        subscriptions.addEarlier(earlier, values.values());
        subscriptions.add(current);
    }

    private boolean isCrowded() {
        return subscriptions.get(() -> sessions.isCrowded() || subscriptions.isCrowded());
    }

    private void request(List<GlobalId> sources) {
        if (!sources.isEmpty()) {
            publisher.accept(own -> own.request(sources));
        }
    }

    /** Makes this node read what its sessions and its retained messages lack of its own messages. */
    void recoverOwn() {
        positions.ask(surroundings.self());
        if (!positions.isBehind(surroundings.self())) {
            request(intake.retained.requestNow(surroundings.self()));
        }
    }

    /** Must be called once a second while the node has rules. */
    void poll() {
        Map<GlobalId, Surroundings.Standing> members = surroundings.members();
        wills.poll(members, surroundings::isRemoved).forEach(this::deliver);
        long unread = subscriptions.unreadBytes();
        crowdedSeconds = isCrowded() && unread != unreadBytes ? crowdedSeconds + 1 : 0;
        unreadBytes = unread;
        boolean mayAsk = crowdedSeconds % MAX_CROWDED_SECONDS == 0;

        Map<GlobalId, RetainedSources.Holder> holders = new HashMap<>();
        members.forEach((id, standing) -> {
            Origin origin = new Origin(id, "", "", 0);
            Set<Audience> audiences = standing.run() == 0
                    ? Set.of()
                    : intake.rules().audiences(from -> surroundings.admits(from, origin));
            if (standing.answers() && !audiences.isEmpty()) {
                positions.poll(id, standing, mayAsk);
            } else if (standing.run() != 0) {
                positions.stopFollowing(id);
            }
            holders.put(
                    id,
                    new RetainedSources.Holder(
                            audiences.isEmpty() ? 0 : standing.run(),
                            standing.alive() && (standing.run() == 0 || !positions.isBehind(id)),
                            audiences));
        });
        if (mayAsk) {
            recoverOwn();
        }
        request(intake.retained.poll(holders, surroundings::isRemoved, () -> publisher.accept(Publisher::exposed)));
    }

    /** Delivers a will for its source, whose true state this node fetches if it returns. */
    private void deliver(Delivery will) {
        Body.Entry entry = will.entry;
        if (entry.isRetained()) { // the least that wins, so that all holders agree and any later message replaces it
            entry = entry.stamped(Math.min(Body.MAX_STAMP, intake.store.stamp(entry.topic()) + 1));
        }
        List<Delivery> items = new ArrayList<>();
        intake.published(
                new SourceRun(will.origin, surroundings),
                Delivery.ofMessage(will.origin, entry, will.arrivedNanos()),
                false,
                items);
        subscriptions.add(items);
        missed(will.origin.member());
    }
}
