package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.Effort;
import egoist.sim.engine.Simulator;
import egoist.sim.game.EpochSample;
import egoist.sim.measure.Measured;
import egoist.sim.measure.RoutedPaths;
import egoist.sim.measure.SampledCosts;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.RunSamples;
import egoist.sim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A missing path counts for as long as it is missing, whenever the samples fall. */
class TimeMeansTest {
    /** Neither end of the measured time is a multiple of a sample. */
    private static final String CHURN = """
            mode: protocol
            peers: 20
            k: 4
            seeds: 1
            policies: [k-closest]
            warmup: 130s
            duration: 730s
            churn: {model: exponential, session: 5m, absence: 30s, crashes: 0.5}
            """;

    /** The means that are counted or checked, and so are equal whatever the samples. */
    private static final List<String> EXACT = List.of(
            "unreachable-share",
            "rewired",
            "links",
            "undelivered-share",
            "worst-unreachable-share",
            "recovery-s",
            "refused-requests",
            "unreachable-to-share",
            "liars-cost-to-honest",
            "others-cost-to-honest");

    /** The means that include the sampled lengths of paths or numbers of peers. */
    private static final List<String> SAMPLED = List.of(
            "cost", "path-cost", "penalty-share", "efficiency", "routed-efficiency-per-ms", "bits", "directed-links");

    private static final double TOLERANCE = 0.1;

    @TempDir
    Path folder;

    static Stream<String> variants() {
        return Stream.of(
                "policies=best-response",
                "policies=best-response-both-ways; protocol.defaults=node",
                "protocol.view=partial",
                "protocol.view=partial; policies=bounded-best-response; game.exact-up-to=2",
                "protocol.view=partial; policies=close-random; network.loss=0.05",
                "policies=quorum-mesh",
                "misbehaviour={share: 0.2, relay: false}",
                "preferences=zipf; groups.few={count: 5, policy: close-random}",
                "metric=load; faults={fault: crash, peers: 0-5, from: 200s, until: 290s}");
    }

    @ParameterizedTest
    @MethodSource("variants")
    @ValueSource(strings = "metric=load; faults={fault: pause, peers: 0-5, from: 200s, until: 290s}")
    @Tag("slow")
    void noMeanDependsOnTheSamples(String variant) {
        for (int seed = 1; seed <= Effort.cases(1, 5); seed++) {
            SimulationResult rare = run(CHURN, variant + "; sample=60s; seed=" + seed);
            SimulationResult often = run(CHURN, variant + "; sample=7s; seed=" + seed);
            assertEquals(often.traceHash(), rare.traceHash());
            assertEquals(often.groups(), rare.groups());
            assertEquals(messages(often), messages(rare));
            assertTrue(rare.value(ResultColumn.UNREACHABLE_SHARE) > 0);
            assertEquals(variant.contains("partial"), values(rare, "undelivered-share").length == 0);
            EXACT.forEach(name -> assertArrayEquals(values(often, name), values(rare, name), name));
            for (String name : SAMPLED) {
                double[] expected = values(often, name);
                assertArrayEquals(
                        expected,
                        values(rare, name),
                        TOLERANCE * Arrays.stream(expected).sum(),
                        name);
            }
        }
    }

    /** One of six peers is behind a partition for the whole of its session. A sample meets only the second session. */
    @ParameterizedTest
    @CsvSource({"full, 125, 150", "full, 175, 185", "partial, 125, 150", "partial, 175, 185"})
    void anOutageCountsByItsLength(String view, int fromSeconds, int untilSeconds) throws IOException {
        Files.writeString(
                folder.resolve("sessions.csv"),
                "node,up_s,down_s\n0,0,999\n5," + fromSeconds + "," + untilSeconds + "\n");
        SimulationResult run = run("""
                mode: protocol
                peers: 6
                k: 4
                seeds: 1
                policies: [k-closest]
                penalty: 1000
                warmup: 120s
                duration: 320s
                groups: {stable: {names: 0-4}}
                faults: {fault: partition, peers: "5"}
                churn: {model: trace, file: sessions.csv, assign: by-name, crashes: 1}
                """, "protocol.view=" + view);
        double part = (untilSeconds - fromSeconds) / 200.0;
        assertMissing(10.0 / 30 * part, run.figures());
        // Meanwhile the stable peers miss one target of five, and are five sixths of all sources.
        assertMissing(part / 6 / (1 - part / 6), run.groups().get(0).figures());
        assertEquals(1, run.groups().get(1).figures().get(ResultColumn.UNREACHABLE_SHARE));
    }

    /** The partition is too short for the peers to notice. The variants cover the components and the searches. */
    @ParameterizedTest
    @ValueSource(strings = {"protocol.view=full", "protocol.view=partial", "policies=direct", "speed-up=10"})
    void aPartitionCountsFromItsStart(String variant) {
        SimulationResult run = run(
                CHURN,
                "churn=none; peers=6; k=5; penalty=1000; faults={fault: partition, peers: 0-2, from: 205s, until: 208s}; "
                        + variant);
        assertMissing(18.0 / 30 * 3 / 600, run.figures());
    }

