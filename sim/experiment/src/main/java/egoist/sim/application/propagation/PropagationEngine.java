package egoist.sim.application.propagation;

import static egoist.sim.engine.Carriage.LOST;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.sim.application.propagation.Flight.Launch;
import egoist.sim.engine.Carriage;
import egoist.sim.network.transfer.SendingModel;
import egoist.sim.network.transfer.SendingSettings;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Simulates how one broadcast message spreads through an overlay whose links are fixed or changing. The message is
 * either the only traffic, or competes for bandwidth with the other messages of a {@link LoadEngine}. If the message is
 * split into pieces that are routed separately, this class delegates to {@link PiecedMessage}. Not thread-safe.
 *
 * <p>A peer forwards the message to a neighbour either by sending it at once, or by sending a short notice that offers
 * it. The receiver of a notice waits for a set time. It then requests the message, unless part of the message has
 * arrived, or it is already waiting for the reply to an earlier request.
 *
 * <p>The {@link SendingModel} computes how long the message takes to transmit, whereas notices and requests take only
 * the link's delay. If the message arrives from several peers at the same time, the copy from the lowest peer id counts
 * as the first.
 */
final class PropagationEngine {
    /** The size of a notice, a request or a cancellation. */
    static final int NOTICE_BYTES = new Packet.Offer(0, 1, 1, 2).wireBytes();

    private static final Kind[] KINDS = Kind.values();

    private final Carriage links;
    private final Forwarder forwarder;
    private final SendingSettings settings;
    private final Relaying relaying;
    private final int bytes;
    private final int chunks;
    /**
     * Whether nothing that is sent later can delay a copy. Its arrival is then computed without the model, and needs an
     * event only if it is the earliest so far, as in Dijkstra's algorithm.
     */
    final boolean predictable;

    private final PiecedMessage.@Nullable Setup pieced;

    /**
     * One transmission of the message, with the delays in both directions. Its delay or loss is fixed when the
     * transmission is submitted, and applies to all its chunks.
     */
    private record Copy(int from, int to, long delayMicros, long backMicros, boolean lost) {}

    private record Chunk(Copy copy, int index) {}

    /** A peer's decision, which holds for all chunks. */
    private record Targets(Forwarding chosen, Copy[] pushed) {}

    /** The things that a peer does later. */
    private enum Kind {
        /** The peer has validated a chunk and forwards it. */
        FORWARD,
        /** The wait after a notice from the other peer is over. */
        REQUEST,
        /** The peer sends the message to the other peer, which requested it. */
        SERVE
    }

    /** @param relaying gives the validation time and the peers that forward nothing */
    PropagationEngine(Carriage links, Forwarder forwarder, SendingSettings settings, Relaying relaying, int bytes) {
        this.links = links;
        this.forwarder = forwarder;
        this.pieced = forwarder.pieced(links, settings, relaying);
        this.settings = pieced == null ? settings : pieced.settings();
        this.relaying = relaying;
        this.bytes = bytes;
        this.chunks = forwarder.forwardsChunks() ? Math.max(1, -Math.floorDiv(-bytes, ForwardingRule.CHUNK_BYTES)) : 1;
        boolean onlyUplinks = !this.settings.slowStart()
                && Arrays.stream(settings.downlinkMbps()).allMatch(Double::isInfinite);
        // Only the model keeps the packets of a connection in order when delays change.
        boolean ordered = pieced == null ? chunks == 1 : links instanceof FixedLinks;
        this.predictable = bytes == 0
                || (ordered && onlyUplinks && (!settings.shared() || forwarder.onlyPushes() || pieced != null));
    }

    /** Returns how long a message from the given source takes to each peer, and what is sent for it. */
    PropagationResult from(int source, long startMicros) {
        return from(source, startMicros, !predictable);
    }

    /** @param byModel whether to run the model of sending, which is always right but slower */
    PropagationResult from(int source, long startMicros, boolean byModel) {
        return pieced != null
                ? new PiecedMessage(
                                pieced, Launch.alone(source, startMicros), new PieceQueues(settings, byModel, false))
                        .spread()
                : message(source, startMicros, byModel).spread();
    }

    /** Returns a message, not yet published, whose copies pass through queues that it shares with others. */
    Flight among(PieceQueues queues, Launch launch) {
        int perPeer = 1 + (pieced == null ? 0 : pieced.pieces().total(bytes) / 2);
        launch.limits().count(PieceLimits.MESSAGE + links.peers() * perPeer);
        return pieced != null ? new PiecedMessage(pieced, launch, queues) : new Message(launch, null, queues);
    }

