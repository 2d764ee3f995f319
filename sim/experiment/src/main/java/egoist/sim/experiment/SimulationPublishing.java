package egoist.sim.experiment;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.Routing;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.engine.Simulator;
import egoist.sim.harness.RunningLinks;
import egoist.sim.measure.Measured;
import egoist.sim.messages.DeliveryRows;
import egoist.sim.messages.MessagePlan;
import egoist.sim.messages.UnrepairedMessages;
import egoist.sim.network.PeerWeights;
import egoist.sim.scenario.Scenario;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the application messages that peers publish during one simulation, as the {@code messages} block of the
 * scenario describes them. That block names a <em>forwarding rule</em>, such as flooding, which chooses the neighbours
 * to which a peer passes each message.
 *
 * <p>The setting {@code messages.repair} determines how the messages are simulated. If it is true, the simulated peers
 * run the same code as real nodes, which follows the forwarding rule and also fetches any messages that a peer has
 * missed. If it is false, a simpler model ({@link UnrepairedMessages}) follows only the forwarding rule, and a missed
 * message stays lost.
 *
 * <p>If the scenario asks for a log of every delivery, this object also opens that log. {@link #close} closes it.
 */
final class SimulationPublishing implements AutoCloseable {
    private static final int PROGRESS_STEPS = 1000;

    /** Rules plan with delays that are at most this old. */
    private static final long MAX_AGE_MICROS = 10_000_000;

    private final Scenario scenario;
    private final Simulation simulation;
    private final NetworkCache.Shared shared;
    private final @Nullable DeliveryRows rows;
    private @Nullable UnrepairedMessages beside;
    /** The overlay of the latest message in a simulation, and the links from which it was built. */
    private @Nullable ApplicationContext latest;

    private int[][] latestLinks = {};

    SimulationPublishing(Scenario scenario, Simulation simulation, NetworkCache.Shared shared, SimulationWatch watch) {
        this.scenario = scenario;
        this.simulation = simulation;
        this.shared = shared;
        Path folder = scenario.publishes() && scenario.messages().deliveries() ? watch.deliveries(simulation) : null;
        this.rows = folder == null ? null : DeliveryRows.in(folder);
    }

    static MessagePlan plan(
            Scenario scenario, Simulation simulation, NetworkCache.Shared shared, @Nullable DeliveryRows rows) {
        return new MessagePlan(
                scenario.messages(),
                shared.network,
                shared.groups,
                PeerWeights.byPeer(scenario.preference()),
                scenario.policies().get(simulation.policy()).made().mostRelays() > 0,
                shared.seeds,
                scenario.timing().warmupMicros(),
                scenario.timing().durationMicros(),
                rows);
    }

    /** Returns the messages that the code of real nodes spreads, or null if there are none. */
    @Nullable
    MessagePlan repaired() {
        return scenario.publishes() && scenario.messages().repair() ? plan(scenario, simulation, shared, rows) : null;
    }

    /** Returns whether there are messages that only their rules spread. */
    private boolean unrepaired() {
        return scenario.publishes() && !scenario.messages().repair();
    }

    /** Returns whether a checkpoint can hold the state of the messages. */
    boolean allowsCheckpoints() {
        return rows == null && !unrepaired();
    }

    /** Returns whether a checkpoint can hold the state of a scenario's messages, if their raw data are kept. */
    static boolean allowsCheckpoints(Scenario scenario) {
        return !scenario.publishes()
                || (scenario.messages().repair() && !scenario.messages().deliveries());
    }

    /** Spreads the messages over the final links of a game, and returns their measures, or null if it was stopped. */
    @Nullable
    List<Measured> onFinalLinks(ApplicationContext end, LongConsumer reachedMicros, BooleanSupplier stopped) {
        if (!unrepaired()) {
            return List.of();
        }
        ApplicationContext overlay = SimulationBaselines.forApplications(end, scenario, simulation);
        UnrepairedMessages messages =
                Propagation.underLoad(plan(scenario, simulation, shared, rows), at -> overlay, null);
        for (int step = 1; step <= PROGRESS_STEPS; step++) {
            long untilMicros = scenario.timing().durationMicros() * step / PROGRESS_STEPS;
            if (stopped.getAsBoolean() || !messages.runUntil(untilMicros, at -> {}, stopped)) {
                return null;
            }
            reachedMicros.accept(untilMicros);
        }
        return messages.finish();
    }

    /** Returns the messages that run beside a simulation that has not started, or null if there are none. */
    @Nullable
    UnrepairedMessages beside(Simulator simulator) {
        if (unrepaired()) {
            MessagePlan plan = plan(scenario, simulation, shared, rows);
            beside = simulator.carry(running -> Propagation.underLoad(plan, at -> overlay(running, at), running));
        }
        return beside;
    }

    /** Returns the measures of the messages that ran beside a simulation. */
    List<Measured> unrepairedMeasures() {
        return beside == null ? List.of() : beside.finish();
    }

    /**
     * Returns the overlay that rules know. A peer that has left stays in it, with its last links, until no online peer
     * has a link to it, so that no rule learns of a crash before the peer's neighbours do.
     */
    private ApplicationContext overlay(RunningLinks running, long atMicros) {
        int[][] links = new int[simulation.peers()][];
        BitSet members = new BitSet();
        for (int peer = 0; peer < links.length; peer++) {
            links[peer] = running.neighbours(peer);
            if (running.isOnline(peer)) {
                members.set(peer);
                Arrays.stream(links[peer]).forEach(members::set);
            }
        }
        Arrays.setAll(links, peer -> members.get(peer) ? links[peer] : null);
        if (latest != null && atMicros - latest.atMicros() < MAX_AGE_MICROS && Arrays.deepEquals(links, latestLinks)) {
            return latest;
        }
        Overlay overlay = Overlay.compact(links.length, 2 * simulation.degree());
        members.stream()
                .forEach(peer ->
                        Arrays.stream(links[peer]).filter(members::get).forEach(to -> overlay.add(peer, to, 0)));
        int relays = scenario.policies().get(simulation.policy()).made().mostRelays();
        ApplicationContext known = ApplicationContexts.of(
                        scenario,
                        shared,
                        overlay,
                        null,
                        atMicros,
                        members.stream().toArray())
                .routedBy(new Routing(PathAlgebra.ADDITIVE, relays, new Wiring[0], null, false));
        latestLinks = links;
        latest = SimulationBaselines.forApplications(known, scenario, simulation);
        return latest;
    }

    @Override
    public void close() {
        if (rows != null) {
            rows.close();
        }
    }
}
