package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.sim.Effort;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The block {@code messages:} with {@code repair: false}, against {@code propagation}, the nodes' code and theory. */
@Tag("slow")
class UnrepairedMessagesTest {
    private static final ScenarioReader READER = new ScenarioReader();
    private static final String BASE = """
        peers: 21
        k: 4
        seeds: 1
        policies: [random-regular]
        game: {epochs: 2}
        duration: 60s
        warmup: 30s
        sample: 10s
        network: {latency: euclidean, load: constant}
        messages: {repair: false, rate: 1, kbytes: 40, from: 30s, deadline: 10s, forwarding: flood}
        """;

    /** One peer sends to one other, at 8 Mbit/s, so that a kilobyte takes 1 ms. */
    private static final String PAIR = "peers=2; k=1; policies=k-random; messages.sources=1; messages.uplink-mbps=8";

    @TempDir
    private Path folder;

    /** @param settings overrides, of which each may hold several that are separated by "; " */
    private Checked<Sweep> read(String... settings) {
        List<String> overrides =
                Stream.of(settings).flatMap(each -> Stream.of(each.split("; "))).toList();
        return READER.readSweep(folder.resolve("s.yaml"), BASE, overrides, folder);
    }

    private SimulationResult run(String... settings) {
        Checked<Sweep> sweep = read(settings);
        Grid grid =
                Grid.of(Objects.requireNonNull(sweep.value(), sweep.problems().toString()));
        return Objects.requireNonNull(
                new Experiment(grid, grid.simulations()).run(grid.simulations().get(0), () -> false));
    }

    /** Returns the measure NAME or NAME:AT. */
    private static double value(SimulationResult run, String name) {
        return run.measures().stream()
                .filter(each -> name.equals(each.name() + (each.at().isEmpty() ? "" : ":" + each.at())))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no measure " + name))
                .value();
    }

    private static double ratio(SimulationResult one, SimulationResult other, String name) {
        return value(one, name) / value(other, name);
    }

    /** The shares select the same receiver, although only {@code propagation} counts the source among the 21 peers. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        game     | sending: serial
        game     | sending: shared
        game     | slow-start: true, downlink-mbps: 20
        protocol | sending: serial
        """)
    void aSingleMessageTakesExactlyAsLongAsInPropagation(String mode, String sending) {
        List<String> differences = new ArrayList<>();
        for (String rule : Effort.THOROUGH || (sending.equals("sending: serial") && mode.equals("game"))
                ? ForwardingRules.withPieceRules().names()
                : List.of("tree", "gossip-coded")) {
            String keys = "forwarding: " + rule + ", validation: 7ms, quantiles: '49.9%, 89.9%, 99%', " + sending + "}";
            SimulationResult run = run(
                    "mode=" + mode + "; protocol.epoch=5s",
                    "groups={one: {count: 1}, slow: {count: 4, uplink-mbps: 7.77}, mute: {count: 1, misbehaviour: {relay: false}}}",
                    "messages={repair: false, rate: 0.01, spacing: even, from: 45s, deadline: 10s, source-group: one, kbytes: 40, "
                            + keys,
                    "applications={application: propagation, sources: 1, message-kbytes: 40, " + keys);
            for (String share : List.of("49.9", "89.9", "99")) {
                double alone = value(run, "propagation-p" + share + "-ms:group-one");
                double published = value(run, "messages-p" + share + "-ms");
                if (published != (Double.isNaN(alone) ? 10_000 : alone)) {
                    differences.add(rule + " " + share + " %: " + published + " instead of " + alone);
                }
            }
        }
        assertEquals(List.of(), differences);
    }

    /** Nodes add 1 % of headers, and draw other random orders. Copies fill about a third of the uplinks under a flood. */
    @ParameterizedTest
    @ValueSource(strings = {"flood", "announce", "gossip", "tree"})
    void wholeMessagesUnderLoadAgreeWithTheCodeOfNodes(String rule) {
        String load = "mode=protocol; messages.rate=" + (rule.equals("tree") ? 1 : 6)
                + "; messages.uplink-mbps=20; messages.forwarding=" + rule;
        SimulationResult alone = run(load);
        SimulationResult nodes = run(load, "messages.repair=true");
        assertEquals(1, ratio(alone, nodes, "messages-published:all"));
        assertEquals(1, value(alone, "messages-complete-share"));
        assertEquals(1, ratio(alone, nodes, "messages-p50-ms"), 0.05);
        assertEquals(1, ratio(alone, nodes, "messages-p90-ms"), 0.05);
        // The trees of nodes send spare copies after links have changed.
        assertEquals(1, ratio(alone, nodes, "messages-copies"), rule.equals("tree") ? 0.1 : 0.05);
        assertEquals(nodes.traffic(), alone.traffic());
        assertEquals(nodes.figures(), alone.figures());
    }