    /** Five of ten peers are frozen for half of the time, when only the 20 pairs of the others have a path. */
    @ParameterizedTest
    @ValueSource(strings = {"1s", "60s"})
    void aPauseCountsAlikeWhoeverNoticesIt(String keepAlive) {
        SimulationResult run = run(
                CHURN,
                "churn=none; peers=10; k=9; penalty=1000; faults={fault: pause, peers: 0-4, from: 430s}; protocol.keep-alive="
                        + keepAlive);
        assertMissing(70.0 / 90 / 2, run.figures());
    }

    private static void assertMissing(double share, Map<ResultColumn, Double> figures) {
        assertEquals(share, figures.get(ResultColumn.UNREACHABLE_SHARE), 1e-12);
        assertEquals(
                1000 * share + figures.get(ResultColumn.PATH_COST) * (1 - share), figures.get(ResultColumn.COST), 1e-9);
    }

    @Test
    void rewiringsAreThoseOfOneSampleInEachEpoch() {
        SimulationResult run = run(CHURN, "warmup=2m; duration=10m");
        List<EpochSample> epochs = run.samples().subList(2, 10);
        assertEquals(RunSamples.mean(epochs, EpochSample::rewiredPeers), run.value(ResultColumn.REWIRED));
        assertEquals(RunSamples.mean(epochs, EpochSample::linksChanged), run.value(ResultColumn.LINKS));
    }

    @Test
    void aRunWithoutEpochsHasNoRewiringsPerEpoch() {
        assertEquals(
                0, run(CHURN, "protocol.epoch=0s; protocol.repair=immediate").value(ResultColumn.REWIRED));
    }

    /** Samples find the missing paths by shortest paths in the whole overlay, and share no code with the checks. */
    @ParameterizedTest
    @MethodSource("variants")
    @Tag("slow")
    @Tag("long")
    void theMeansAreThoseOfTenSamplesEachSecond(String variant) {
        SimulationResult run = run(CHURN, variant);
        List<EpochSample> dense =
                run(CHURN, variant + "; sample=100ms").samples().subList(1300, 7300);
        double share = RunSamples.mean(dense, sample -> sample.costs().unreachableShare());
        double cost = RunSamples.mean(dense, sample -> sample.costs().mean()) / 1000;
        // One check of a single newcomer is worth 2 / 20 / 600 of the share.
        assertEquals(share, run.value(ResultColumn.UNREACHABLE_SHARE), TOLERANCE * share + 3 * 2.0 / 20 / 600);
        assertEquals(cost, run.value(ResultColumn.COST), TOLERANCE * cost);
    }

    @ParameterizedTest
    @MethodSource("variants")
    void theCheckedLinksAreThoseOfTheOverlay(String variant) {
        try (Simulator simulator = OneSimulation.of(folder, CHURN, variant.replaceAll("groups.*", "k=2"))
                .simulator()) {
            Set<List<Integer>> checked = Set.of();
            for (long now = 0; now < 300_000_000; now += 70_000) {
                simulator.run(now);
                Overlay changed = simulator.linksIfChanged();
                checked = changed == null ? checked : links(changed, simulator);
                assertEquals(links(simulator.overlay(), simulator), checked, "at " + now);
            }
        }
    }

    /** A check skips its searches if it finds a peer's view current. */
    @ParameterizedTest
    @ValueSource(strings = {"metric=delay", "metric=bandwidth", "faults={fault: cut, peers: 0-3, to: 4-9, from: 200s}"})
    void aViewThatIsNotSearchedRoutesToAllReachablePeers(String variant) {
        OneSimulation study = OneSimulation.of(folder, CHURN, "churn.session=30m; " + variant);
        Scenario scenario = study.grid().scenario(study.simulation());
        NetworkCache.Shared network =
                new NetworkCache(study.grid(), study.grid().simulations()).of(study.simulation());
        PathChecker checker = new PathChecker(scenario, study.simulation(), network, null, 1);
        PathAlgebra algebra = scenario.metrics().get(0).made().algebra();
        int skipped = 0;
        try (Simulator simulator = study.simulator()) {
            for (int second = 130; second < 730; second++) {
                simulator.run(second * 1_000_000L);
                int[] present = checker.read(simulator, true);
                int source = present[second % present.length];
                if (checker.findsEveryPath(simulator.view(source), simulator)) {
                    skipped++;
                    long[] routed = new long[20];
                    long[] best = new long[20];
                    Overlay truth = checker.overlay(simulator);
                    new RoutedPaths().from(simulator.view(source), truth, algebra, source, new BitSet(), routed);
                    SampledCosts.shortest(truth, algebra, WiringPolicy.ANY_RELAYS)
                            .from(source, best);
                    for (int peer : present) {
                        assertEquals(
                                best[peer] == algebra.unreachable(),
                                routed[peer] == algebra.unreachable(),
                                "at " + second);
                    }
                }
            }
        }
        assertTrue(skipped > 300 && skipped < 600, skipped + " of 600");
    }

