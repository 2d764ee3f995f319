package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.Selection;
import egoist.config.Setting;
import egoist.protocol.metric.Metric;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.Preference;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.application.Application;
import egoist.sim.check.Assertion;
import egoist.sim.churn.ChurnModel;
import egoist.sim.data.FileSummary;
import egoist.sim.fault.Fault;
import egoist.sim.game.GameConfig;
import egoist.sim.misbehaviour.Misbehaviour;
import egoist.sim.network.Network;
import egoist.sim.sweep.Condition;
import java.nio.file.Path;
import java.util.List;

/**
 * One experiment, checked and complete: the settings of a scenario file with overrides and defaults, and the objects they name.
 *
 * @param name for reports: that of the file unless it holds another
 * @param assertions conditions that the results must meet
 * @param simulated whether every message is simulated (mode protocol) or peers play the wiring game (mode game)
 * @param floods whether peers announce fixed links, the load that simulators are compared by, instead of wiring themselves
 * @param peers numbers of peers n, each at least 2
 * @param degrees numbers of links k, each at least 1
 * @param metrics link costs
 * @param policies to compare, with distinct labels
 * @param preference weights of targets
 * @param penalty M, the cost of an unreachable target, in thousandths of the metric's unit; 0 for n times the costliest link
 * @param seeds worlds each combination is run in, at least 1
 * @param seed source of all chance in the scenario
 * @param network models under the overlay
 * @param game the {@code game:} block, for mode game
 * @param protocol the {@code protocol:} block
 * @param timing of mode protocol
 * @param quick whether mode protocol spares events that change nothing
 * @param churn sessions of peers in mode protocol
 * @param faults of mode protocol, stacked
 * @param misbehaviour of peers
 * @param applications that the final wirings are tried for
 * @param axes further settings that take several values; {@link Sweep} has a scenario for each combination
 * @param where condition for combinations to be run
 * @param files absolute paths of the data files, without those of policies
 * @param data what was understood of the data files
 * @param text the file without overrides
 * @param settings every effective value and its origin
 */
public record Scenario(
        String name,
        String description,
        List<Assertion> assertions,
        boolean simulated,
        boolean floods,
        List<Integer> peers,
        List<Integer> degrees,
        List<Chosen<Metric>> metrics,
        List<Chosen<WiringPolicy>> policies,
        Preference preference,
        long penalty,
        int seeds,
        long seed,
        Network network,
        GameConfig game,
        Parameters protocol,
        Timing timing,
        boolean quick,
        ChurnModel churn,
        List<Fault> faults,
        Misbehaviour misbehaviour,
        List<Application> applications,
        List<Axis> axes,
        Condition where,
        List<Path> files,
        List<FileSummary> data,
        String text,
        List<Setting> settings) {

    /** An entry of a registry and the object made from it. */
    public record Chosen<T>(Selection selection, T made) {
        /** The name in the registry. */
        public String name() {
            return selection.name();
        }

        /** The name in tables. */
        public String label() {
            return selection.label();
        }
    }

    /**
     * Virtual times of a run of the protocol.
     *
     * @param durationMicros of the run
     * @param warmupMicros from the start, without measurements
     * @param sampleMicros from one observation to the next
     * @param joinOverMicros in which the first peers join
     * @param decisionMicros from the start of a decision to its wiring
     */
    public record Timing(
            long durationMicros, long warmupMicros, long sampleMicros, long joinOverMicros, long decisionMicros) {}

    public Scenario {
        assertions = List.copyOf(assertions);
        peers = List.copyOf(peers);
        degrees = List.copyOf(degrees);
        metrics = List.copyOf(metrics);
        policies = List.copyOf(policies);
        faults = List.copyOf(faults);
        applications = List.copyOf(applications);
        axes = List.copyOf(axes);
        files = List.copyOf(files);
        data = List.copyOf(data);
        settings = List.copyOf(settings);
    }

    /** The same with other objects for its policies. */
    public Scenario with(List<Chosen<WiringPolicy>> others) {
        return with(others, preference);
    }

    /** The same with other objects for its policies and preferences. */
    public Scenario with(List<Chosen<WiringPolicy>> others, Preference weights) {
        return new Scenario(
                name,
                description,
                assertions,
                simulated,
                floods,
                peers,
                degrees,
                metrics,
                others,
                weights,
                penalty,
                seeds,
                seed,
                network,
                game,
                protocol,
                timing,
                quick,
                churn,
                faults,
                misbehaviour,
                applications,
                axes,
                where,
                files,
                data,
                text,
                settings);
    }

    /** Label of the policy that ratios refer to: the first best response listed; empty if there is none. */
    public String reference() {
        for (String name : List.of("best-response", "epsilon-best-response", "best-response-one-swap")) {
            for (Chosen<WiringPolicy> policy : policies) {
                if (policy.name().equals(name)) {
                    return policy.label();
                }
            }
        }
        return "";
    }

    public Chosen<Metric> metric(String name) {
        return metrics.stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
