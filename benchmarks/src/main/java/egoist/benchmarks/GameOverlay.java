package egoist.benchmarks;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import egoist.sim.game.GameConfig;
import egoist.sim.game.GameResult;
import egoist.sim.game.WiringGame;
import egoist.sim.measure.CostTable;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.model.BandwidthModels;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.network.model.LoadModels;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds an overlay as the input for benchmarks of a peer's choice of links. Each peer has four directed links, and the
 * delays come from the simulator's geographic model. The links are either random, or were chosen by the peers in turn,
 * as in the simulator's mode {@code game}.
 */
final class GameOverlay {
    private static final int DIRECTED_LINKS = 4;
    private static final int MOST_LINKS = 7;
    private static final int BOUNDED_EPOCHS = 20;
    private static final int SETTLING_EPOCHS = 2;

    private final String links;
    private final WiringPolicy policy;
    private final CostTable network;
    private final GameResult result;

    /** A policy that returns given links. It takes their direction and the limit on links from another policy. */
    private record Given(WiringPolicy like, Function<WiringProblem, Wiring> wirings, Reads inputs)
            implements WiringPolicy {
        @Override
        public Wiring choose(WiringProblem problem) {
            return wirings.apply(problem);
        }

        @Override
        public Reads reads(int degree) {
            return inputs;
        }

        @Override
        public Connectivity connectivity() {
            return Connectivity.SELFISH;
        }

        @Override
        public LinkUse linkUse() {
            return like.linkUse();
        }

        @Override
        public int mostLinks(int degree) {
            return like.mostLinks(degree);
        }
    }

    /**
     * Builds the overlay. All but random overlays are cached like {@link SettledOverlays}.
     *
     * @param links {@code one-way}, {@code both-ways}, or {@code limited} for both ways with at most seven links
     * @param start {@code random} or {@code sampled}, as in {@code game.start}; {@code settled} for two further
     *     epochs of exact best response; {@code bounded} for the result of bounded best response, both ways only
     */
    GameOverlay(int peers, String links, String start) {
        this.links = links;
        this.policy = policy("best-response");
        this.network = geographic(peers, 1);
        Wiring[] sampled = start.equals("random") ? null : cached(start);
        this.result = play(
                new Given(policy, problem -> sampled == null ? problem.current() : sampled[problem.self()], Reads.of()),
                1);
    }

    /** Returns the delays of the simulator's default network. */
    static CostTable geographic(int peers, long seed) {
        NetworkModels network = new NetworkModels(
                LatencyModels.registry().get("geographic").create(Map.of()),
                JitterModels.registry().get("none").create(Map.of()),
                LoadModels.registry().get("synthetic").create(Map.of()),
                BandwidthModels.registry().get("synthetic").create(Map.of()),
                0);
        return new CostTable(network.network(peers, new SeedStreams(seed)).delays(), PathAlgebra.ADDITIVE);
    }

    private WiringPolicy policy(String name) {
        Map<String, ?> values = links.equals("limited")
                ? Map.of("links", "both-ways", "most-links", MOST_LINKS)
                : Map.of("links", links);
        return WiringPolicies.registry().get(name).create(values);
    }

    private GameResult play(WiringPolicy rule, int epochs) {
        GameConfig config = GameConfig.from(
                new Parameters(GameConfig.parameters(), Map.of("epochs", epochs, "exact-up-to", 1, "sources", 4)));
        return Objects.requireNonNull(
                new WiringGame(config, rule, network, DIRECTED_LINKS, null, 0, new SeedStreams(1)).play(() -> false));
    }

    private Wiring[] played(String start) {
        if (start.equals("sampled")) {
            return play(policy("sampled-best-response"), 2).wirings();
        }
        if (start.equals("bounded") && !links.equals("one-way")) {
            Map<String, ?> limit = Map.of("most-links", links.equals("limited") ? MOST_LINKS : 0);
            return play(WiringPolicies.registry().get("bounded-best-response").create(limit), BOUNDED_EPOCHS)
                    .wirings();
        }
        if (!start.equals("settled")) {
            throw new IllegalArgumentException("no start '" + start + "' for " + links + " links");
        }
        Wiring[] sampled = cached("sampled");
        // Each peer takes its sampled links in the first epoch, and its best response in the later ones.
        int[] turns = new int[sampled.length];
        Function<WiringProblem, Wiring> rule =
                problem -> turns[problem.self()]++ == 0 ? sampled[problem.self()] : policy.choose(problem);
        return play(new Given(policy, rule, Reads.UNDECLARED), 1 + SETTLING_EPOCHS)
                .wirings();
    }

    private Wiring[] cached(String start) {
        Path file =
                SettledOverlays.folder().resolve("geographic-" + network.peers() + "-" + links + "-" + start + ".txt");
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(SettledOverlays.folder());
                Files.write(
                        file,
                        Arrays.stream(played(start)).map(GameOverlay::line).toList());
            }
            return Files.readAllLines(file).stream().map(GameOverlay::wiring).toArray(Wiring[]::new);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }

    static String line(Wiring wiring) {
        return Arrays.stream(wiring.toArray()).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    }

    static Wiring wiring(String line) {
        return Wiring.of(
                Arrays.stream(line.split(" ")).mapToInt(Integer::parseInt).toArray());
    }

    /** Returns exact best response for this overlay's kind of links. */
    WiringPolicy policy() {
        return policy;
    }

    /** Returns the problems of up to {@code count} random peers. */
    WiringProblem[] problems(int count) {
        int peers = network.peers();
        int[] members = IntStream.range(0, peers).toArray();
        Overlay overlay = result.overlay();
        return new SplitMix64(1)
                .ints(0, peers)
                .distinct()
                .limit(Math.min(count, peers))
                .mapToObj(peer -> new WiringProblem(
                        new Chooser(peer, policy.degree(DIRECTED_LINKS, peers), PathAlgebra.ADDITIVE),
                        Surroundings.of(overlay, network.row(peer, 0, new int[peers]), members),
                        result.wirings()[peer],
                        peer,
                        Memory.NONE))
                .toArray(WiringProblem[]::new);
    }
}
