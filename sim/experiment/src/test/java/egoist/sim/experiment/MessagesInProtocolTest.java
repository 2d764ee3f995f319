package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.sim.checkpoint.CheckpointFile;
import egoist.sim.engine.Simulator;
import egoist.sim.measure.Measured;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The block {@code messages:} in mode protocol, and its combinations with other settings. */
@Tag("slow")
class MessagesInProtocolTest {
    private static final String BASE = """
        mode: protocol
        peers: 16
        k: 4
        seeds: 1
        policies: [{policy: best-response, links: both-ways}]
        duration: 150s
        warmup: 80s
        sample: 10s
        network: {latency: euclidean, load: constant}
        messages: {rate: 1, from: 70s}
        """;

    private static final String[] ROUGH = {
        "churn={model: exponential, session: 200s, absence: 20s}",
        "faults=[{fault: partition, peers: '0-4', from: 90s, until: 100s}, {fault: pause, peers: '7', from: 98s, until: 104s},"
                + " {fault: hidden, peers: '10-13'}, {fault: loss, probability: 0.1, from: 105s, until: 115s}]",
        "groups={slow: {count: 3, weight: 2, uplink-mbps: 5, policy: perigee-subset}, mute: {count: 1, misbehaviour: {relay: false}}}",
        "messages={rate: 2, from: 70s, kbytes: 40, subscribers: 60%, slow-start: true, downlink-mbps: 20, validation: 30ms}"
    };

    @TempDir
    private Path folder;

    private Checked<Sweep> read(String... overrides) {
        return new ScenarioReader().readSweep(folder.resolve("s.yaml"), BASE, List.of(overrides), folder);
    }

    private Grid grid(String... overrides) {
        Checked<Sweep> sweep = read(overrides);
        return Grid.of(Objects.requireNonNull(sweep.value(), sweep.problems().toString()));
    }

    private static SimulationResult run(Grid grid, int threads, SimulationWatch watch) {
        return Objects.requireNonNull(new Experiment(grid, grid.simulations(), threads, watch)
                .run(grid.simulations().get(0), () -> false));
    }

    private SimulationResult run(String... overrides) {
        return run(grid(overrides), 1, SimulationWatch.NONE);
    }

    private static String[] with(String[] overrides, String more) {
        return Stream.concat(Stream.of(overrides), Stream.of(more)).toArray(String[]::new);
    }