    /** By Pollaczek and Khinchine, the mean wait at the utilization r is r / (2 (1 - r)) times the service time. */
    @ParameterizedTest
    @CsvSource({"game, flood, 0.3", "game, gossipsub, 0.7", "protocol, flood, 0.5"})
    void oneUplinkIsAnMd1Queue(String mode, String rule, double utilization) {
        SimulationResult run = run(
                PAIR,
                "mode=" + mode + "; duration=540s; messages.kbytes=10; messages.forwarding=" + rule,
                "messages.rate=" + 100 * utilization);
        double waitMs = value(run, "messages-p50-ms") - 10 - run.overlay().cost(0, 1) / 1000.0;
        assertEquals(1, waitMs / (10 * utilization / (2 * (1 - utilization))), 0.06);
        assertEquals(utilization, value(run, "messages-busiest-uplink-share"), 0.01);
    }

    @Test
    void aRuleThatForwardsTooLittleIsNotRepaired() {
        String one = "mode=protocol; messages.forwarding={rule: fastest, links: 1}";
        assertTrue(value(run(one), "messages-delivered-share") < 0.5);
        assertEquals(0, value(run(one), "messages-complete-share"));
    }

    /** With 1,000 Mbit/s, a message is late by as many round trips as its unluckiest packet needs. */
    @ParameterizedTest
    @CsvSource({"16, 1, flood", "160, 10, flood", "160, 10, gossipsub", "160, 10, tree"})
    void lostPacketsAreSentAgainAsByNodes(int kbytes, int packets, String rule) {
        String lossy = PAIR + "; mode=protocol; duration=240s; faults={fault: loss, probability: 0.05, from: 30s};"
                + " messages.uplink-mbps=100000; messages.spacing=even; messages.rate=2; messages.kbytes=" + kbytes;
        SimulationResult alone = run(lossy, "messages.forwarding=" + rule);
        double delayMs = alone.overlay().cost(0, 1) / 1000.0;
        double roundTrips = IntStream.range(1, 6)
                .mapToDouble(attempts -> 1 - Math.pow(1 - Math.pow(0.05, attempts), packets))
                .sum();
        assertEquals(1, value(alone, "messages-delivered-share"));
        assertEquals(roundTrips, (value(alone, "messages-p50-ms") / delayMs - 1) / 2, 0.15 * Math.sqrt(roundTrips));
        assertEquals(1, ratio(alone, run(lossy, "messages.repair=true"), "messages-p50-ms"), 0.01);
    }

    @Test
    void lostDatagramsAreLostForGood() {
        String lossy = PAIR + "; mode=protocol; messages.rate=100; messages.kbytes=4; network.loss=0.1";
        SimulationResult plain = run(lossy, "messages.forwarding={rule: turbine, redundancy: 1}");
        assertEquals(Math.pow(0.9, 4), value(plain, "messages-delivered-share"), 0.03);
        assertTrue(value(run(lossy, "messages.forwarding=turbine"), "messages-delivered-share") > 0.99);
    }

    /** Without parity, one piece that is sent through a crashed peer loses the message. */
    @ParameterizedTest
    @ValueSource(strings = {"{rule: turbine, fanout: 3, redundancy: 1}", "{rule: tree, wait: 10s}"})
    void rulesLearnOfCrashesWithTheNeighbours(String rule) throws IOException {
        Files.writeString(
                folder.resolve("sessions.csv"),
                IntStream.range(0, 21)
                        .mapToObj(peer -> "n" + peer + ",0," + (peer < 8 ? 39.999 : 1000))
                        .collect(Collectors.joining("\n", "node,up_s,down_s\n", "\n")));
        String crashes = "mode=protocol; k=6; churn={model: trace, file: sessions.csv, crashes: 1};"
                + " messages.deadline=5s; messages.rate=10; messages.forwarding=" + rule;
        assertTrue(value(run(crashes, "messages.from=40s; duration=46s"), "messages-complete-share") < 0.9);
        assertEquals(1, value(run(crashes, "messages.from=80s; duration=86s"), "messages-delivered-share"));
    }

