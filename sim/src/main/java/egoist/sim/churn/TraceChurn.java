package egoist.sim.churn;

import egoist.protocol.random.SplitMix64;
import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Replays the sessions of measured nodes, with time compressed to raise the churn as in the paper (EGOIST, CoNEXT
 * 2008, section 4.4). Each replication draws its own nodes from those that are up at some time during the run. The
 * trace repeats when it ends.
 *
 * @param changingOnly whether nodes that were always up are left out
 * @param fromMicros the trace time at which the run starts
 * @param compression the seconds of trace time that pass in one second of virtual time
 * @param crashes the share of departures that are crashes, 0 to 1
 * @param beginMicros the virtual time at which the replay starts; until then, all peers keep their initial state
 */
record TraceChurn(
        SessionTrace trace, boolean changingOnly, long fromMicros, double compression, double crashes, long beginMicros)
        implements ChurnModel {
    /** The shortest session or absence that is replayed, in microseconds. Shorter ones are skipped. */
    private static final long MIN_PERIOD_MICROS = 1_000;

    @Override
    public List<ChurnEvent> events(int peers, long untilMicros, SeedStreams seeds) {
        List<SessionTrace.Node> pool = new ArrayList<>();
        for (SessionTrace.Node node : trace.nodes()) {
            boolean everUp = node.upMicros().length > 0;
            if (everUp && (node.changes() || !changingOnly) && firstSession(node) < traceTime(untilMicros)) {
                pool.add(node);
            }
        }
        if (pool.size() < peers) {
            throw new IllegalArgumentException(trace.file() + ": " + pool.size()
                    + " nodes are up at some time of the run; that is too few for " + peers + " peers");
        }
        List<ChurnEvent> events = new ArrayList<>();
        SplitMix64 draw = seeds.random("churn-nodes");
        for (int peer = 0; peer < peers; peer++) {
            int chosen = peer + draw.nextInt(pool.size() - peer);
            SessionTrace.Node node = pool.get(chosen);
            pool.set(chosen, pool.get(peer));
            addEvents(peer, node, untilMicros, seeds.random("churn", peer), events);
        }
        events.sort(Comparator.comparingLong(ChurnEvent::atMicros).thenComparingInt(ChurnEvent::peer));
        return events;
    }

    @Override
    public List<FileSummary> data() {
        return List.of(trace.summary());
    }

    /**
     * Adds the joins and departures of one peer. They follow the sessions of the measured node assigned to that peer,
     * repeated until the run ends.
     */
    private void addEvents(
            int peer, SessionTrace.Node node, long untilMicros, SplitMix64 random, List<ChurnEvent> events) {
        long upSince = Long.MIN_VALUE;
        long downSince = Long.MIN_VALUE;
        for (long round = fromMicros / node.spanMicros(); ; round++) {
            for (int i = 0; i < node.upMicros().length; i++) {
                long up = virtualTime(round * node.spanMicros() + node.upMicros()[i]);
                long down = virtualTime(round * node.spanMicros() + node.downMicros()[i]);
                if (up >= untilMicros) {
                    depart(peer, upSince, downSince, untilMicros, random, events);
                    return;
                }
                if (down <= beginMicros || down - up < MIN_PERIOD_MICROS) {
                    continue;
                }
                boolean continues = downSince != Long.MIN_VALUE && up - downSince < MIN_PERIOD_MICROS;
                if (!continues) {
                    depart(peer, upSince, downSince, untilMicros, random, events);
                    if (up > beginMicros) {
                        events.add(new ChurnEvent(up, peer, ChurnEvent.Kind.JOIN));
                    }
                    upSince = up;
                }
                downSince = down;
                if (down >= untilMicros) {
                    return;
                }
            }
        }
    }

    private void depart(int peer, long up, long down, long untilMicros, SplitMix64 random, List<ChurnEvent> events) {
        if (up != Long.MIN_VALUE && down < untilMicros) {
            boolean crash = random.nextDouble() < crashes;
            events.add(new ChurnEvent(down, peer, crash ? ChurnEvent.Kind.CRASH : ChurnEvent.Kind.LEAVE));
        }
    }

    /** Returns the start, in the trace's own time, of the first session of this node that the run replays. */
    private long firstSession(SessionTrace.Node node) {
        long round = fromMicros / node.spanMicros();
        for (int i = 0; i < node.upMicros().length; i++) {
            if (round * node.spanMicros() + node.downMicros()[i] > fromMicros) {
                return round * node.spanMicros() + node.upMicros()[i];
            }
        }
        return (round + 1) * node.spanMicros() + node.upMicros()[0];
    }

    private double traceTime(long virtualMicros) {
        return fromMicros + Math.max(0, virtualMicros - beginMicros) * compression;
    }

    private long virtualTime(long traceMicros) {
        return beginMicros + Math.round((traceMicros - fromMicros) / compression);
    }
}