    private static double value(SimulationResult run, String name, String at) {
        return run.measures().stream()
                .filter(each -> each.name().equals(name.replaceFirst("(.*/)?", "$0messages-"))
                        && each.at().equals(at))
                .mapToDouble(Measured::value)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aTreeDeliversOneCopyAsFastAsAFloodAndLeavesTheControlTrafficAlone() {
        SimulationResult tree = run();
        SimulationResult flood = run("messages.forwarding=flood");
        assertEquals(1, value(tree, "delivered-share", ""));
        assertEquals(1, value(tree, "copies", ""), 0.05);
        assertTrue(value(flood, "copies", "") > 2);
        assertEquals(value(flood, "published", "all"), value(tree, "published", "all"));
        assertEquals(1, value(tree, "p90-ms", "median") / value(flood, "p90-ms", "median"), 0.05);
        SimulationResult without = run("messages.rate=0");
        assertEquals(without.traffic(), tree.traffic());
        assertEquals(without.figures(), tree.figures());
        assertFalse(without.measures().toString().contains("messages-"));
    }

    @Test
    void aTreeReachesOnlyTheSubscribersAndTheirRelays() {
        SimulationResult run = run("messages.subscribers=20%");
        assertEquals(1, value(run, "delivered-share", ""));
        assertEquals(0, value(run, "fetched-share", ""), 0.05);
        double copies = value(run, "copies", "");
        assertTrue(copies > 1 && copies <= 3, copies + " copies");
        assertTrue(
                read("messages.subscriber-group=nobody").problems().toString().contains("no group 'nobody'"));
    }

    /** The code of real nodes and the engine of the application propagation are written independently. */
    @ParameterizedTest
    @ValueSource(strings = {"flood", "announce", "tree"})
    void aValidatedMessageTakesAsLongAsInPropagation(String rule) {
        String keys = "validation: 40ms, uplink-mbps: 100000, forwarding: " + rule + "}";
        SimulationResult run = run(
                "policies=[random-regular]",
                "groups={one: {count: 1}}",
                "messages={rate: 0.2, from: 100s, spacing: even, source-group: one, " + keys,
                "applications={application: propagation, quantiles: 99%, " + keys);
        Measured alone = run.measures().stream()
                .filter(each ->
                        each.name().equals("propagation-p99-ms") && each.at().equals("group-one"))
                .findFirst()
                .orElseThrow();
        assertEquals(alone.value(), value(run, "p99-ms", "group-one"), 0.05);
    }

    @Test
    void twoPeersTakeTheDelayPlusTheTransmissionTime() {
        SimulationResult run = run(
                "peers=2",
                "k=1",
                "policies=[k-random]",
                "messages={rate: 0.2, spacing: even, kbytes: 1000, uplink-mbps: 8}");
        double delayMs = run.overlay().cost(0, 1) / 1000.0;
        double headersMs = 62 * 0.176;
        assertEquals(8, value(run, "published", "all"));
        assertEquals(delayMs + 1000 + headersMs, value(run, "p90-ms", ""), 0.01);
    }

    /** At 8 Mbit/s a kilobyte takes 1 ms, and each vote is published 300 ms after a block of 62 chunks. */
    @Test
    void aVoteWaitsForTheRestOfABlockOnItsUplink() {
        String[] two = {
            "peers=2",
            "k=1",
            "policies=[k-random]",
            "groups={one: {count: 1}}",
            "messages={rate: 0.2, spacing: even, uplink-mbps: 8, source-group: one,"
                    + " classes: {block: {kbytes: 1000}, vote: {from: 300ms, forwarding: flood}}}"
        };
        SimulationResult both = run(two);
        SimulationResult alone = run(with(two, "messages.classes.block.rate=0"));
        double delayMs = both.overlay().cost(0, 1) / 1000.0;
        double blockMs = 1000 + 62 * 0.176;
        assertEquals(delayMs + 1.168, value(alone, "vote/p90-ms", ""), 0.01);
        assertEquals(delayMs + blockMs, value(both, "block/p90-ms", ""), 0.01);
        assertEquals(blockMs - 300, value(both, "vote/p90-ms", "") - value(alone, "vote/p90-ms", ""), 0.3);
        assertFalse(alone.measures().toString().contains("block/"));
    }

    @Test
    void eachClassHasItsOwnRuleAndMessagesAndSurvivesACheckpoint() {
        String[] classes = {"peers=8", ROUGH[0], "messages.classes={block: {kbytes: 40}, vote: {forwarding: flood}}"};
        Grid grid = grid(classes);
        SimulationResult both = run(grid, 1, SimulationWatch.NONE);
        assertTrue(value(both, "vote/copies", "") > 2 * value(both, "block/copies", ""));
        assertEquals(
                value(both, "vote/published", "all"),
                value(run(with(classes, "messages.classes.block.rate=0")), "vote/published", "all"));
        assertResumes(grid, both);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mode=live                                   | classes of messages cannot run in mode live
        protocol.view=partial                       | messages.classes.block.forwarding.rule
        messages.classes.vote.deadline=70s          | no message would be measured
        messages.classes.vote.source-group=miners   | there is no group
        messages.classes.vote.quantiles=most        | messages.classes.vote
        messages.classes.vote.uplink-mbps=5         | uplink-mbps
        messages.classes={a/b: {rate: 1}}           | the name of a class
        sweep={messages.classes.blok.rate: [0, 1]}  | did you mean 'block'?
        compare.by=messages-p90-ms                  | did you mean 'block/messages-p90-ms'?
        """)
    void impossibleClassesAreRefused(String override, String message) {
        String problems = read("messages.classes={block: {forwarding: tree}, vote: {forwarding: flood}}", override)
                .problems()
                .toString();
        assertTrue(problems.contains(message), problems);
    }

    @Test
    void resultsDoNotDependOnTheEngineTheThreadsOrACheckpoint() {
        Grid grid = grid(ROUGH);
        SimulationResult usual = run(grid, 1, SimulationWatch.NONE);
        assertTrue(value(usual, "delivered-share", "surviving-sources") > 0.95);
        assertTrue(value(usual, "fetched-share", "") > 0);
        assertTrue(value(usual, "delivered-share", "group-slow") > 0.9);
        assertEquals(usual.measures(), run(with(ROUGH, "engine=plain")).measures());
        assertResumes(grid, usual);
    }

    private void assertResumes(Grid grid, SimulationResult usual) {
        AtomicLong now = new AtomicLong();
        AtomicLong resumed = new AtomicLong();
        SimulationWatch watch = new SimulationWatch() {
            @Override
            public CheckpointFile checkpoint(Simulation simulation) {
                return new CheckpointFile(folder.resolve("checkpoint"), "key");
            }

            @Override
            public void advanced(Simulation simulation, Simulator simulator, long durationMicros) {
                now.set(simulator.nowMicros());
            }

            @Override
            public void resumed(Simulation simulation, long nowMicros) {
                resumed.set(nowMicros);
            }

            @Override
            public void notWritten(Simulation simulation, IOException cause) {
                throw new UncheckedIOException(cause);
            }

            @Override
            public void notUsed(Simulation simulation, IOException cause) {
                throw new UncheckedIOException(cause);
            }
        };
        // The honest twin of the run reports no progress, so only the run itself is stopped.
        new Experiment(grid, grid.simulations(), 1, watch)
                .run(grid.simulations().get(0), () -> now.get() > 100_000_000);
        SimulationResult continued = run(grid, 2, watch);
        assertEquals(101_000_000, resumed.get());
        assertEquals(usual.measures(), continued.measures());
        assertEquals(usual.traceHash(), continued.traceHash());
    }

    @Test
    void aPartitionThatOutlastsTheRetentionTimeIsReportedInGaps() {
        SimulationResult run = run(
                "faults=[{fault: partition, peers: '0-7', from: 85s, until: 100s}]",
                "messages={rate: 2, from: 70s, retention: 4s, deadline: 50s}");
        assertTrue(value(run, "gap-share", "all") > 0.1);
        assertEquals(1, value(run, "delivered-share", "") + value(run, "gap-share", "all"), 1e-9);
    }

    @Test
    void perigeeScoresRealDeliveriesAndKeepsItsLinksWithoutAny() {
        String[] perigee = {
            "policies=[perigee-subset]", "k=8", "protocol.epoch=10s", "messages={rate: 3, forwarding: flood}"
        };
        SimulationResult flooded = run(perigee);
        assertNotEquals(
                flooded.figures(),
                run(with(perigee, "messages.forwarding=announce")).figures());
        assertTrue(flooded.samples().stream().skip(8).anyMatch(sample -> sample.rewiredPeers() > 0));
        SimulationResult silent = run(with(perigee, "messages.rate=0.000001"));
        assertTrue(silent.samples().stream().skip(8).allMatch(sample -> sample.rewiredPeers() == 0));
    }

    @Test
    void peersWithPartialViewsRunEveryRuleButTree() {
        String[] partial = {"protocol.view=partial", "policies=[perigee-subset]", "k=8", ROUGH[0]};
        assertTrue(read(with(partial, "messages.forwarding=tree"))
                .problems()
                .toString()
                .contains("needs the links of all peers"));
        assertEquals(
                1, value(run(with(partial, "messages.forwarding=gossip")), "delivered-share", "surviving-sources"));
    }

    @Test
    void aSpeedUpKeepsTheNumberOfMessages() {
        String[] even = {"messages={rate: 1, from: 90s, spacing: even, deadline: 1s}"};
        assertEquals(59, value(run(even), "published", "all"));
        assertEquals(58, value(run(with(even, "speed-up=2")), "published", "all"));
    }

    @Test
    void impossibleSettingsAreRefused() {
        assertTrue(read("messages.deadline=70s").problems().toString().contains("no message would be measured"));
        assertTrue(read("groups={miners: {count: 2}}", "messages.source-group=miner")
                .problems()
                .toString()
                .contains("did you mean 'miners'?"));
        assertTrue(read("messages.uplinks=mars 3").problems().toString().contains("no peer is located in 'mars'"));
        assertTrue(read("messages.uplinks=europe").problems().toString().contains("uplinks"));
    }
}
