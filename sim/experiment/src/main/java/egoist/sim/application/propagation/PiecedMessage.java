package egoist.sim.application.propagation;

import static egoist.protocol.forwarding.ForwardingProblem.NO_SENDER;
import static egoist.sim.engine.Carriage.LOST;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.Piece;
import egoist.protocol.forwarding.Pieces;
import egoist.sim.engine.Carriage;
import egoist.sim.network.transfer.SendingSettings;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the broadcast of one message that is split into pieces, each of which can take its own path through the
 * overlay. Events with the same time are handled in this order: pieces arrive, peers decide what to forward, and new
 * transmissions start.
 *
 * <p>A peer that has received a piece can send other peers a <em>cancellation</em>, which tells them not to send it
 * that piece. Cancellations are not simulated as events. Instead, just before a peer sends a piece, this class computes
 * whether a cancellation would already have reached that peer.
 */
final class PiecedMessage extends Flight {
    private final RuleForwarder forwarder;
    private final Relaying relaying;
    private final Pieces pieces;
    private final PieceLinks overlay;
    private final int source;
    private final long startMicros;
    private final int pieceBytes;
    /** The size of a piece without its header and coefficients. */
    private final int contentBytes;

    private final PieceLimits limits;
    private final Observer observer;
    private final PieceStore store;
    private final PieceQueues queues;
    private final PieceRequests requests;
    /** The pieces that are being validated. All take equally long. */
    private final ArrayDeque<Pending> validating = new ArrayDeque<>();
    /** For each peer that is reconstructing the pieces that it lacks, the last piece that it received. */
    private final ArrayDeque<Pending> recovering = new ArrayDeque<>();
    /** The requests under way, as pairs of the holder's slot and the requesting peer. */
    private final TaskHeap serving = new TaskHeap();

    private final int[] validated;
    /** By slot, the highest tag with which the piece arrived. */
    private final byte[] receivedTags;
    /** By slot, the tag and the hops with which the piece is sent on request, and how often it has been. */
    private final byte[] sentTags;

    private final short[] sentHops;
    private final char[] served;
    /** The pairs of peers that have a connection outside the overlay. */
    private final PairSet extraPairs = new PairSet();

    /** The time at which the source finishes encoding the message; {@code NEVER} once it has finished. */
    private long encodedMicros = PropagationResult.NEVER;

    private long copyCount;
    private long noticeCount;
    private long requestCount;
    private long cancellationCount;

    /** What all messages of an engine share. */
    record Setup(
            Carriage links,
            RuleForwarder forwarder,
            SendingSettings settings,
            Relaying relaying,
            Pieces pieces,
            PieceLinks overlay,
            int bytes) {}

    /** @param index the piece's index at its receiver, or {@link PieceStore#REDUNDANT} if only its tag is new */
    private record Pending(long dueMicros, Transfer copy, int index) {}

    PiecedMessage(Setup setup, Launch launch, PieceQueues queues) {
        super(setup.links, launch);
        this.forwarder = setup.forwarder;
        this.relaying = setup.relaying;
        this.pieces = setup.pieces;
        this.overlay = setup.overlay;
        this.source = launch.source();
        this.startMicros = launch.originMicros();
        this.limits = launch.limits();
        this.observer = launch.observer();
        this.pieceBytes = pieces.wireBytes(setup.bytes);
        int peers = links.peers();
        this.store = new PieceStore(pieces, setup.bytes, peers, source);
        this.contentBytes = -Math.floorDiv(-setup.bytes, store.needed);
        this.queues = queues;
        this.requests = new PieceRequests(pieces, store, limits, peers, ~forwarder.sharedSeed(source), this::request);
        this.validated = new int[peers];
        this.receivedTags = new byte[peers * store.total];
        this.sentTags = new byte[receivedTags.length];
        this.sentHops = new short[receivedTags.length];
        this.served = new char[receivedTags.length];
    }

    @Override
    void publish() {
        encodedMicros = now + pieces.encodeMicros();
    }

