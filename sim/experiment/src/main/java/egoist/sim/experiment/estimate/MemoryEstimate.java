package egoist.sim.experiment.estimate;

import egoist.protocol.metric.Metric;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.sim.data.FileSummary;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.group.Group;
import egoist.sim.group.GroupShare;
import egoist.sim.measure.CostTable;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.TrueCosts;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.ChangePolicies;
import egoist.sim.scenario.Scenario;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * An estimate of the peak heap memory that a set of simulations will need, made before they start. It is accurate to
 * within a factor of two, and includes the data files that the scenario has read.
 *
 * <p>Mode {@code protocol} simulates every message, and its memory use peaks while the peers join. Its estimate comes
 * from a formula that was fitted to measurements of that peak.
 *
 * <p>In mode {@code game} ({@link egoist.sim.game.WiringGame}), peers only choose their links in turn. Its estimate is
 * the sum of the sizes of the main data structures: the tables of link costs, the links, and the results of every
 * round.
 *
 * @param bytes the estimated peak
 * @param biggest a description of the largest part
 */
public record MemoryEstimate(long bytes, String biggest) {
    private static final double BYTES_PER_PAIR = 8;
    private static final double BYTES_PER_PEER = 5_000;
    private static final double BYTES_PER_LINK = 400;

    /**
     * The number of links per peer up to which the memory per link was measured. Further links need less memory,
     * judging by one full mesh of 150 peers.
     */
    private static final int SPARSE_LINKS = 20;

    private static final double BYTES_PER_FURTHER_LINK = 100;
    private static final long TABLE_BYTES_PER_PAIR = 4;
    /**
     * The fixed memory of a game in bytes, which covers the search for better links and the links themselves in the
     * smallest game.
     */
    private static final double GAME_BYTES = 1 << 20;

    /**
     * The memory that the search for better links needs per peer, in bytes. The best-response policy needs up to twice
     * as much, and the simplest policies need none.
     */
    private static final double SEARCH_BYTES_PER_PEER = 1_000;

    private static final double BYTES_PER_WIRING = 200;
    /**
     * The memory per link: a target and a cost in the overlay, and an id and a flag in the current and the previous
     * wiring.
     */
    private static final double BYTES_PER_GAME_LINK = 18;

    private static final double BYTES_PER_SAMPLE = 8;
    /** The size above which full views need gigabytes. */
    private static final int MANY_PEERS = 10_000;

    private static final double MIB = 1 << 20;

    private record Size(Point point, int peers) {}

    /**
     * Estimates the memory for running the given simulations.
     *
     * @param atOnce how many simulations run concurrently, at least 1
     */
    public static MemoryEstimate of(Grid grid, List<Simulation> runs, int atOnce) {
        MemoryEstimate simulations = simulations(grid, runs, atOnce);
        MemoryEstimate games = games(grid, runs, atOnce);
        MemoryEstimate most = games.bytes > simulations.bytes ? games : simulations;
        long files = grid.scenarios().values().stream()
                .flatMap(scenario -> scenario.data().stream())
                .distinct()
                .mapToLong(FileSummary::bytes)
                .sum();
        return most.bytes == 0
                ? most
                : new MemoryEstimate(
                        most.bytes + files,
                        (files < MIB ? "" : "data files of " + mebibytes(files) + ", ") + most.biggest);
    }

    /**
     * Returns the live heap of one simulation, in bytes. For a full mesh, {@code links} is about the number of peers.
     */
    static long simulationBytes(int peers, int links) {
        int sparse = Math.min(links, SPARSE_LINKS);
        double linkBytes = BYTES_PER_LINK * sparse + BYTES_PER_FURTHER_LINK * (links - sparse);
        return (long) (BYTES_PER_PAIR * peers * peers + peers * (BYTES_PER_PEER + linkBytes));
    }

    /**
     * Returns the heap of one game without its network: the links, the rewirings, and every peer's cost in each epoch.
     */
    static long gameBytes(int peers, int links, int epochs) {
        double wirings = peers * (SEARCH_BYTES_PER_PEER + BYTES_PER_WIRING + BYTES_PER_GAME_LINK * (double) links);
        double samples = (double) epochs * peers * BYTES_PER_SAMPLE;
        boolean complete = links >= peers - 1;
        return (long) (GAME_BYTES + wirings + samples + (complete ? (double) TABLE_BYTES_PER_PAIR * peers * peers : 0));
    }

    /** Returns the heap for the blocks that the peers of a game score, and for the arrivals that they remember. */
    private static long scoringBytes(Scenario scenario, Simulation simulation) {
        Scenario.Chosen<WiringPolicy> choice = scenario.policies().get(simulation.policy());
        Group.Policy usual = new Group.Policy(choice.selection(), choice.made());
        int blocks = 0;
        double remembered = 0;
        for (GroupShare group : GroupShare.of(scenario.groups(), usual, simulation.peers(), simulation.degree())) {
            WiringPolicy policy = group.policy().made();
            blocks = Math.max(blocks, PolicyInputs.blocks(policy, DeclaredPolicy.ANY_DEGREE));
            int perLink = PolicyHints.of(policy).bytesPerLink(scenario.game().epochs());
            remembered += group.share() * policy.degree(group.degree(), simulation.peers()) * perLink;
        }
        return (long) (simulation.peers() * ((double) Integer.BYTES * blocks + remembered));
    }