    Message message(int source, long startMicros, boolean byModel) {
        Message message =
                new Message(Launch.alone(source, startMicros), byModel ? new SendingModel<>(settings) : null, null);
        message.publish();
        return message;
    }

    /** The state of one message at all peers. */
    final class Message extends Flight {
        private final int source;
        private final @Nullable SendingModel<Chunk> model;
        /** The queues that carry its copies, if it shares the links with other messages. */
        private final @Nullable PieceQueues queues;

        private final TaskHeap tasks = new TaskHeap();
        private final int peers = links.peers();
        /** The earliest known arrival of the first chunk at each peer. */
        private final long[] firstMicros = PropagationResult.never(peers);

        private final long[] lastMicros = chunks == 1 ? firstMicros : PropagationResult.never(peers);
        private final int[] senders = new int[peers];
        /** The index of each peer's latest chunk. It has all earlier ones, because every peer sends them in order. */
        private final int[] latest = new int[peers];
        /** Without the model, the time at which each uplink will have transmitted all its copies. */
        private final double[] freeMicros = new double[peers];
        /** On fixed links, the time of each peer's earliest request. It cannot fail, so later notices need no event. */
        private final long[] requestMicros = PropagationResult.never(peers);

        private final BitSet requesting = new BitSet();
        private final Targets[] targets = new Targets[chunks > 1 ? peers : 0];
        /** With {@link #queues}, the number of links that each peer's first chunk has crossed. */
        private final int[] hops;

        private long copies;
        private long notices;
        private long requests;

        Message(Launch launch, @Nullable SendingModel<Chunk> model, @Nullable PieceQueues queues) {
            super(PropagationEngine.this.links, launch);
            this.source = launch.source();
            this.model = model;
            this.queues = queues;
            this.hops = new int[queues == null ? 0 : peers];
        }

        @Override
        void publish() {
            firstMicros[source] = now;
            lastMicros[source] = now;
            latest[source] = chunks - 1;
            senders[source] = ForwardingProblem.NO_SENDER;
            for (int index = 0; index < chunks; index++) {
                forward(source, index);
            }
        }

        PropagationResult spread() {
            while (advance()) {}
            long total = copies * bytes + (notices + requests) * NOTICE_BYTES;
            return new PropagationResult(source, lastMicros, copies, notices, requests, total);
        }

        /** Handles the next event, and returns false if there is none. */
        boolean advance() {
            now = nextMicros();
            if (now == PropagationResult.NEVER) {
                return false;
            }
            if (model == null || now < model.nextMicros()) {
                runTask();
            } else {
                for (Chunk chunk = model.poll(now); chunk != null; chunk = model.poll(now)) {
                    arrive(now, chunk.copy.from, chunk.copy.to, chunk.index);
                }
            }
            return true;
        }

        @Override
        long nextTaskMicros() {
            return tasks.firstMicros();
        }

        @Override
        void runTask() {
            long task = tasks.remove();
            run(KINDS[(int) task % KINDS.length], (int) (task >>> Integer.SIZE), (int) task / KINDS.length);
        }

        @Override
        int bytes(int index) {
            return index < chunks - 1 ? ForwardingRule.CHUNK_BYTES : bytes - index * ForwardingRule.CHUNK_BYTES;
        }

        @Override
        boolean inDatagrams() {
            return false;
        }

        @Override
        @Nullable
        Transfer start(int from, long packed) {
            return isOnline(from) ? Transfer.unpack(from, packed, 0) : null;
        }

        /** A chunk is of no use after a gap, which a broken connection leaves. */
        @Override
        void arrive(Transfer copy) {
            int peer = copy.to();
            int index = copy.index();
            boolean fresh = index == (firstMicros[peer] == PropagationResult.NEVER ? 0 : latest[peer] + 1);
            launch.observer().received(copy, bytes(index), fresh, now);
            if (fresh && index == 0) {
                hops[peer] = copy.hops();
            }
            if (fresh && index == chunks - 1) {
                launch.observer().delivered(copy, now);
            }
            if (fresh || index == 0) {
                arrive(now, copy.from(), peer, index);
            }
        }

        long nextMicros() {
            return Math.min(tasks.firstMicros(), model == null ? PropagationResult.NEVER : model.nextMicros());
        }

        /** @param other a chunk's index or another peer */
        private void later(long micros, Kind kind, int peer, int other) {
            tasks.add(micros, (long) peer << Integer.SIZE | (Math.multiplyExact(other, KINDS.length) + kind.ordinal()));
        }

