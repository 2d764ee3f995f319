package egoist.sim.engine;

import egoist.protocol.overlay.Wiring;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.fault.Fault;
import egoist.sim.group.Claims;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The options of a {@link Simulator} other than the configuration of the peers and the physical network. They say when
 * peers join and leave, which faults are injected, which peers cheat, how much simulated time a choice of links takes,
 * and how many threads the simulator uses.
 *
 * @param joinOverMicros period over which the first joins are spread uniformly at random; 0 for all at once
 * @param decisionMicros simulated time that a peer takes to choose its links, 0 or more
 * @param bootstrapMicros one-way delay between any peer and the bootstrap server, 1 or more
 * @param threads number of threads that compute decisions, including the simulation thread, 1 or more; does not affect
 *     results
 * @param churn joins and departures after the first joins, in chronological order
 * @param faults the faults to inject; their effects combine
 * @param claims what misbehaving peers announce
 * @param quick whether to use the fast path, which skips events that have no effect; does not affect results
 * @param start by id, the first links of the peers that are online from the beginning; the others join as usual
 */
public record SimulatorOptions(
        long joinOverMicros,
        long decisionMicros,
        long bootstrapMicros,
        int threads,
        List<ChurnEvent> churn,
        List<Fault> faults,
        Claims claims,
        boolean quick,
        Map<Integer, Wiring> start) {
    /**
     * The default options: all peers join within one second, a rewiring decision takes 100 ms, and the bootstrap server
     * is 20 ms away. The simulation uses one thread and the fast path, and has no churn or faults.
     */
    public static final SimulatorOptions DEFAULT =
            new SimulatorOptions(1_000_000, 100_000, 20_000, 1, List.of(), List.of(), Claims.HONEST, true, Map.of());

    /** @throws IllegalArgumentException if a value is out of range */
    public SimulatorOptions {
        if (joinOverMicros < 0 || decisionMicros < 0 || bootstrapMicros < 1 || threads < 1) {
            throw new IllegalArgumentException("join over " + joinOverMicros + " us, decision " + decisionMicros
                    + " us, bootstrap " + bootstrapMicros + " us, threads " + threads);
        }
        churn = List.copyOf(churn);
        faults = List.copyOf(faults);
        start = Collections.unmodifiableMap(new TreeMap<>(start));
    }

    public SimulatorOptions withJoinOver(long micros) {
        return new SimulatorOptions(
                micros, decisionMicros, bootstrapMicros, threads, churn, faults, claims, quick, start);
    }

    public SimulatorOptions withDecision(long micros) {
        return new SimulatorOptions(
                joinOverMicros, micros, bootstrapMicros, threads, churn, faults, claims, quick, start);
    }

    public SimulatorOptions withThreads(int count) {
        return new SimulatorOptions(
                joinOverMicros, decisionMicros, bootstrapMicros, count, churn, faults, claims, quick, start);
    }

    public SimulatorOptions withChurn(List<ChurnEvent> events) {
        return new SimulatorOptions(
                joinOverMicros, decisionMicros, bootstrapMicros, threads, events, faults, claims, quick, start);
    }

    public SimulatorOptions withFaults(List<Fault> stack) {
        return new SimulatorOptions(
                joinOverMicros, decisionMicros, bootstrapMicros, threads, churn, stack, claims, quick, start);
    }

    public SimulatorOptions withClaims(Claims others) {
        return new SimulatorOptions(
                joinOverMicros, decisionMicros, bootstrapMicros, threads, churn, faults, others, quick, start);
    }

    public SimulatorOptions withQuick(boolean fastPath) {
        return new SimulatorOptions(
                joinOverMicros, decisionMicros, bootstrapMicros, threads, churn, faults, claims, fastPath, start);
    }

    public SimulatorOptions withStart(Map<Integer, Wiring> links) {
        return new SimulatorOptions(
                joinOverMicros, decisionMicros, bootstrapMicros, threads, churn, faults, claims, quick, links);
    }

    /** Returns the peers that are offline at first, because their first churn event is a join. */
    public BitSet latecomers() {
        BitSet late = new BitSet();
        BitSet seen = new BitSet();
        for (ChurnEvent event : churn) {
            if (!seen.get(event.peer()) && event.kind() == ChurnEvent.Kind.JOIN) {
                late.set(event.peer());
            }
            seen.set(event.peer());
        }
        return late;
    }
}
