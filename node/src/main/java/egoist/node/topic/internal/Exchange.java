package egoist.node.topic.internal;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.topic.internal.message.Body;
import egoist.node.topic.internal.message.DurableWire.Ask;
import egoist.node.topic.internal.message.DurableWire.Item;
import egoist.node.topic.internal.message.DurableWire.Outdated;
import egoist.node.topic.internal.message.DurableWire.Page;
import egoist.node.topic.internal.message.DurableWire.Parcel;
import egoist.node.topic.internal.store.DurableLog;
import egoist.protocol.forwarding.internal.Interest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends this node's requests for the retained messages and the logs of other members, and answers theirs. Both travel in
 * the sender's own stream. What the node asks itself does not leave it. Thread-safe.
 */
final class Exchange implements Publisher {
    /** Covers the time that a request spends on links, which nobody measures. */
    static final long TRANSIT_MILLIS = 10_000;

    private final TopicState state;
    private final PublishQueue queue;
    private final GlobalId self;
    private final ByteString selfBytes;

    /** The members whose page is being read. One request at a time bounds the work that a member can cause. */
    private final Set<GlobalId> reading = ConcurrentHashMap.newKeySet();

    Exchange(TopicState state, GlobalId self) {
        this.state = state;
        this.queue = state.queue;
        this.self = self;
        this.selfBytes = Items.bytes(self);
    }

    @Override
    public boolean isAnnounced() {
        return state.publishing.isAnnounced();
    }

    @Override
    public void restored(long incarnation) {
        queue.update(own -> own.restored(incarnation));
        state.publishing.announce();
        queue.addReset(); // some members may have had their pages already
    }

    @Override
    public void request(List<GlobalId> sources) {
        if (sources.contains(self)) {
            synchronized (queue) {
                state.deliveries.streams.restateOwn(queue.own.retained());
            }
        }
        List<ByteString> others = sources.stream()
                .filter(id -> !id.equals(self))
                .map(Items::bytes)
                .toList();
        if (!others.isEmpty()) {
            queue.addRequest(ByteString.copyFrom(others));
        }
    }

    @Override
    public void requested(ByteString sources) {
        for (int from = 0; from < sources.size(); from += selfBytes.size()) {
            if (sources.substring(from).startsWith(selfBytes)) {
                queue.update(OwnTopics::requestRestatement);
                return;
            }
        }
    }

    @Override
    public void yieldTo(Delivery message) {
        queue.update(own -> own.yieldTo(message, self.toString()));
    }

    /** A member that never had the newer message still has the one that this node gave up for it. */
    @Override
    public void exposed() {
        synchronized (queue) {
            if (queue.own.takeYielded()) {
                queue.addReset();
            }
        }
    }

    @Override
    public void ask(Ask ask, long ageMillis) {
        if (ask.getSource().equals(selfBytes)) {
            asked(self, ask, ageMillis);
        } else {
            queue.addAsk(Parcel.newBuilder().setAsk(ask).build(), ageMillis);
        }
    }

    @Override
    public void report(Outdated report) {
        queue.addAsk(Parcel.newBuilder().setOutdated(report).build(), 0);
    }

    @Override
    public void outdated(List<Item> values, long latestStamp) {
        synchronized (queue) {
            boolean any = false;
            for (Item value : values) {
                any |= queue.own.giveUp(
                        value.getTopic(),
                        new Revision(value.getIncarnation(), Math.min(value.getStamp(), latestStamp)));
            }
            if (any) {
                queue.addReset(); // other members may have had the values meanwhile
            }
        }
    }

    @Override
    public void asked(GlobalId asker, Ask ask, long ageMillis) {
        if (ask.getInterestCount() > Interest.MAX_PATTERNS) {
            return;
        }
        Page.Builder page = Page.newBuilder().setAsker(Items.bytes(asker)).setTicket(ask.getTicket());
        if (ask.hasAfter()) {
            page.setAfter(ask.getAfter());
        }
        synchronized (queue) { // so that no durable message comes before a page that knows of none
            if (!state.publishing.logs() || state.store.isUnreadable()) {
                // The log may return, so the asker must keep its position.
                boolean hidden = state.store.isUnreadable() || !state.store.isEnabled();
                send(asker, ask, hidden ? page.setLast(true) : emptyLog(page));
                return;
            }
        }
        if (!asker.equals(self) && !reading.add(asker)) {
            return;
        }
        // The time is fixed here, because the disk may stall before the page is read.
        long startMillis = state.clock.olderThan(ageMillis + TRANSIT_MILLIS);
        int maxBytes = Math.max(0, Math.min(Positions.MAX_PAGE_BYTES, ask.getMaxBytes()));
        state.store.read(
                database -> {
                    if (asker.equals(self) || queue.hasRoomForPage()) {
                        state.log.read(database, ask, startMillis, maxBytes, page);
                    }
                },
                failure -> {
                    reading.remove(asker);
                    if (failure != null) {
                        page.clearItems().clearGaps().clearSkippedAgeMillis().addGaps(DurableLog.unknownGap());
                        page.setEnd(state.log.tail()).setLast(true);
                    }
                    if (page.hasEnd()) {
                        send(asker, ask, page);
                    }
                });
    }

    /** An asker with a position has followed a log that this node no longer has. */
    private static Page.Builder emptyLog(Page.Builder page) {
        return (page.getAfter() > 0 ? page.addGaps(DurableLog.unknownGap()) : page)
                .setEnd(0)
                .setLast(true);
    }

    private void send(GlobalId asker, Ask ask, Page.Builder page) {
        page.setNowMillis(state.clock.wallMillis()).setUptimeMillis(state.clock.uptimeMillis());
        state.deliveries.addRuns(asker, page);
        synchronized (queue) {
            if (asker.equals(self)) {
                state.deliveries.streams.deliverOwn(page.build());
                return;
            }
            if (page.getItemsList().stream().mapToLong(Item::getSerializedSize).sum() > Positions.MAX_PAGE_BYTES) {
                page.setLast(false); // the wills would not fit beside a large message
            }
            if (page.getLast()) {
                page.addAllWills(state.wills.matching(new Interest(ask.getInterestList())));
            }
            String topic = page.getItemsCount() > 0 ? page.getItems(0).getTopic() : Body.NO_TOPIC;
            queue.addParcel(topic, Parcel.newBuilder().setPage(page).build());
        }
    }
}
