package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.internal.FixedOverlay;
import egoist.protocol.forwarding.internal.Packet;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import egoist.sim.application.Surroundings;
import egoist.sim.network.internal.SendingModel;
import egoist.sim.network.internal.SendingSettings;
import egoist.sim.network.internal.StableHeap;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Spreads messages over a fixed overlay by a {@link ForwardingRule}, one message at a time and on idle links. Copies and
 * chunks pass through the {@link SendingModel}; notices and requests take only the delay. Not thread-safe.
 *
 * <p>A peer that has a notice, but still no chunk when the rule's wait is over, requests the message from the first peer
 * that sent a notice.
 */
final class RuleRun {
    /** The size of a notice or a request. */
    private static final int NOTICE_BYTES = new Packet.Offer(0, 1, 1, 2).wireBytes();

    private static final int NO_PEER = ForwardingProblem.NO_SENDER;

    private final Surroundings surroundings;
    private final ForwardingRule rule;
    private final FixedOverlay overlay;
    private final SendingSettings settings;
    private final long validationMicros;
    private final int bytes;
    private final int chunks;

    /** One peer's link to another, with the delays in both directions. */
    private record Link(int from, int to, int delayMicros, int backMicros) {}

    private record Chunk(Link link, int index) {}

    /** Something that a peer does later; {@code other} is a chunk's index or another peer. */
    private record Task(Kind kind, int peer, int other) {}

    private enum Kind {
        /** The peer has validated a chunk and forwards it. */
        FORWARD,
        /** The peer requests the message from the other peer, unless it has begun to arrive. */
        REQUEST,
        /** The peer sends the message to the other peer, which requested it. */
        SERVE
    }

    RuleRun(
            Surroundings surroundings,
            ForwardingRule rule,
            SendingSettings settings,
            long validationMicros,
            int bytes) {
        this.surroundings = surroundings;
        this.rule = rule;
        this.settings = settings;
        this.validationMicros = validationMicros;
        this.bytes = bytes;
        this.chunks = rule.forwardsChunks() ? Math.max(1, -Math.floorDiv(-bytes, ForwardingRule.CHUNK_BYTES)) : 1;
        Overlay links = surroundings.inDelay();
        if (rule.needsOverlay()) {
            // A rule that plans paths must know what a hop takes.
            int[] costs = links.costs();
            Arrays.setAll(costs, link -> (int) Math.min(costs[link] + validationMicros, PathAlgebra.MAX_LINK_COST));
        }
        this.overlay = new FixedOverlay(rule, links, surroundings.seed());
    }

    /** Returns when a message from the given source reaches each peer, and what is sent for it. */
    Spread from(int source) {
        return new Message(source).spread();
    }

    private int delay(int from, int to) {
        return surroundings.delays().cost(from, to, surroundings.atMicros());
    }

    /** Returns the link between two peers. If there is no way back, acknowledgements take the forward delay. */
    private Link link(int from, int to) {
        int delay = delay(from, to);
        int back = settings.slowStart() ? delay(to, from) : delay;
        return new Link(from, to, delay, back == PathAlgebra.NO_LINK ? delay : back);
    }

    /** The state of one message at all peers. */
    private final class Message {
        private final int source;
        private final SendingModel<Chunk> model = new SendingModel<>(settings);
        private final StableHeap<Task> tasks = new StableHeap<>();
        private final long[] arrivals = new long[surroundings.peers()];
        /** The number of chunks that each peer has. They are the first ones, because every peer sends them in order. */
        private final int[] received = new int[arrivals.length];

        private final int[] senders = new int[arrivals.length];
        /** The time at which each peer requests the message, given the notices that were sent so far. */
        private final long[] requestMicros = new long[arrivals.length];

        private final Link[][] pushed = new Link[arrivals.length][];
        private final int[][] noticed = new int[arrivals.length][];
        private long copies;
        private long notices;
        private long requests;

        Message(int source) {
            this.source = source;
            Arrays.fill(arrivals, Spread.NEVER);
            Arrays.fill(requestMicros, Spread.NEVER);
        }

