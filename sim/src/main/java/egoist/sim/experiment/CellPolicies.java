package egoist.sim.experiment;

import egoist.config.Program;
import egoist.program.CheckedPolicy;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates new instances of the user's policies for each single run (cell) of an experiment, so that no state carries
 * over from one run to the next.
 */
final class CellPolicies implements AutoCloseable {
    private final List<CheckedPolicy> made = new ArrayList<>();

    /** Returns the scenario with new instances of the user's policies. */
    Scenario in(Scenario scenario) {
        if (scenario.policies().stream().allMatch(choice -> choice.selection().program() == null)) {
            return scenario;
        }
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>();
        for (Scenario.Chosen<WiringPolicy> choice : scenario.policies()) {
            Program program = choice.selection().program();
            if (program != null
                    && program.entry().create(choice.selection().values()) instanceof CheckedPolicy policy) {
                made.add(policy);
                policies.add(new Scenario.Chosen<>(choice.selection(), policy));
            } else {
                policies.add(choice);
            }
        }
        return scenario.with(policies);
    }

    @Override
    public void close() {
        made.forEach(CheckedPolicy::close);
    }
}
