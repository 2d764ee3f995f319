package egoist.sim.group;

import static egoist.sim.group.GroupRuns.GAME;
import static egoist.sim.group.GroupRuns.PROTOCOL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Overlay;
import egoist.sim.checkpoint.CheckpointFile;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.experiment.SimulationWatch;
import egoist.sim.group.GroupRuns.Run;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.PeerNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each setting of a group affects that group's peers, and the group's figures show it. */
class GroupSettingsTest {
    private static double figure(Run run, String group, ResultColumn column) {
        return run.result().groups().stream()
                .filter(result -> result.group().equals(group))
                .findFirst()
                .orElseThrow()
                .value(column);
    }

    private static double measure(Run run, String name) {
        return run.result().measures().stream()
                .filter(each -> each.name().equals(name) && each.at().isEmpty())
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static Run brief(String... overrides) {
        return GroupRuns.one(
                "peers: 8\nk: 2\nseeds: 1\npolicies: [k-random]\nmode: protocol\nduration: 20s\nwarmup: 10s\nsample: 10s",
                overrides);
    }

    @Test
    void aFaultOrLossOfAGroupActsAsIfItsPeersWereListed() {
        String group = "groups.home.count=3";
        Run plain = brief(group);
        String ids = plain.groups().peers("home").toString().replaceAll("[{} ]", "");
        String faults =
                "faults=[{fault: loss, peers: 'WHO', probability: 0.3}, {fault: loss, to: 'WHO', probability: 0.3}]";
        long listed = brief(group, faults.replace("WHO", ids)).result().traceHash();
        assertNotEquals(plain.result().traceHash(), listed);
        assertEquals(
                listed, brief(group, faults.replace("WHO", "home")).result().traceHash());
        assertEquals(listed, brief(group, "groups.home.loss=0.3").result().traceHash());
        assertEquals(listed, brief("groups.asia={count: 3, loss: 0.3}").result().traceHash());
        assertTrue(GroupRuns.problems(PROTOCOL, group, faults.replace("WHO", "hom"))
                .contains("did you mean 'group home'?"));
    }

    @Test
    void aRegionInAFaultKeepsItsMeaningBesideAGroupOfItsName() {
        String fault = "faults={fault: slow, peers: europe}";
        String group = "groups.europe.count=1";
        assertEquals(
                brief(fault).result().traceHash(), brief(fault, group).result().traceHash());
        assertTrue(
                PeerNotes.of(GroupRuns.read(PROTOCOL, fault, group)).toString().contains("write 'group europe'"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "seeds=1",
                "preferences=zipf",
                "misbehaviour={share: 0.3, cost-factor: 0.2, hide: 0.3}",
                "metric=bandwidth"
            })
    void aGroupOfAllPeersHasTheFiguresOfTheOverlay(String setting) {
        Run run = GroupRuns.one(
                GAME,
                setting,
                "groups.all.share=100%",
                "applications={application: propagation, sources: 5, power: exponential}");
        for (ResultColumn column : List.of(ResultColumn.COST, ResultColumn.PATH_COST, ResultColumn.UNREACHABLE_SHARE)) {
            assertEquals(run.result().value(column), figure(run, "all", column), 1e-6, column.name());
        }
        assertEquals(measure(run, "propagation-p90-ms"), figure(run, "all", GroupColumns.PROPAGATION_P90), 1e-6);
        assertEquals(measure(run, "propagation-p50-ms"), figure(run, "all", GroupColumns.RECEPTION_P50), 1e-6);
    }

    @Test
    void aLargeGameSamplesEachGroupSeparately() {
        String[] settings = {
            "peers=120",
            "k=6",
            "policies=close-random",
            "groups.few={count: 3, policy: k-closest}",
            "game.exact-up-to=2",
            "game.sources=120"
        };
        Run all = GroupRuns.one(GAME, settings);
        settings[5] = "game.sources=40";
        Run sampled = GroupRuns.one(GAME, settings);
        assertEquals(40, figure(sampled, "others", GroupColumns.SOURCES));
        assertEquals(figure(all, "few", ResultColumn.PATH_COST), figure(sampled, "few", ResultColumn.PATH_COST));
        double exact = figure(all, "others", ResultColumn.PATH_COST);
        assertEquals(exact, figure(sampled, "others", ResultColumn.PATH_COST), 0.1 * exact);
    }

    @Test
    void aSlowUplinkDelaysTheCopiesThatTheGroupSends() {
        // Nobody relays in time, so 90 % of 16 peers need 14 copies from the source, which take 800 ms each.
        Run run = GroupRuns.one(
                GAME,
                "policies=full-mesh",
                "groups.slow={count: 4, uplink-mbps: 1}",
                "applications={application: propagation, message-kbytes: 100, uplink-mbps: 1000, validation: 1h}");
        assertEquals(14 * 800, figure(run, "slow", GroupColumns.PROPAGATION_P90), 400);
        assertEquals(0, figure(run, "others", GroupColumns.PROPAGATION_P90), 400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"geographic", "euclidean", "barabasi-albert"})
    void anAccessDelayAppliesAtTheGroupsEndOfEachLink(String model) {
        Overlay[] overlays = new Overlay[2];
        Run run = null;
        for (int i = 0; i < 2; i++) {
            run = GroupRuns.one(
                    GAME,
                    "policies=full-mesh",
                    "network.latency=" + model,
                    "groups.far={count: 4, access: " + 30 * i + "ms}");
            overlays[i] = run.result().overlay();
        }
        for (int from = 0; from < 16; from++) {
            for (int to = 0; to < 16; to++) {
                int ends = from == to ? 0 : (run.in("far", from) ? 1 : 0) + (run.in("far", to) ? 1 : 0);
                assertEquals(30_000 * ends, overlays[1].cost(from, to) - overlays[0].cost(from, to));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, PROTOCOL, GAME + "sweep: {game.exact-up-to: [2]}"})
    void anAccessDelayReplacesThatOfTheModel(String mode) {
        String network = "network.latency={model: geographic, access-spread: 0, access: %s}";
        Run common = GroupRuns.one(mode, "policies=close-random", network.formatted("2ms"));
        Run own = GroupRuns.one(mode, "policies=close-random", network.formatted("40ms"), "groups.others.access=2ms");
        assertEquals(common.result().figures(), own.result().figures());
    }

    @ParameterizedTest
    @ValueSource(strings = {"geographic", "transit-stub", "barabasi-albert"})
    void theAccessDelayOfTheModelHasNoEffectOnceItIsReplaced(String model) {
        String network = "network.latency={model: " + model + ", access: %s}";
        Run near = GroupRuns.one(GAME, "policies=k-closest", network.formatted("1ms"), "groups.others.access=2ms");
        Run far = GroupRuns.one(GAME, "policies=k-closest", network.formatted("40ms"), "groups.others.access=2ms");
        assertEquals(near.result().figures(), far.result().figures());
    }

    @Test
    void aHeavyGroupAttractsLinksAndDominatesTheQuantiles() {
        String[] settings = {"policies=best-response", "k=2", "groups.heavy.count=1", "groups.heavy.weight=1"};
        Run light = GroupRuns.one(GAME, settings);
        settings[3] = "groups.heavy.weight=1000";
        Run heavy = GroupRuns.one(GAME, settings);
        assertTrue(figure(heavy, "heavy", GroupColumns.LINKS_IN) > 2 * figure(light, "heavy", GroupColumns.LINKS_IN));
        assertEquals(0, figure(heavy, "heavy", GroupColumns.PROPAGATION_P90));
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, PROTOCOL})
    void aGroupMisbehavesAsTheSamePeersWouldWithoutGroups(String mode) {
        String how = "cost-factor: 3, hide: 0.3, relay: false";
        SimulationResult common = GroupRuns.one(
                        mode, "policies=best-response", "misbehaviour={share: 100%, audit: far-end, " + how + "}")
                .result();
        SimulationResult grouped = GroupRuns.one(
                        mode,
                        "policies=best-response",
                        "misbehaviour.audit=far-end",
                        "groups={a: {share: 50%, misbehaviour: {" + how + "}}, others: {misbehaviour: {" + how + "}}}")
                .result();
        assertEquals(common.traceHash(), grouped.traceHash());
        assertEquals(common.figures(), grouped.figures());
    }

    @Test
    void aGroupsBehaviourReplacesTheScenarios() {
        String silent = "misbehaviour={share: 100%, relay: false}";
        Run run = GroupRuns.one(GAME, silent, "groups.honest={share: 100%, misbehaviour: {relay: true}}");
        assertEquals(0, figure(run, "honest", ResultColumn.UNREACHABLE_SHARE));
        assertTrue(
                figure(GroupRuns.one(GAME, silent, "groups.a.share=100%"), "a", ResultColumn.UNREACHABLE_SHARE) > 0.5);
    }

    @Test
    void aGroupsChurnReplacesTheScenarios() {
        String leaves = "{model: exponential, session: 10s, absence: 1000h}";
        for (Run run : List.of(
                GroupRuns.one(PROTOCOL, "groups={stable: {count: 8}, others: {churn: " + leaves + "}}"),
                GroupRuns.one(PROTOCOL, "churn=" + leaves, "groups.stable={count: 8, churn: none}"))) {
            assertEquals(8, figure(run, "stable", GroupColumns.PEERS));
            assertEquals(0, figure(run, "others", GroupColumns.PEERS));
        }
    }

    @Test
    void aSimulationResumesFromItsCheckpoint(@TempDir Path folder) {
        String groups =
                "groups={a: {count: 4, policy: perigee-ucb, k: 3}, b: {count: 3, policy: best-response, accepts-links: false}}";
        Grid grid = Grid.of(GroupRuns.read(PROTOCOL, "policies=gossipsub", groups));
        List<Simulation> simulations = grid.simulations();
        List<Object> events = new ArrayList<>();
        SimulationWatch watch = new SimulationWatch() {
            @Override
            public CheckpointFile checkpoint(Simulation simulation) {
                return new CheckpointFile(folder.resolve("checkpoint"), "groups");
            }

            @Override
            public void resumed(Simulation simulation, long nowMicros) {
                events.add(nowMicros);
            }

            @Override
            public void notWritten(Simulation simulation, IOException cause) {
                events.add(cause);
            }
        };
        AtomicInteger seconds = new AtomicInteger();
        assertNull(new Experiment(grid, simulations, 1, watch)
                .run(simulations.get(0), () -> seconds.getAndIncrement() == 130));
        SimulationResult resumed = Objects.requireNonNull(
                new Experiment(grid, simulations, 1, watch).run(simulations.get(0), () -> false));
        SimulationResult whole =
                GroupRuns.one(PROTOCOL, "policies=gossipsub", groups).result();
        assertEquals(List.of(130_000_000L), events);
        assertEquals(whole.traceHash(), resumed.traceHash());
        assertEquals(whole.groups(), resumed.groups());
    }
}
