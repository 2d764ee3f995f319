package egoist.node.pubsub.forwarding;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Content;
import egoist.node.topic.MessageSettings;
import egoist.node.transport.MessageLinks;
import egoist.node.wire.MessageFrame;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.TreeRule;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.DisseminationEnvironment;
import egoist.protocol.forwarding.dissemination.DisseminationLimits;
import egoist.protocol.forwarding.dissemination.Disseminator;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.Notice;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.forwarding.dissemination.Profiles;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Adapts the {@link Disseminator}, the state machine that forwards published messages, to a real node. This class gives
 * the state machine the node's clock and neighbours. It encodes the state machine's outgoing packets, and queues them
 * for sending. When the state machine has received a complete batch of messages, this class hands the batch to the code
 * that serves the node's subscribers. Not thread-safe.
 */
public final class Core implements DisseminationEnvironment {
    /** The local id of this node. */
    private static final int SELF = 0;

    private static final int MAX_IGNORED = 256;

    private final MessageLinks links;
    private final Parts parts;
    private final LongConsumer timer;
    private final FrameEncoder encoder;
    private final long incarnation;
    private final Disseminator disseminator;
    /** The member behind each source that the disseminator knows, since a local id can be given to another member. */
    private final Map<Integer, GlobalId> sources = new HashMap<>();
    /** The latest sources whose notices were dropped because they were not members. Neighbours do not repeat those. */
    private final Set<GlobalId> ignored = new LinkedHashSet<>();

    private LinkWatch.View view;
    private long nowMicros;
    private long signed;

    /** The other components that the core uses. */
    record Parts(Lanes lanes, Outcomes outcomes, Receipts receipts, Signer signer) {}

    /**
     * Creates the core.
     *
     * @param timer sets the time, by the node's clock in microseconds, for the next call of {@link #expire}
     */
    Core(
            MessageSettings settings,
            MessageLinks links,
            Parts parts,
            LinkWatch.View view,
            long incarnation,
            LongConsumer timer) {
        this.links = links;
        this.parts = parts;
        this.timer = timer;
        this.view = view;
        this.encoder = new FrameEncoder(this::source);
        this.incarnation = incarnation;
        this.nowMicros = links.clock().micros();
        DisseminationLimits limits = new DisseminationLimits(
                settings.retention().toNanos() / 1000,
                settings.sourceBytes(),
                settings.totalBytes(),
                settings.sourceBitsPerSecond() / Byte.SIZE);
        this.disseminator = new Disseminator(
                SELF,
                incarnation,
                links.clock().startMicros(),
                settings.forwarding() instanceof TreeRule tree
                        ? tree
                        : new GuardedRule(
                                settings.forwarding(),
                                links.clock()::nanos,
                                text -> links.warn("", "forwarding-failed", text)),
                limits,
                this,
                new SecureRandom().nextLong());
        disseminator.keepUnwantedLocal();
        follow(view);
    }

    private GlobalId source(int local) {
        GlobalId known = sources.get(local);
        return known != null ? known : links.global(local);
    }

    /** Returns the disseminator, after bringing its clock up to date. */
    private Disseminator disseminator() {
        nowMicros = links.clock().micros();
        return disseminator;
    }

    void follow(LinkWatch.View next) {
        view = next;
        disseminator().setNeighbours(next.neighbours());
        for (Map.Entry<Integer, GlobalId> source : List.copyOf(sources.entrySet())) {
            if (!links.admits(source.getValue())) {
                if (disseminator.awaits(source.getKey())) {
                    parts.outcomes.abandoned(source.getValue());
                }
                disseminator.forget(source.getKey());
                sources.remove(source.getKey());
                ignored(source.getValue());
            }
        }
        if (ignored.removeIf(links::admits)) {
            disseminator.requestNotices();
        }
        parts.outcomes.settle();
    }

    void want(Interest interest) {
        disseminator().setInterest(interest);
        parts.outcomes.settle();
    }

    /** Notes that a source is not a member, so that its messages are fetched if it becomes one. */
    void ignored(GlobalId source) {
        if (ignored.add(source) && ignored.size() > MAX_IGNORED) {
            ignored.remove(ignored.iterator().next());
        }
    }

    void receive(GlobalId neighbour, Packet packet) {
        int from = links.local(neighbour);
        if (from <= SELF) {
            return;
        }
        if (packet instanceof Packet.Piece piece) {
            register(piece.batch());
        } else if (packet instanceof Packet.Marker marker) {
            register(marker.batch());
        }
        parts.outcomes.received(from, packet);
        disseminator().receive(from, packet);
        if (packet instanceof Packet.Notices notices) {
            readReceipts(notices);
        }
        parts.outcomes.settle();
    }