        private void run(Kind kind, int peer, int other) {
            switch (kind) {
                case FORWARD -> {
                    // A predicted copy may have been overtaken since.
                    if (other > 0 || now == firstMicros[peer] + relaying.validationMicros()) {
                        forward(peer, other);
                    }
                }
                case REQUEST -> request(peer, other);
                case SERVE -> {
                    Copy copy = copy(peer, other);
                    requesting.set(copy.to, !copy.lost);
                    for (int index = 0; index < chunks; index++) {
                        send(copy, index, 1, true);
                    }
                }
            }
        }

        private void arrive(long micros, int from, int peer, int index) {
            if (index > 0 && index > latest[peer]) {
                latest[peer] = index;
            } else if (index == 0 && micros < firstMicros[peer]) {
                firstMicros[peer] = micros;
                senders[peer] = from;
            } else {
                if (index == 0 && micros == firstMicros[peer]) {
                    senders[peer] = Math.min(senders[peer], from);
                }
                return;
            }
            if (index == chunks - 1) {
                lastMicros[peer] = micros;
            }
            if (!relaying.silent().get(peer)) {
                later(micros + relaying.validationMicros(), Kind.FORWARD, peer, index);
            }
        }

        private void forward(int peer, int index) {
            Forwarding chosen = index > 0
                    ? targets[peer].chosen
                    : forwarder.forward(
                            peer, source, senders[peer], links.neighbours(peer, launch.originMicros() + now));
            int[] push = chosen.push();
            if (index == 0 && chunks > 1) {
                targets[peer] = new Targets(
                        chosen,
                        Arrays.stream(push).mapToObj(to -> copy(peer, to)).toArray(Copy[]::new));
            }
            for (int i = 0; i < push.length; i++) {
                send(chunks > 1 ? targets[peer].pushed[i] : copy(peer, push[i]), index, push.length, false);
            }
            for (int i = 0; index == chunks - 1 && i < chosen.notice().length; i++) {
                notice(peer, chosen.notice()[i]);
            }
        }

        private long delay(int from, int to) {
            return delay(from, to, 0);
        }

        /** Starts a copy. If one direction has no delay, the congestion window assumes that of the other. */
        private Copy copy(int from, int to) {
            copies++;
            long delay = delay(from, to);
            long back = settings.slowStart() ? delay(to, from) : delay;
            long known = Math.max(0, Math.max(delay, back));
            return new Copy(from, to, delay == LOST ? known : delay, back == LOST ? known : back, delay == LOST);
        }

        /** Submits a chunk of one of {@code count} copies that a peer sends together. */
        private void send(Copy copy, int index, int count, boolean requested) {
            if (queues != null) {
                int crossed = Math.min(hops[copy.from] + 1, Transfer.MAX_HOPS);
                queues.addFinal(this, copy.from, Transfer.pack(copy.to, index, crossed, 0, requested));
                return;
            }
            if (model != null) {
                Chunk chunk = copy.lost ? null : new Chunk(copy, index);
                model.send(now, copy.from, copy.to, bytes(index), copy.delayMicros, copy.backMicros, chunk);
                return;
            }
            long left = bytes == 0 ? now : SendingModel.whole(transmit(copy.from, count));
            if (!copy.lost) {
                arrive(left + copy.delayMicros, copy.from, copy.to, 0);
            }
        }

        /** Returns when the next of {@code count} copies that a peer submits now has left its uplink. */
        private double transmit(int peer, int count) {
            double micros = SendingModel.micros(bytes, settings.uplinkMbps()[peer]);
            if (settings.shared()) {
                return now + count * micros;
            }
            freeMicros[peer] = Math.max((double) now, freeMicros[peer]) + micros;
            return freeMicros[peer];
        }

        private void notice(int from, int to) {
            notices++;
            launch.observer().signalled(from, 1, now);
            long delay = requestMicros[to] < now || firstMicros[to] <= now ? LOST : delay(from, to);
            long due = now + delay + forwarder.waitMicros();
            if (delay != LOST && due <= requestMicros[to]) {
                later(due, Kind.REQUEST, to, from);
                if (links instanceof FixedLinks && delay(to, from) != LOST) {
                    requestMicros[to] = due;
                }
            }
        }

        private void request(int peer, int holder) {
            long delay = requesting.get(peer) || firstMicros[peer] <= now ? LOST : delay(peer, holder);
            if (delay != LOST) {
                requests++;
                launch.observer().signalled(peer, 1, now);
                requesting.set(peer);
                later(now + delay, Kind.SERVE, holder, peer);
            }
        }
    }
}