    /** A check reuses its count of a peer's failed routes while the view's digest and the links stay the same. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "metric=delay",
                "protocol.refresh=20s",
                "policies=balanced-best-response",
                "policies=balanced-best-response; faults={fault: hidden, peers: 80%}",
                "network.jitter=heavy-tailed",
                "misbehaviour={share: 0.2, cost-factor: 0.1}",
                "misbehaviour={share: 0.2, cost-factor: 0.1}; protocol.audit=far-end",
                "misbehaviour={share: 0.2, cost-factor: 0.1}; protocol.two-way=false; protocol.path-probe=2s",
                "faults={fault: cut, peers: 0-3, to: 4-9, from: 200s}"
            })
    @Tag("slow")
    void aViewChangesOnlyWithItsDigestOrTheLinks(String variant) {
        int unchanged = 0;
        try (Simulator simulator =
                OneSimulation.of(folder, CHURN, "churn.session=30m; " + variant).simulator()) {
            Map<List<Long>, List<List<Integer>>> views = new HashMap<>();
            for (long now = 0; now < 400_000_000; now += 700_000) {
                simulator.run(now);
                if (simulator.linksIfChanged() != null) {
                    views.clear();
                }
                for (int peer : simulator.presentIds()) {
                    List<List<Integer>> view = linksWithCosts(simulator.view(peer));
                    long digest = simulator.viewDigest(peer).orElseThrow();
                    List<List<Integer>> before = views.put(List.of((long) peer, digest), view);
                    if (before != null) {
                        assertEquals(before, view, "peer " + peer + " at " + now);
                        unchanged++;
                    }
                }
            }
        }
        assertTrue(unchanged > 500, unchanged + " views were unchanged");
    }

    @Test
    void aQuietOverlayIsNotReadAgainAlthoughItsPeersRepeatTheirAnnouncements() {
        OneSimulation study = OneSimulation.of(folder, CHURN, "churn={model: none}; protocol.refresh=20s");
        NetworkCache.Shared network =
                new NetworkCache(study.grid(), study.grid().simulations()).of(study.simulation());
        PathChecker checker =
                new PathChecker(study.grid().scenario(study.simulation()), study.simulation(), network, null, 1);
        AtomicLong counts = new AtomicLong();
        try (Simulator simulator = study.simulator()) {
            for (int second = 500; second < 700; second++) {
                simulator.run(second * 1_000_000L);
                checker.read(simulator, true);
                assertEquals(1, checker.misrouted(simulator, 3, counts::incrementAndGet), "at " + second);
            }
        }
    }

    @Test
    void aCutThatNoPeerHasNoticedMakesACheckCountAgain() {
        OneSimulation study = OneSimulation.of(
                folder, CHURN, "churn={model: none}; faults={fault: cut, peers: 0-3, to: 4-9, from: 600s}");
        NetworkCache.Shared network =
                new NetworkCache(study.grid(), study.grid().simulations()).of(study.simulation());
        PathChecker checker =
                new PathChecker(study.grid().scenario(study.simulation()), study.simulation(), network, null, 1);
        AtomicLong counts = new AtomicLong();
        try (Simulator simulator = study.simulator()) {
            for (long now : new long[] {599_999_998, 599_999_999, 600_000_001}) {
                simulator.run(now);
                checker.read(simulator, true);
                assertEquals(now < 600_000_000 ? 1 : 2, checker.misrouted(simulator, 3, counts::incrementAndGet));
            }
        }
    }

    private static List<List<Integer>> linksWithCosts(Overlay overlay) {
        List<List<Integer>> links = new ArrayList<>();
        for (int from = 0; from < overlay.peers(); from++) {
            for (int link = overlay.first(from), end = link + overlay.degree(from); link < end; link++) {
                links.add(List.of(from, overlay.targets()[link], overlay.costs()[link]));
            }
        }
        return links;
    }

    private static Set<List<Integer>> links(Overlay overlay, Simulator simulator) {
        Set<List<Integer>> links = new HashSet<>();
        for (int from : simulator.presentIds()) {
            links.add(List.of(from));
            Arrays.stream(overlay.targets(), overlay.first(from), overlay.first(from) + overlay.degree(from))
                    .filter(simulator::present)
                    .forEach(to -> links.add(List.of(from, to)));
        }
        return links;
    }

    private static List<Long> messages(SimulationResult run) {
        return run.traffic().stream().map(KindTraffic::messages).toList();
    }

    /** Returns a figure, or the values of a measure, of which a run may have none. */
    private static double[] values(SimulationResult run, String name) {
        assertTrue(Outcomes.all().stream().anyMatch(each -> (each.name() + ":").startsWith(name + ":")), name);
        return Outcomes.figure(name)
                .map(column -> new double[] {run.value(column)})
                .orElse(run.measures().stream()
                        .filter(each -> each.name().equals(name))
                        .mapToDouble(Measured::value)
                        .toArray());
    }

    private SimulationResult run(String text, String overrides) {
        return OneSimulation.of(folder, text, overrides).run();
    }
}
