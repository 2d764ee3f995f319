package egoist.sim.experiment.estimate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.Effort;
import egoist.sim.cli.Run;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.game.GamePlan;
import egoist.sim.group.Attacker;
import egoist.sim.group.Group;
import egoist.sim.group.Membership;
import egoist.sim.network.NetworkInstance;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.PolicyNotes;
import egoist.sim.result.Note;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios that combine features at random keep the promises that each feature makes alone. */
@Tag("slow")
class CombinationsTest {
    /** The policies that need a file, or that are too slow for these sizes. */
    private static final Set<String> UNSUITED =
            Set.of("wirings", "best-changes", "optimal", "max-min-broadcast", "max-sum-broadcast");

    /** The greatest number of members among which a peer has decided. */
    private final AtomicInteger mostMembers = new AtomicInteger();

    @TempDir
    private Path folder;

    private record Observed(WiringPolicy policy, AtomicInteger mostMembers) implements PolicyDecorator {
        @Override
        public WiringPolicy around(WiringPolicy other) {
            return new Observed(other, mostMembers);
        }

        @Override
        public Decision decide(WiringProblem problem) {
            return new Decision(choose(problem));
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            mostMembers.accumulateAndGet(problem.members().length, Math::max);
            return policy.choose(problem);
        }
    }

    private record Outcome(SimulationResult result, NetworkInstance network, Membership groups, List<String> notes) {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("egoist.combinations", Effort.cases(16, 2_000)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsItsPromises(long seed) throws IOException {
        checkPromises(new DrawnScenario(seed, folder));
    }

    static Stream<String> policies() {
        return ScenarioRegistries.standard().policies().names().stream().filter(name -> !UNSUITED.contains(name));
    }

    /** The seeds derive from the name, so a new policy changes no other's scenarios. */
    @ParameterizedTest
    @MethodSource("policies")
    void everyPolicyKeepsThem(String policy) throws IOException {
        int missing = Effort.cases(1, 3);
        for (long draw = 0; missing > 0; draw++) {
            assertTrue(draw < 100, "nearly all scenarios with " + policy + " are refused");
            DrawnScenario drawn = new DrawnScenario((policy.hashCode() >>> 2) + draw, folder, policy);
            if (read(drawn.text()).value() != null) {
                mostMembers.set(0);
                checkPromises(drawn);
                missing--;
            }
        }
    }

    private Checked<Sweep> read(String text) {
        return observingReader().readSweep(folder.resolve("s.yaml"), text, List.of(), folder);
    }

    private void checkPromises(DrawnScenario drawn) {
        String text = drawn.text();
        Checked<Sweep> read = read(text);
        if (read.value() == null) {
            read.problems()
                    .forEach(problem -> assertTrue(
                            problem.text().matches("(?s).*(links have no room|coordinates predict only delays).*"),
                            problem.text() + text));
            return;
        }
        Grid grid = Grid.of(read.value());
        Simulation simulation = grid.simulations().get(0);
        Scenario scenario = grid.scenario(simulation);
        Outcome run = outcome(grid, simulation);
        checkLinks(scenario, simulation, run, text);
        assertEquals(
                Set.copyOf(drawn.listed),
                run.groups.peers("listed").stream()
                        .mapToObj(peer -> run.network.place(peer).name())
                        .collect(Collectors.toSet()),
                text);
        List<String> measures = run.result.measures().stream()
                .map(each -> each.name() + ":" + each.at())
                .toList();
        assertEquals(measures.size(), Set.copyOf(measures).size(), text);
        if (simulation.peers() > GamePlan.FEW_PEERS) {
            boolean linear = mostMembers.get() < simulation.peers();
            // The sampled start is quadratic, and its policy is not observed.
            boolean sampled = text.contains("start: sampled") && !isLinear(grid, simulation);
            assertTrue(sampled || linear == isLinear(grid, simulation), "linear: " + linear + "\n" + text);
        }
    }

    /** The scenario of seed 18 has a filter of candidates, which must not remove a file's links. */
    static LongStream fewerSeeds() {
        return LongStream.concat(LongStream.of(18), seeds().filter(seed -> seed % 20 == 0));
    }

    @ParameterizedTest
    @MethodSource("fewerSeeds")
    void writtenLinksGiveTheSameCostsWhenTheyAreRead(long seed) throws IOException {
        DrawnScenario drawn = new DrawnScenario(seed, folder);
        if (drawn.simulated || !run("first", drawn.text()).isEmpty()) {
            return;
        }
        assertEquals("", run("second", drawn.withLinksOf("first/wirings.csv")), drawn.text());
        for (ResultColumn column : List.of(ResultColumn.COST, ResultColumn.PATH_COST, ResultColumn.DIRECTED_LINKS)) {
            assertEquals(figure("first", column), figure("second", column), column.name() + "\n" + drawn.text());
        }
    }

    /** Runs a scenario with the command line, and returns its messages if it fails. */
    private String run(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".yaml"), text);
        StringWriter messages = new StringWriter();
        int code = Run.parserFor("run")
                .setOut(new PrintWriter(messages))
                .setErr(new PrintWriter(messages))
                .execute("run", file.toString(), "--out", folder.resolve(name).toString(), "-j", "1");
        return code == 0 ? "" : messages.toString();
    }