        Spread spread() {
            arrivals[source] = 0;
            received[source] = chunks;
            senders[source] = NO_PEER;
            for (int index = 0; index < chunks; index++) {
                forward(0, source, index);
            }
            while (model.nextMicros() != SendingModel.IDLE || !tasks.isEmpty()) {
                long now = Math.min(model.nextMicros(), (long) tasks.firstKey());
                Chunk chunk = model.poll(now);
                if (chunk != null) {
                    receive(now, chunk);
                } else if ((long) tasks.firstKey() == now) {
                    run(now, tasks.remove());
                }
            }
            return new Spread(
                    source, arrivals, copies, notices, requests, copies * bytes + (notices + requests) * NOTICE_BYTES);
        }

        private void receive(long now, Chunk chunk) {
            int peer = chunk.link.to;
            if (chunk.index < received[peer]) {
                return;
            }
            if (chunk.index == 0) {
                senders[peer] = chunk.link.from;
            }
            if (++received[peer] == chunks) {
                arrivals[peer] = now;
            }
            if (surroundings.silent().get(peer)) {
                return;
            }
            if (validationMicros == 0) {
                forward(now, peer, chunk.index);
            } else {
                later(now + validationMicros, new Task(Kind.FORWARD, peer, chunk.index));
            }
        }

        private void later(long micros, Task task) {
            tasks.add((double) micros, task);
        }

        private void run(long now, Task task) {
            switch (task.kind) {
                case FORWARD -> forward(now, task.peer, task.other);
                case REQUEST -> {
                    if (received[task.peer] == 0 && requestMicros[task.peer] == now) {
                        requestMicros[task.peer] = -1;
                        requests++;
                        int holder = task.other;
                        int requester = task.peer;
                        later(now + delay(requester, holder), new Task(Kind.SERVE, holder, requester));
                    }
                }
                case SERVE -> {
                    copies++;
                    Link link = link(task.peer, task.other);
                    for (int index = 0; index < chunks; index++) {
                        send(now, link, index);
                    }
                }
            }
        }

        private void forward(long now, int peer, int index) {
            if (index == 0) {
                decide(peer);
            }
            for (Link link : pushed[peer]) {
                send(now, link, index);
            }
            if (index == chunks - 1) {
                for (int partner : noticed[peer]) {
                    notice(now, peer, partner);
                }
            }
        }

        private void decide(int peer) {
            long seed = SplitMix64.mix(surroundings.seed()) + source;
            Forwarding chosen = overlay.forward(peer, source, senders[peer], bytes, seed);
            if (peer == source) {
                chosen = withOutburst(chosen);
            }
            pushed[peer] =
                    Arrays.stream(chosen.push()).mapToObj(to -> link(peer, to)).toArray(Link[]::new);
            noticed[peer] = chosen.notice();
            copies += pushed[peer].length;
        }

        /** Adds the peers to which the source's policy sends besides its partners. They get a notice if all partners do. */
        private Forwarding withOutburst(Forwarding chosen) {
            IntStream outburst = Arrays.stream(surroundings.outbursts().apply(source))
                    .filter(peer -> delay(source, peer) != PathAlgebra.NO_LINK);
            boolean notice = chosen.push().length == 0 && chosen.notice().length > 0;
            int[] all = IntStream.concat(Arrays.stream(notice ? chosen.notice() : chosen.push()), outburst)
                    .toArray();
            return notice ? new Forwarding(chosen.push(), all) : new Forwarding(all, chosen.notice());
        }

        private void send(long now, Link link, int index) {
            int size = index < chunks - 1 ? ForwardingRule.CHUNK_BYTES : bytes - index * ForwardingRule.CHUNK_BYTES;
            model.send(now, link.from, link.to, size, link.delayMicros, link.backMicros, new Chunk(link, index));
        }

        private void notice(long now, int from, int to) {
            notices++;
            if (received[to] > 0) {
                return;
            }
            long due = now + delay(from, to) + rule.waitMicros();
            if (due < requestMicros[to] && delay(to, from) != PathAlgebra.NO_LINK) {
                requestMicros[to] = due;
                later(due, new Task(Kind.REQUEST, to, from));
            }
        }
    }
}