    /** Spreads a message that has its queues to itself. */
    PropagationResult spread() {
        publish();
        while (advance()) {}
        long[] arrivals = new long[links.peers()];
        Arrays.setAll(
                arrivals,
                peer -> store.missing(peer) > 0
                        ? PropagationResult.NEVER
                        : store.completeMicros(peer) + pieces.decodeMicros());
        arrivals[source] = 0;
        long bytes = copyCount * pieceBytes
                + (noticeCount + requestCount + cancellationCount) * PropagationEngine.NOTICE_BYTES;
        long connections = extraPairs.size();
        return new PropagationResult(
                source,
                arrivals,
                copyCount,
                noticeCount,
                requestCount,
                bytes,
                store.needed,
                cancellationCount,
                connections);
    }

    private boolean advance() {
        long arrival = queues.nextArrivalMicros();
        long task = nextTaskMicros();
        now = Math.min(Math.min(arrival, task), queues.nextStartMicros());
        if (now == PropagationResult.NEVER) {
            return false;
        }
        if (now == arrival) {
            queues.deliver(now);
        } else if (now == task) {
            runTask();
        } else {
            queues.start(now);
        }
        return true;
    }

    @Override
    long nextTaskMicros() {
        long decision = Math.min(encodedMicros, Math.min(due(validating), due(recovering)));
        return Math.min(decision, Math.min(requests.nextMicros(), serving.firstMicros()));
    }

    @Override
    void runTask() {
        if (now == encodedMicros) {
            encodedMicros = PropagationResult.NEVER;
            validated[source] = store.total;
            for (int index = 0; index < store.total; index++) {
                forward(source, NO_SENDER, index, 0, 0);
            }
        } else if (now == due(validating)) {
            accept(validating.remove());
        } else if (now == due(recovering)) {
            recover(recovering.remove().copy);
        } else if (now == serving.firstMicros()) {
            serve(serving.remove());
        } else {
            requests.advance(now);
        }
    }

    private static long due(ArrayDeque<Pending> queue) {
        return queue.isEmpty() ? PropagationResult.NEVER : queue.element().dueMicros;
    }

    @Override
    void arrive(Transfer copy) {
        int peer = copy.to();
        int index = store.add(copy, now);
        requests.arrived(now, copy);
        boolean isNew = index != PieceStore.REDUNDANT;
        boolean higherTag = raiseTag(copy);
        boolean completes = isNew && store.missing(peer) == 0;
        observer.received(copy, contentBytes, isNew && store.missing(peer) >= 0, now);
        if (completes) {
            observer.delivered(copy, now + pieces.decodeMicros());
        }
        if ((!isNew && !higherTag) || isSilent(peer)) {
            return;
        }
        long due = now + relaying.validationMicros() + (store.recodes() ? pieces.encodeMicros() / store.needed : 0);
        validating.add(new Pending(due, copy, index));
        if (completes && pieces.recovers()) {
            recovering.add(new Pending(due + pieces.decodeMicros(), copy, index));
        }
        if (pieces.cancels() && (completes || (isNew && !store.recodes() && store.missing(peer) > 0))) {
            // The sender knows that the peer has this piece, but not that the peer can now decode the message.
            boolean senderKnows = !completes || pieces.coding() == Pieces.Coding.NONE;
            int count = overlay.pushers(peer) - (senderKnows && overlay.pushes(copy.from(), peer) ? 1 : 0);
            cancellationCount += count;
            observer.signalled(peer, count, now);
        }
    }

    private boolean isSilent(int peer) {
        return peer != source && relaying.silent().get(peer);
    }

    private boolean raiseTag(Transfer copy) {
        int slot = store.slot(copy.to(), copy.index());
        boolean higher = copy.tag() > 0 && !store.recodes() && copy.tag() > Byte.toUnsignedInt(receivedTags[slot]);
        if (higher) {
            receivedTags[slot] = (byte) copy.tag();
        }
        return higher;
    }

    private void accept(Pending piece) {
        Transfer copy = piece.copy;
        boolean isNew = piece.index != PieceStore.REDUNDANT;
        validated[copy.to()] += isNew ? 1 : 0;
        forward(copy.to(), copy.from(), isNew ? piece.index : copy.index(), copy.hops(), copy.tag());
    }

    private void recover(Transfer last) {
        for (int index = 0; index < store.total; index++) {
            Transfer piece = new Transfer(NO_SENDER, last.to(), index, last.hops(), 0, false, 0);
            if (store.add(piece, now) != PieceStore.REDUNDANT) {
                accept(new Pending(now, piece, index));
            }
        }
    }

