package egoist.sim.scenario;

import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.Metrics;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.policy.preference.Preferences;
import egoist.protocol.policy.runtime.EntryLimits;
import egoist.sim.application.Application;
import egoist.sim.application.registry.Applications;
import egoist.sim.changes.BestChanges;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.model.ChurnModels;
import egoist.sim.dataset.DataSets;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.group.EclipseAttacker;
import egoist.sim.network.BandwidthModel;
import egoist.sim.network.JitterModel;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.LoadModel;
import egoist.sim.network.model.BandwidthModels;
import egoist.sim.network.model.DistanceLatency;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.network.model.LoadModels;
import egoist.sim.network.model.Stakes;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.policy.Baselines;
import egoist.sim.policy.file.FixedWirings;
import egoist.sim.scenario.file.WeightRows;
import java.util.List;

/**
 * The catalogues of the components that a scenario file can select by name, such as neighbour selection policies,
 * latency models and faults. Validation, the JSON Schema and the manual all take their lists of components from these
 * catalogues.
 */
public record ScenarioRegistries(
        Registry<WiringPolicy> policies,
        Registry<Metric> metrics,
        Registry<Preference> preferences,
        Registry<LatencyModel> latencies,
        Registry<JitterModel> jitters,
        Registry<LoadModel> loads,
        Registry<BandwidthModel> bandwidths,
        Registry<ChurnModel> churns,
        Registry<Fault> faults,
        Registry<Application> applications) {

    /** Returns the built-in registries, with the user's cache of public data sets. */
    public static ScenarioRegistries standard() {
        return standard(DataSets.ofUser());
    }

    /** Returns the built-in registries, with the given public data sets. */
    public static ScenarioRegistries standard(DataSets sets) {
        return new ScenarioRegistries(
                EntryLimits.addTo(EclipseAttacker.addTo(
                        BestChanges.addTo(Baselines.addTo(FixedWirings.besides(BuiltInPolicies.registry()))))),
                Metrics.registry(),
                Stakes.addTo(Preferences.registry(WeightRows::of)),
                DistanceLatency.addTo(LatencyModels.registry(sets)),
                JitterModels.registry(),
                LoadModels.registry(),
                BandwidthModels.registry(sets),
                ChurnModels.registry(),
                FaultModels.registry(),
                Applications.registry());
    }

    /** Returns all registries, in the order of the documentation. */
    public List<Registry<?>> all() {
        return List.of(
                policies,
                metrics,
                preferences,
                latencies,
                jitters,
                loads,
                bandwidths,
                churns,
                faults,
                applications,
                ForwardingRules.withPieceRules());
    }
}