    /** Formats a number of bytes in whole MiB, rounded up. */
    public static String mebibytes(long bytes) {
        return (long) Math.ceil(bytes / MIB) + " MiB";
    }

    /**
     * Returns the recommended heap in MiB: the estimate plus a third, since a full heap spends its time collecting
     * garbage.
     */
    public long heapMebibytes() {
        return (long) Math.ceil(bytes * 4.0 / 3 / MIB);
    }

    private static MemoryEstimate simulations(Grid grid, List<Simulation> simulations, int atOnce) {
        List<Simulation> simulated = new ArrayList<>();
        for (Simulation simulation : simulations) {
            if (grid.scenario(simulation).simulated()) {
                simulated.add(simulation);
            }
        }
        simulated.sort(Comparator.comparingLong((Simulation simulation) -> bytes(grid, simulation))
                .reversed());
        List<Simulation> largest = simulated.subList(0, Math.min(atOnce, simulated.size()));
        if (largest.isEmpty()) {
            return new MemoryEstimate(0, "");
        }
        long sum = largest.stream()
                .mapToLong(simulation -> bytes(grid, simulation))
                .sum();
        Simulation first = largest.get(0);
        return new MemoryEstimate(
                sum,
                (largest.size() == 1 ? "one simulation at a time" : largest.size() + " simulations at once")
                        + ", the largest " + first.label() + " k=" + first.degree() + " n="
                        + first.peers() + " of " + mebibytes(bytes(grid, first))
                        + (outgrowsFullViews(grid, first) ? ", which 'protocol.view: partial' would reduce" : ""));
    }

    private static boolean outgrowsFullViews(Grid grid, Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        return !scenario.partialViews() && !scenario.floods() && simulation.peers() > MANY_PEERS;
    }

    private static long bytes(Grid grid, Simulation simulation) {
        long peers = grid.scenario(simulation).partialViews()
                ? new PartialViewModel(grid, simulation).bytes()
                : simulationBytes(simulation.peers(), grid.links(simulation));
        long plan = ChangePolicies.planner(grid.scenario(simulation).policies().get(simulation.policy()))
                .map(planner -> planner.bytes(simulation.peers()))
                .orElse(0L);
        return peers + plan + MessageModel.bytes(grid, simulation);
    }

    /**
     * Estimates the memory of the games. Each network is kept until the last simulation that uses it has run. Those
     * simulations run one after another, so there are no more networks than running games.
     */
    private static MemoryEstimate games(Grid grid, List<Simulation> simulations, int atOnce) {
        Map<Size, Set<String>> tables = new HashMap<>();
        Map<Size, Long> largest = new HashMap<>();
        Map<Point, Set<String>> unchanging = new HashMap<>();
        int games = 0;
        for (Simulation simulation : simulations) {
            Scenario scenario = grid.scenario(simulation);
            if (scenario.simulated()) {
                continue;
            }
            Size size = new Size(simulation.point(), simulation.peers());
            tables.computeIfAbsent(size, s -> new HashSet<>());
            largest.merge(
                    size,
                    MessageModel.bytes(grid, simulation)
                            + scoringBytes(scenario, simulation)
                            + (scenario.largeGame(simulation.peers())
                                    ? new LargeGameModel(grid, simulation).bytes()
                                    : gameBytes(
                                            simulation.peers(),
                                            grid.links(simulation),
                                            scenario.game().epochs())),
                    Math::max);
            games++;
            boolean remembered = simulation.peers() <= CostTable.REMEMBERED_PEERS;
            if (remembered
                    && unchanging
                            .computeIfAbsent(simulation.point(), point -> unchanging(scenario))
                            .contains(simulation.metric())) {
                tables.get(size).add(simulation.metric() + " " + simulation.seed());
            }
        }
        int together = Math.min(atOnce, games);
        MemoryEstimate most = new MemoryEstimate(0, "");
        for (Map.Entry<Size, Set<String>> size : tables.entrySet()) {
            long peers = size.getKey().peers();
            long each = TABLE_BYTES_PER_PAIR * peers * peers;
            long playing = largest.getOrDefault(size.getKey(), 0L);
            int metrics = Objects.requireNonNull(
                            grid.scenarios().get(size.getKey().point()))
                    .metrics()
                    .size();
            int kept = Math.min(size.getValue().size(), together * metrics);
            long bytes = each * kept + playing * together;
            if (bytes > most.bytes) {
                String biggest = (kept == 0
                                ? ""
                                : (kept == 1 ? "one cost table of " : kept + " cost tables, each of ") + mebibytes(each)
                                        + ", and ")
                        + (together == 1 ? "one simulation of " : together + " simulations at once, each of up to ")
                        + mebibytes(playing) + " for n=" + peers;
                most = new MemoryEstimate(bytes, biggest);
            }
        }
        return most;
    }

    /**
     * Returns the metrics whose link costs do not change over time, because tables of such costs are cached. A
     * generated network of only two peers is enough to identify these metrics.
     */
    static Set<String> unchanging(Scenario scenario) {
        NetworkInstance network = scenario.network().network(2, new SeedStreams(scenario.seed()).replication(0));
        Set<String> names = new HashSet<>();
        for (Scenario.Chosen<Metric> metric : scenario.metrics()) {
            if (!TrueCosts.of(metric.made(), network).changes()) {
                names.add(metric.name());
            }
        }
        return names;
    }
}