    private void readReceipts(Packet.Notices packet) {
        for (Notice notice : packet.notices()) {
            if (notice.source() == SELF && notice.incarnation() == incarnation) {
                parts.receipts.noticed(notice, signed);
                updateReceipts();
            }
        }
    }

    /**
     * Gives up on this node's messages that were discarded without a confirmation, and asks for a receipt if a
     * publisher awaits one.
     */
    void updateReceipts() {
        parts.receipts.abandon(disseminator.abandoned());
        parts.receipts.confirm(disseminator.confirmed());
        if (parts.receipts.claimRequest(signed)) {
            disseminator.requestReceipt();
        }
    }

    void requireCustody(long since, long end) {
        disseminator().requireCustody(since, end);
    }

    void waiveCustody() {
        disseminator().waiveCustody();
        updateReceipts();
    }

    boolean waitsForNeighbours(Signer.Cut cut) {
        return disseminator.waitsForNeighbours(cut.bytes());
    }

    private void register(Batch batch) {
        GlobalId source = FrameEncoder.seal(batch).source();
        if (!source.equals(sources.getOrDefault(batch.source(), source))) {
            disseminator().forget(batch.source());
        }
        sources.put(batch.source(), source);
    }

    /** Returns how long this node must wait before it may publish a batch. */
    long publishDelayMicros(Signer.Cut cut) {
        return disseminator().publishDelayMicros(cut.bytes());
    }

    void publish(Signer.Cut cut) {
        Batch batch = disseminator().nextBatch(cut.count(), cut.bytes(), cut.keys());
        signed = batch.end();
        disseminator.publish(batch.withSeal(parts.signer.sign(batch, cut, links.latestMillis())), cut.chunks());
        updateReceipts();
        parts.outcomes.settle();
    }

    void expire() {
        disseminator().expire();
        updateReceipts();
        parts.outcomes.settle();
    }

    void writable(GlobalId neighbour) {
        int local = links.local(neighbour);
        if (local > SELF) {
            disseminator().writable(local);
        }
    }

    public long storedBytes() {
        return disseminator.storedBytes();
    }

    public long throttled() {
        return disseminator.counts().throttled();
    }

    // The methods of DisseminationEnvironment.

    @Override
    public long nowMicros() {
        return nowMicros;
    }

    @Override
    public long sleptMicros() {
        return links.clock().sleptMicros();
    }

    @Override
    public void wake(long atMicros) {
        timer.accept(atMicros);
    }

    @Override
    public void send(int to, Packet packet) {
        MessageFrame frame = encoder.encode(packet);
        if (!parts.outcomes.sends(packet, frame)) {
            return;
        }
        GlobalId neighbour = links.global(to);
        if (packet instanceof Packet.Piece piece) {
            parts.lanes.inFlight(neighbour).add(chunkId(piece.batch(), piece.index()));
        } else if (frame.hasRequest()) {
            long lastRead = parts.lanes.inFlight(neighbour).lastRead;
            frame = frame.toBuilder()
                    .setRequest(frame.getRequest().toBuilder().setLastChunk(lastRead))
                    .build();
        }
        parts.lanes.send(neighbour, frame);
    }

    private static long chunkId(Batch batch, int index) {
        return ChunksInFlight.id(batch.incarnation(), batch.first(), index);
    }

    @Override
    public boolean isInFlight(int neighbour, Batch batch, int index) {
        return parts.lanes.inFlight(links.global(neighbour)).contains(chunkId(batch, index));
    }

    @Override
    public boolean hasRoom(int neighbour) {
        return parts.lanes.hasRoom(links.global(neighbour));
    }

    @Override
    public void deliver(Batch batch, List<Object> contents) {
        deliver(batch, contents, 0);
    }

    @Override
    public void deliver(Batch batch, List<Object> contents, long ageMicros) {
        List<Chunk> chunks = new ArrayList<>(contents.size());
        for (Object content : contents) {
            chunks.add((Chunk) content);
        }
        parts.outcomes.complete(batch, chunks, ageMicros / 1000);
    }

    @Override
    public void gap(int source, long ofIncarnation, long first, long end) {
        parts.outcomes.missed(source(source), ofIncarnation, first, end, Content.PLAIN);
    }

    @Override
    public void gap(Batch latest, long first, long end) {
        Seal seal = FrameEncoder.seal(latest);
        parts.outcomes.missed(seal.source(), latest.incarnation(), first, end, seal.contentSince(first));
    }

    @Override
    public void skipped(int source, long ofIncarnation, long first, long end) {
        parts.outcomes.skipped(source(source), ofIncarnation, first, end);
    }

    @Override
    public Profiles profiles() {
        return view.profiles();
    }

    @Override
    public Topology topology() {
        return Objects.requireNonNull(view.topology());
    }

    @Override
    public void arrived(int from, Packet.Piece piece, boolean fresh) {
        parts.outcomes.arrived(piece, fresh);
    }
}
