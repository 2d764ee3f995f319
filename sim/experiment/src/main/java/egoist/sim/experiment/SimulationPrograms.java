package egoist.sim.experiment;

import egoist.config.UserProgram;
import egoist.program.CheckedPolicy;
import egoist.program.SimulationRules;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates fresh instances of a user's own code for one simulation, so that no state in that code carries over to the
 * next simulation. Closing this object closes all instances that it created.
 *
 * <p>A user can supply two kinds of code: neighbour selection policies, and <em>forwarding rules</em>, which choose the
 * neighbours to which a peer passes a published message. Built-in policies get no fresh instances, and are shared
 * between simulations.
 */
final class SimulationPrograms implements AutoCloseable {
    private final List<CheckedPolicy> made = new ArrayList<>();
    private final SimulationRules rules = new SimulationRules();

    /** Returns the scenario with new instances of the user's policies and rules. */
    Scenario in(Scenario scenario) {
        return scenario.with(scenario.policies().stream().map(this::fresh).toList())
                .withRules(rules::own);
    }

    /** Returns a new instance of a user's policy, or the same instance of a built-in one. */
    Scenario.Chosen<WiringPolicy> fresh(Scenario.Chosen<WiringPolicy> choice) {
        UserProgram program = choice.selection().program();
        if (program != null && program.entry().create(choice.selection().values()) instanceof WiringPolicy policy) {
            Stream.ofNullable(CheckedPolicy.of(policy)).forEach(made::add);
            return new Scenario.Chosen<>(choice.selection(), policy);
        }
        return choice;
    }

    @Override
    public void close() {
        made.forEach(CheckedPolicy::close);
        rules.close();
    }
}