    /** Each vote is published 300 ms after a block of 1,000 ms, and waits for all that is queued before it. */
    @ParameterizedTest
    @CsvSource({"tree, flood", "gossip-pieces, flood", "turbine, gossipsub", "flood, raptorcast"})
    void classesShareAnUplinkWithoutPriorities(String block, String vote) {
        SimulationResult run = run(
                PAIR,
                "groups={one: {count: 1}}; messages.source-group=one; messages.spacing=even; messages.rate=0.2",
                "messages.classes={block: {kbytes: 1000, forwarding: " + block + "}, vote: {kbytes: 1, from: 30300ms,"
                        + " forwarding: " + vote + "}}");
        double blockMs = block.equals("turbine") ? 2_000 : 1_000;
        assertEquals(blockMs - 300 + 1 + run.overlay().cost(0, 1) / 1000.0, value(run, "vote/messages-p50-ms"), 0.1);
    }

    @Test
    void aTreeReachesOnlyTheSubscribersAndUnwillingPeersForwardNothing() {
        SimulationResult all = run("messages.forwarding=tree");
        SimulationResult few = run("messages.forwarding=tree; messages.subscribers=20%");
        assertEquals(1, value(few, "messages-delivered-share"));
        assertTrue(ratio(few, all, "messages-bits-per-s:payload") < 0.6);
        assertEquals(0.2, value(run("groups.others.relays-messages=false"), "messages-delivered-share"), 0.02);
    }

    @Test
    void aPausedPeerGetsItsMessagesWhenItResumes() {
        SimulationResult run = run(
                PAIR,
                "mode=protocol; groups={one: {count: 1}}; messages.source-group=one; messages.spacing=even",
                "messages.rate=0.01; messages.from=40s; faults={fault: pause, peers: others, from: 39s, until: 42s}");
        assertEquals(2_000, value(run, "messages-p50-ms"), 41);
    }

    @Test
    void everyKindOfRuleSurvivesChurnAndFaultsWithEveryKindOfSending() {
        String rough = "mode=protocol; peers=14; k=6; churn={model: exponential, session: 60s, absence: 2s};"
                + " network.loss=0.02; faults={fault: partition, peers: '0-3', from: 40s, until: 42s};"
                + " messages.uplink-mbps=10; messages.kbytes=20; messages.classes={a: {forwarding: tree},"
                + " b: {forwarding: gossip-coded}, c: {forwarding: raptorcast}}";
        for (String sending : List.of("sending=serial", "sending=shared", "slow-start=true")) {
            SimulationResult run = run(rough, "messages." + sending);
            for (String name : List.of("a", "b", "c")) {
                double share = value(run, name + "/messages-delivered-share:surviving-sources");
                assertTrue(share > 0.8, sending + " " + name + " " + share);
            }
        }
        assertEquals(run(rough).measures(), run(rough, "engine=plain").measures());
    }

    /** The source could send a tenth of its messages. It drops the others, instead of sending ever older ones. */
    @Test
    void anOverloadedRunEndsOrGivesAdvice() {
        String overload =
                PAIR + "; messages.rate=100; messages.kbytes=100; messages.deadline=1s; messages.retention=1s";
        assertTrue(value(run(overload), "messages-delivered-share") < 0.11);
        assertTrue(value(run(overload), "messages-bits-per-s:payload") < 4.3e6);
        String advice = assertThrows(
                        IllegalArgumentException.class,
                        () -> run(
                                PAIR,
                                "messages.rate=100000; messages.forwarding={rule: turbine, pieces: 8192, piece-bytes: 1,"
                                        + " redundancy: 8, encode: 60s}"))
                .getMessage();
        assertTrue(advice.contains("lower 'messages.rate'"), advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        messages.repair=true; messages.forwarding=turbine                | set 'messages.repair: false'
        messages.repair=true; messages.forwarding=turbine; mode=protocol | set 'messages.repair: false'
        messages.repair=true; messages.kbytes=4195; mode=protocol        | set 'messages.repair: false'
        messages.repair=true; messages.forwarding=gossipsub              | with 'repair: true' cannot run in mode game
        messages.forwarding="{rule: turbine}"                            | quotes only in a sweep
        mode=protocol; sample=1m                                         | set 'sample' to at most 30s
        mode=live                                                        | live peers always repair
        mode=live; messages.repair=true; messages.deliveries=true        | live peers do not report the path of a message
        messages.classes.a.repair=true                                   | repair
        peers=9000; messages.forwarding=turbine; messages.kbytes=1000    | would not fit in memory
        warmup=55s                                                       | no message would be measured
        """)
    void whatCannotRunIsRefused(String settings, String message) {
        String problems = read(settings).problems().toString();
        assertTrue(problems.contains(message), problems);
    }
}
