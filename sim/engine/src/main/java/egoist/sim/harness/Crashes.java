package egoist.sim.harness;

import egoist.protocol.overlay.Wiring;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.fault.Fault;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Works out which peers stop and restart because of the crashes that a scenario injects. Simulations and experiments on
 * real sockets both use this class. A peer is online only while it is scheduled to be online and no injected crash
 * holds it down.
 *
 * <p>The stops and restarts cannot be listed in advance. A scenario may ask to crash the peers with the most links, and
 * those peers are known only when the crash begins.
 */
public final class Crashes {
    /** The result of {@link #nextMicros} after the last start or end of a crash. */
    public static final long NEVER = Long.MAX_VALUE;

    private final List<Fault> faults;
    private final int peers;
    private final State state;

    /** The part that a checkpoint stores. */
    public static final class State {
        /** For each fault, the peers that it holds offline. */
        private final List<BitSet> victims = new ArrayList<>();

        private final BitSet onlineByChurn = new BitSet();
        private BitSet crashed = new BitSet();
        private long lastMicros = -1;
    }

    /** Follows the crashes among some faults, from the start of a run. */
    public Crashes(List<Fault> faults, int peers) {
        this(faults, peers, new State());
    }

    public Crashes(List<Fault> faults, int peers, State state) {
        this.faults = among(faults);
        this.peers = peers;
        this.state = state;
        while (state.victims.size() < this.faults.size()) {
            state.victims.add(new BitSet());
        }
    }

    /** Returns those of the faults that crash peers. */
    public static List<Fault> among(List<Fault> faults) {
        return faults.stream()
                .filter(fault -> fault.isCrash() && fault.fromMicros() < fault.untilMicros())
                .toList();
    }

    public State state() {
        return state;
    }

    /** Returns the peers that one of the faults holds offline. */
    public IntStream victims(Fault fault) {
        return faults.contains(fault) ? state.victims.get(faults.indexOf(fault)).stream() : IntStream.empty();
    }

    /** Records a first join or an event of churn, and returns whether it takes place. */
    public boolean admit(int peer, ChurnEvent.Kind kind) {
        state.onlineByChurn.set(peer, kind == ChurnEvent.Kind.JOIN);
        return !state.crashed.get(peer);
    }

    /** Returns the next time at which a crash starts or ends, or {@link #NEVER}. */
    public long nextMicros() {
        return faults.stream()
                .flatMapToLong(fault -> LongStream.of(fault.fromMicros(), fault.untilMicros()))
                .filter(micros -> micros > state.lastMicros)
                .min()
                .orElse(NEVER);
    }

    /**
     * Advances to {@link #nextMicros}, and returns the events of that instant. A peer that crashes may be offline already.
     *
     * @param links the links over which each online peer can send
     */
    public List<ChurnEvent> advance(IntPredicate online, IntFunction<Wiring> links) {
        long now = nextMicros();
        BitSet crashed = new BitSet();
        // Peers that return at this instant are skipped too, so that a rolling restart moves on to others.
        BitSet held = (BitSet) state.crashed.clone();
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            BitSet victims = state.victims.get(i);
            if (fault.fromMicros() == now) {
                int[] neighbours = fault.readsLinks() ? neighbours(online, links) : new int[peers];
                held.stream().forEach(peer -> neighbours[peer] = -1);
                IntStream.range(0, peers).filter(fault.victims(neighbours)).forEach(victims::set);
                held.or(victims);
            } else if (fault.untilMicros() == now) {
                victims.clear();
            }
            crashed.or(victims);
        }
        BitSet changed = state.crashed;
        changed.xor(crashed);
        state.crashed = crashed;
        state.lastMicros = now;
        return changed.stream()
                .filter(peer -> crashed.get(peer) || state.onlineByChurn.get(peer))
                .mapToObj(peer ->
                        new ChurnEvent(now, peer, crashed.get(peer) ? ChurnEvent.Kind.CRASH : ChurnEvent.Kind.JOIN))
                .toList();
    }

    /** Counts for each online peer the online peers with which it has a link in either direction. The others get -1. */
    private int[] neighbours(IntPredicate online, IntFunction<Wiring> links) {
        int[] neighbours = new int[peers];
        Arrays.setAll(neighbours, peer -> online.test(peer) ? 0 : -1);
        Wiring[] wirings = new Wiring[peers];
        Arrays.setAll(wirings, peer -> neighbours[peer] < 0 ? Wiring.EMPTY : links.apply(peer));
        for (int from = 0; from < peers; from++) {
            for (int to : wirings[from].toArray()) {
                if (neighbours[to] >= 0 && (from < to || !wirings[to].contains(from))) {
                    neighbours[from]++;
                    neighbours[to]++;
                }
            }
        }
        return neighbours;
    }
}
