package egoist.sim.fault;

import java.util.function.UnaryOperator;

/**
 * The implementations of the faults that a scenario can inject, such as packet loss, partitions and clock drift. Each
 * nested record defines what one fault does to messages and peers. Crashes are implemented separately in {@link Crash},
 * and {@link FaultModels} defines the faults' names and parameters.
 */
final class Faults {
    private Faults() {}

    record None(Window window) implements Timed {
        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return this;
        }
    }

    record Loss(Window window, PeerSet peers, PeerSet to, double probability) implements Timed {
        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Loss(window, change.apply(peers), change.apply(to), probability);
        }

        @Override
        public boolean blocks(int from, int receiver) {
            return probability == 1 && peers.contains(from) && to.contains(receiver);
        }

        @Override
        public void onMessage(Transit transit) {
            if (peers.contains(transit.from()) && to.contains(transit.to()) && transit.chance(probability)) {
                transit.lose();
            }
        }

        @Override
        public Harm harm() {
            return probability == 1 || peers.isEmpty() || to.isEmpty()
                    ? Timed.harmOfCut(peers, to)
                    : Harm.ofLoss(probability);
        }
    }

    record Partition(Window window, PeerSet peers) implements Timed {
        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Partition(window, change.apply(peers));
        }

        @Override
        public boolean blocks(int from, int receiver) {
            return peers.contains(from) != peers.contains(receiver);
        }

        @Override
        public Harm harm() {
            return peers.isEmpty() || peers.isAll() ? Harm.SLIGHT : Harm.SEPARATING;
        }
    }

    record Cut(Window window, PeerSet peers, PeerSet to) implements Timed {
        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Cut(window, change.apply(peers), change.apply(to));
        }

        @Override
        public boolean blocks(int from, int receiver) {
            return peers.contains(from) && to.contains(receiver);
        }

        @Override
        public Harm harm() {
            return Timed.harmOfCut(peers, to);
        }
    }

    /**
     * Peers behind a NAT. A reachable peer contacts one of them by asking it to call back. The time that this takes is
     * not modelled.
     */
    record Hidden(Window window, PeerSet peers) implements Timed {
        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Hidden(window, change.apply(peers));
        }

        @Override
        public boolean blocks(int from, int receiver) {
            return hides(from) && hides(receiver);
        }

        /** The membership service has a negative id and is always reachable. */
        @Override
        public boolean hides(int peer) {
            return peer >= 0 && peers.contains(peer);
        }
    }

    record Slow(Window window, PeerSet peers, long byMicros) implements Timed {
        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Slow(window, change.apply(peers), byMicros);
        }

        @Override
        public void onMessage(Transit transit) {
            transit.delayBy(meanDelayMicros(transit.from(), transit.to()));
        }

        @Override
        public boolean delays() {
            return true;
        }

        @Override
        public long meanDelayMicros(int from, int to) {
            return peers.contains(from) || peers.contains(to) ? byMicros : 0;
        }

        @Override
        public Harm harm() {
            return Harm.ofDelay(byMicros);
        }
    }

    record Reorder(Window window, PeerSet peers, double probability, long byMicros) implements Timed {
        @Override
        public String whyNotLive() {
            return "the TCP connections between real nodes keep messages in order";
        }

        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Reorder(window, change.apply(peers), probability, byMicros);
        }

        @Override
        public void onMessage(Transit transit) {
            if (peers.contains(transit.from()) && transit.chance(probability)) {
                transit.delayBy(transit.upTo(byMicros));
            }
        }

        @Override
        public boolean delays() {
            return true;
        }

        @Override
        public long meanDelayMicros(int from, int to) {
            return peers.contains(from) ? Math.round(probability * byMicros / 2) : 0;
        }

        @Override
        public Harm harm() {
            return Harm.ofDelay(byMicros);
        }
    }

    record Duplicate(Window window, PeerSet peers, double probability, long byMicros) implements Timed {
        @Override
        public String whyNotLive() {
            return "the TCP connections between real nodes deliver each message once";
        }

        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Duplicate(window, change.apply(peers), probability, byMicros);
        }

        @Override
        public void onMessage(Transit transit) {
            if (peers.contains(transit.from()) && transit.chance(probability)) {
                transit.repeatAfter(transit.upTo(byMicros));
            }
        }

        @Override
        public Harm harm() {
            return Harm.SLIGHT;
        }
    }

    record Pause(Window window, PeerSet peers) implements Timed {
        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Pause(window, change.apply(peers));
        }

        @Override
        public boolean pauses(int peer) {
            return peers.contains(peer);
        }

        @Override
        public Harm harm() {
            return peers.isEmpty() ? Harm.SLIGHT : Harm.SEPARATING;
        }
    }

    record Drift(Window window, PeerSet peers, int ppm) implements Timed {
        @Override
        public String whyNotLive() {
            return "the nodes of a live run share the clock of this machine";
        }

        @Override
        public Fault with(UnaryOperator<PeerSet> change) {
            return new Drift(window, change.apply(peers), ppm);
        }

        @Override
        public int driftPpm(int peer) {
            return peers.contains(peer) ? ppm : 0;
        }

        @Override
        public Harm harm() {
            return Harm.SLIGHT;
        }
    }
}