    private double figure(String run, ResultColumn column) {
        return ResultFolder.open(folder.resolve(run)).summary().get(0).value(column);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{count: 1, k: 10}",
                "{share: 20%, accepts-links: false}",
                "{share: 50%, policy: {policy: bounded-best-response, landmarks: 8}}",
                "{share: 50%, policy: close-random, access: 20ms}",
                "{share: 50%, policy: k-random, k: 3}"
            })
    void boundedBestResponseStaysLinearWithAGroup(String group) {
        String text =
                "peers: 210\nk: 8\nseeds: 1\ngame: {epochs: 3, exact-up-to: 2, sources: 8}\npolicies: [bounded-best-response]\ngroups: {g: "
                        + group + "}";
        Grid grid = Grid.of(Objects.requireNonNull(observingReader()
                .readSweep(folder.resolve("s.yaml"), text, List.of(), folder)
                .value()));
        Simulation simulation = grid.simulations().get(0);
        Outcome run = outcome(grid, simulation);
        assertTrue(mostMembers.get() < 30 && isLinear(grid, simulation), "" + mostMembers);
        checkLinks(grid.scenario(simulation), simulation, run, text);
        assertTrue(run.result.samples().get(2).costs().pathMean()
                < run.result.samples().get(0).costs().pathMean());
    }

    private static Outcome outcome(Grid grid, Simulation simulation) {
        Experiment experiment = new Experiment(grid, List.of(simulation));
        return Objects.requireNonNull(experiment.run(
                simulation,
                () -> false,
                (result, network) -> new Outcome(
                        result, network, experiment.groups(simulation), Note.texts(experiment.typedNotes(result)))));
    }

    private static void checkLinks(Scenario scenario, Simulation simulation, Outcome run, String text) {
        Wiring[] wirings = run.result.wirings();
        // Peers that are all alike run as they do without groups, and the run must then say if a limit is exceeded.
        boolean alike =
                run.result.measures().stream().anyMatch(each -> each.name().equals("paper-bits-per-s"));
        boolean warned = alike
                && (!run.notes.isEmpty()
                        || PolicyNotes.of(List.of(scenario)).toString().contains("exceed"));
        for (int peer = 0; peer < wirings.length; peer++) {
            int self = peer;
            Group group = run.groups.groups().get(run.groups.of(peer));
            WiringPolicy policy = group.policy() == null
                    ? scenario.policies().get(0).made()
                    : group.policy().made();
            int budget = policy.degree(group.degree(simulation.degree()), wirings.length, peer);
            long inLinks = IntStream.range(0, wirings.length)
                    .filter(other -> wirings[other].contains(self))
                    .count();
            long links = wirings[peer].size()
                    + IntStream.range(0, wirings.length)
                            .filter(other -> wirings[other].contains(self) && !wirings[self].contains(other))
                            .count();
            String where = "peer " + peer + " of " + group.name() + " opens " + wirings[peer].size() + " of its "
                    + links + " links\n" + text;
            assertTrue(wirings[peer].size() <= budget, where);
            assertTrue(
                    warned || policy.mostLinks(budget) == TwoWayLinks.ANY_LINKS || links <= policy.mostLinks(budget),
                    where);
            assertFalse(!group.acceptsLinks() && inLinks > 0, where);
            boolean counted =
                    run.result.measures().stream().anyMatch(each -> each.name().equals("links-without-room"));
            assertTrue(wirings[peer].size() > 0 || counted || scenario.simulated() || Attacker.is(policy), where);
        }
    }

    /** Returns a reader whose policies report their decisions. That also tests every policy inside a wrapper. */
    private ScenarioReader observingReader() {
        ScenarioRegistries all = ScenarioRegistries.standard();
        Registry<WiringPolicy> policies = new Registry<>("policy");
        all.policies()
                .entries()
                .forEach(entry -> policies.add(
                        entry.name(),
                        entry.description(),
                        entry.parameters(),
                        values -> new Observed(entry.factory().apply(values), mostMembers)));
        return new ScenarioReader(new ScenarioRegistries(
                policies,
                all.metrics(),
                all.preferences(),
                all.latencies(),
                all.jitters(),
                all.loads(),
                all.bandwidths(),
                all.churns(),
                all.faults(),
                all.applications()));
    }

    /** Returns whether the predicted time of all decisions is linear in the number of peers. */
    private static boolean isLinear(Grid grid, Simulation simulation) {
        LargeGameModel model = new LargeGameModel(grid, simulation);
        return Stream.concat(model.parts.stream(), model.before.stream())
                .allMatch(part -> part.constant() && !part.joins());
    }
}