    private void forward(int peer, int sender, int index, int hops, int tag) {
        int[] neighbours = links.neighbours(peer, startMicros + now);
        Piece piece = new Piece(
                index,
                store.needed,
                store.total,
                validated[peer],
                hops,
                tag,
                forwarder.sharedSeed(source),
                forwarder.members(),
                pieces.direct());
        Forwarding chosen = forwarder.forward(peer, source, sender, neighbours, piece);
        int nextHops = Math.min(hops + 1, Transfer.MAX_HOPS);
        if (chosen.notice().length > 0) {
            // Under network coding, a notice from a peer that can decode the message offers every piece.
            int end = store.slot(peer, index) + 1;
            int first = store.recodes() && index == store.needed - 1 ? store.slot(peer, 0) : end - 1;
            Arrays.fill(sentTags, first, end, (byte) chosen.tag());
            Arrays.fill(sentHops, first, end, (short) nextHops);
        }
        int turn = 0;
        for (int to : chosen.push()) {
            // A cancelled copy must not use up a place in the interleaved order. Without interleaving, it is enough to
            // check when the copy starts.
            if (!(pieces.interleaved() && isCancelled(peer, to, index, false)) && connect(peer, to, neighbours)) {
                queues.add(
                        this,
                        peer,
                        pieces.interleaved() ? turn++ : 0,
                        Transfer.pack(to, index, nextHops, chosen.tag(), false));
            }
        }
        for (int to : chosen.notice()) {
            if (!isCancelled(peer, to, index, false) && connect(peer, to, neighbours)) {
                noticeCount++;
                observer.signalled(peer, 1, now);
                long delay = store.wants(to, index) ? delay(peer, to, index) : LOST;
                if (delay != LOST) {
                    requests.notice(now + delay + forwarder.waitMicros(), to, peer, index);
                }
            }
        }
    }

    /** Returns whether a peer can send to another, and records the connection if the overlay lacks it. */
    private boolean connect(int from, int to, int[] neighbours) {
        // Without direct sending, only the source may send to peers that are not its neighbours.
        if ((!pieces.direct() && from != source) || overlay.linked(from, to)) {
            return true;
        }
        for (int neighbour : neighbours) {
            if (neighbour == to) {
                return true;
            }
        }
        boolean possible = overlay.canConnect(from, to);
        if (possible && extraPairs.add(from, to)) {
            limits.count(PieceLimits.CONNECTION);
        }
        return possible;
    }

    /** Returns whether {@code from} has heard that {@code to} does not want a piece. */
    private boolean isCancelled(int from, int to, int index, boolean requested) {
        long since = pieces.cancels() ? store.unwantedMicros(to, index) : PropagationResult.NEVER;
        if (since == PropagationResult.NEVER || to == source || isSilent(to)) {
            return false;
        }
        if (!overlay.pushes(from, to)) {
            if (!requested) {
                return false;
            }
            cancellationCount++;
            observer.signalled(to, 1, now);
        }
        long delay = links.delayMicros(to, from, startMicros + since);
        return delay != LOST && since + delay <= now;
    }

    private boolean request(int peer, int holder, int index) {
        requestCount++;
        observer.signalled(peer, 1, now);
        long delay = delay(peer, holder, index);
        if (delay != LOST) {
            serving.add(now + delay, (long) store.slot(holder, index) << Integer.SIZE | peer);
        }
        return delay != LOST;
    }

    private void serve(long request) {
        int slot = (int) (request >>> Integer.SIZE);
        long copy = Transfer.pack(
                (int) request, slot % store.total, sentHops[slot], Byte.toUnsignedInt(sentTags[slot]), true);
        queues.add(this, slot / store.total, pieces.interleaved() ? served[slot]++ : 0, copy);
    }

    @Override
    @Nullable
    Transfer start(int from, long packed) {
        Transfer copy = Transfer.unpack(from, packed, validated[from]);
        if (isCancelled(from, copy.to(), copy.index(), copy.requested()) || !isOnline(from)) {
            return null;
        }
        copyCount++;
        return copy;
    }

    @Override
    int bytes(int index) {
        return pieceBytes;
    }

    @Override
    boolean inDatagrams() {
        return pieces.direct();
    }

    @Override
    void lose(Transfer copy) {
        requests.lost(now, copy);
    }
}
