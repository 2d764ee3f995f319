package egoist.sim.churn.model;

import egoist.protocol.parameter.RefusalException;
import egoist.protocol.random.SplitMix64;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.NodeChurn;
import egoist.sim.data.FileSummary;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.NameMatch;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Place;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A churn model that replays a trace, which records when real nodes were online. Each simulated peer joins and leaves
 * at the same times as one node of the trace. The trace can be played faster to raise the churn, as in the EGOIST paper
 * (CoNEXT 2008, section 4.4). If the trace is shorter than the simulation, its file format determines whether it is
 * repeated.
 *
 * <p>If the trace describes the same hosts as the simulated network, each peer follows its own host. Otherwise each
 * peer follows a random node of the trace, drawn from those that are online at some time during the simulation.
 *
 * @param assign the value of {@link NameMatch#ASSIGN}
 * @param changingOnly whether nodes that were always up are left out
 * @param fromMicros the time in the trace at which the replay starts
 * @param compression the seconds of trace time that pass in one second of virtual time
 * @param crashes the share of departures that are crashes, 0 to 1
 * @param beginMicros the virtual time at which the replay starts; until then, all peers keep their initial state
 */
record TraceChurn(
        SessionTrace trace,
        String assign,
        boolean changingOnly,
        long fromMicros,
        double compression,
        double crashes,
        long beginMicros)
        implements NodeChurn {
    /** The shortest session or absence that is replayed, in microseconds. Shorter ones are skipped. */
    private static final long MIN_PERIOD_MICROS = 1_000;

    /**
     * If a peer's node is never online, the peer joins this long after the end of the simulation. It needs such an
     * event, because a peer is absent at the start only if its first event is a join.
     */
    private static final long NEVER_MICROS = 10_000L * 86_400 * 1_000_000;

    @Override
    public List<ChurnEvent> events(int peers, long untilMicros, SeedStreams seeds) {
        BitSet all = new BitSet();
        all.set(0, peers);
        return on(PeerResolver.of(peers, peer -> Place.UNKNOWN), all).events(peers, untilMicros, seeds);
    }

    @Override
    public ChurnModel on(PeerResolver resolver, BitSet members) {
        return (peers, untilMicros, seeds) -> {
            NameMatch match = matched(resolver, members);
            List<ChurnEvent> events = match.isByName()
                    ? named(match.entries(), members, untilMicros, seeds)
                    : drawn(peers, members, untilMicros, seeds);
            events.sort(Comparator.comparingLong(ChurnEvent::atMicros).thenComparingInt(ChurnEvent::peer));
            return events;
        };
    }

    @Override
    public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
        return Optional.of(matched(peers, members));
    }

    /** The trace may be about the network's nodes, or about the machines of a start that were given to random peers. */
    private NameMatch matched(PeerResolver peers, BitSet members) {
        List<String> names = trace.nodes().stream().map(SessionTrace.Node::name).toList();
        PeerResolver named = peers.machines()
                .filter(machines -> names.stream().filter(machines::isNameOrId).count()
                        > names.stream().filter(peers::isNameOrId).count())
                .orElse(peers);
        NameMatch.Rules rules = NameMatch.Rules.of(assign, named);
        if (named.equals(peers) && listsOnly(members, names, peers)) {
            rules = rules.withNumbers(peers.meaning(names, false));
        } else if (assign.equals(NameMatch.AUTO) && !named.hasNames()) {
            // Published traces number their machines, so some of those numbers equal rows or peer ids by chance.
            boolean fit = (!peers.nodes().measured() || peers.isOneToOne())
                    && names.stream().allMatch(name -> peers.exists(name, NumberMeaning.NODES));
            rules = rules.withNumbers(fit ? NumberMeaning.NODES : null);
        }
        return new NameMatch(trace.file(), names, named, rules);
    }

    /** Returns whether the trace lists only members of a group, with numbers as in the group's own list. */
    private static boolean listsOnly(BitSet members, List<String> names, PeerResolver peers) {
        if (members.cardinality() == peers.count() || names.size() > members.cardinality()) {
            return false;
        }
        NumberMeaning numbers = peers.meaning(names, false);
        return names.stream()
                .map(name -> peers.peers(name, numbers))
                .allMatch(ids -> ids.length > 0 && IntStream.of(ids).allMatch(members::get));
    }

    @Override
    public Optional<String> unreached(long warmupMicros, long untilMicros) {
        LongSummaryStatistics later = trace.nodes().stream()
                .flatMapToLong(
                        node -> LongStream.concat(LongStream.of(node.upMicros()), LongStream.of(node.downMicros()))
                                .filter(micros -> micros >= traceTime(untilMicros) && micros < node.spanMicros()))
                .summaryStatistics();
        if (later.getCount() == 0) {
            return Optional.empty();
        }
        long lead = Math.round(traceTime(warmupMicros)) - fromMicros;
        long factor = (later.getMax() - fromMicros) / Math.max(1, untilMicros - beginMicros) + 1;
        return Optional.of("set 'from: " + Math.max(0, (later.getMin() - lead) / 1_000_000 - 1)
                + "s' to measure from the trace's next change on"
                + (factor > ChurnModels.MAX_COMPRESSION
                        ? ""
                        : ", or 'compression: " + factor + "' to replay all of it"));
    }

    private List<ChurnEvent> named(int[] entries, BitSet members, long untilMicros, SeedStreams seeds) {
        List<ChurnEvent> events = new ArrayList<>();
        members.stream().filter(peer -> entries[peer] >= 0).forEach(peer -> {
            SessionTrace.Node node = trace.nodes().get(entries[peer]);
            if (isUpInRun(node, untilMicros)) {
                addEvents(peer, node, untilMicros, seeds.random("churn", peer), events);
            } else {
                events.add(new ChurnEvent(untilMicros + NEVER_MICROS, peer, ChurnEvent.Kind.JOIN));
            }
        });
        return events;
    }

    private boolean isUpInRun(SessionTrace.Node node, long untilMicros) {
        return node.upMicros().length > 0 && firstSession(node) < traceTime(untilMicros);
    }

    private List<ChurnEvent> drawn(int peers, BitSet members, long untilMicros, SeedStreams seeds) {
        List<SessionTrace.Node> pool = new ArrayList<>();
        for (SessionTrace.Node node : trace.nodes()) {
            if (isUpInRun(node, untilMicros) && (node.changes() || !changingOnly)) {
                pool.add(node);
            }
        }
        // Drawing for all peers, where the trace allows it, keeps a peer's sessions independent of its group's size.
        int[] followers = (pool.size() < peers ? members.stream() : IntStream.range(0, peers)).toArray();
        if (pool.size() < followers.length) {
            throw new RefusalException(trace.file() + ": " + pool.size()
                    + " nodes are up at some time of the run; that is too few for " + followers.length
                    + " peers; to replay it on only some peers, give its nodes the network's names");
        }
        List<ChurnEvent> events = new ArrayList<>();
        SplitMix64 draw = seeds.random("churn-nodes");
        for (int turn = 0; turn < followers.length; turn++) {
            int peer = followers[turn];
            int chosen = turn + draw.nextInt(pool.size() - turn);
            SessionTrace.Node node = pool.get(chosen);
            pool.set(chosen, pool.get(turn));
            addEvents(peer, node, untilMicros, seeds.random("churn", peer), events);
        }
        return events;
    }

    @Override
    public List<FileSummary> data() {
        return List.of(trace.summary());
    }

    /**
     * Adds the joins and departures of one peer. They follow the sessions of the measured node assigned to that peer,
     * repeated until the simulation ends.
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

    /** Returns the start, in the trace's own time, of the first session of this node that the simulation replays. */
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
        return beginMicros + Math.min(SessionTrace.FOREVER, Math.round((traceMicros - fromMicros) / compression));
    }
}
