package egoist.sim.experiment;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metric;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.sim.engine.Setting;
import egoist.sim.engine.SimulatorOptions;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.group.Claims;
import egoist.sim.harness.FaultDelays;
import egoist.sim.measure.CostTable;
import egoist.sim.messages.MessagePlan;
import egoist.sim.network.PeerResolver;
import egoist.sim.policy.StartLinks;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates a scenario into the simulator's inputs ({@link Setting}) for one simulation: the configuration of the
 * peers, the network, the churn and the faults. Mode {@code protocol}, which simulates every message, and mode
 * {@code live}, which uses real sockets, get the same inputs.
 *
 * <p>The record also holds a copy of the inputs in which all peers are honest. That copy serves as a baseline if the
 * scenario has cheating peers.
 *
 * @param actual the inputs that the scenario describes
 * @param honest the same inputs without cheating, and without the checks that detect it. They include published
 *     messages only if those affect the choice of links
 * @param start the links from which the peers start; null if they start without any
 */
record SimulationSettings(
        Setting actual, Setting honest, @Nullable StartLinks start) {
    static SimulationSettings of(Scenario scenario, Simulation simulation, NetworkCache.Shared shared, int threads) {
        Metric metric = scenario.metric(simulation.metric()).made();
        WiringPolicy chosen = scenario.policies().get(simulation.policy()).made();
        int degree = chosen.degree(simulation.degree(), simulation.peers());
        int oddDegree = chosen.degree(simulation.degree(), simulation.peers(), 1);
        CostTable costs = shared.costs(metric);
        WiringPolicy policy = PolicyHooks.withAllCosts(chosen, (from, to) -> costs.cost(from, to, 0));
        PeerConfig config = PeerConfig.from(scenario.protocol(), degree, policy, metric, scenario.preference())
                .withSpeedUp(scenario.speedUp().factor());
        Scenario.Timing timing = scenario.timing();
        PeerResolver peers = UntouchedLinks.forChurn(scenario.start(), shared.network.resolver(), shared.seeds);
        SimulatorOptions options = SimulatorOptions.DEFAULT
                .withJoinOver(timing.joinOverMicros())
                .withDecision(timing.decisionMicros())
                .withThreads(threads)
                .withChurn(shared.groups.churn(scenario.churn(), peers, timing.durationMicros(), shared.seeds))
                .withFaults(faults(scenario, shared))
                .withQuick(scenario.quick());
        StartLinks start = SimulationStart.of(scenario, simulation, shared);
        if (start != null) {
            BitSet late = options.latecomers();
            options = options.withStart(start.opened(peer -> !late.get(peer)));
        }
        Claims claims = shared.groups.claims(scenario.misbehaviour(), simulation.peers(), shared.seeds);
        PeerConfig audited = scenario.misbehaviour().audited(config);
        MessagePlan messages = scenario.publishes() && scenario.messages().repair()
                ? SimulationPublishing.plan(scenario, simulation, shared, null)
                : null;
        return new SimulationSettings(
                Setting.of(audited, shared.network, shared.seeds, options.withClaims(claims))
                        .withOddDegree(oddDegree)
                        .withMessages(messages),
                Setting.of(config, shared.network, shared.seeds, options)
                        .withOddDegree(oddDegree)
                        .withMessages(PolicyInputs.observesDeliveries(policy) ? messages : null),
                start);
    }

    /** Returns the true costs of direct links, with the delays that faults add. */
    static CostTable costs(Scenario scenario, Metric metric, NetworkCache.Shared shared) {
        return scenario.simulated() && scenario.faults().stream().anyMatch(Fault::delays)
                ? new CostTable(FaultDelays.costs(metric, shared.network, faults(scenario, shared)), metric.algebra())
                : shared.costs(metric);
    }

    /** Returns the scenario's faults, followed by the loss of each group as one fault for each direction. */
    static List<Fault> faults(Scenario scenario, NetworkCache.Shared shared) {
        PeerResolver peers = shared.network.resolver().withGroups(shared.groups.names(), shared.groups::peers);
        Stream<Fault> losses = scenario.groups().all().stream()
                .filter(group -> group.loss() > 0)
                .flatMap(group -> Stream.of("peers", "to")
                        .map(end -> Map.of(end, "group " + group.name(), "probability", "" + group.loss())))
                .map(FaultModels.registry().get("loss")::create);
        return Stream.concat(scenario.faults().stream(), losses)
                .map(fault -> FaultModels.on(fault, peers, shared.seeds.seed("faults", 0)))
                .toList();
    }
}
