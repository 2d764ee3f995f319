package egoist.sim.experiment;

import egoist.config.Program;
import egoist.program.CheckedPolicy;
import egoist.program.internal.CellRules;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.internal.ForwardingPolicy;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates fresh instances of the neighbour selection policies and forwarding rules that a user has supplied as code,
 * for use in one simulation ({@link Cell}). State that the user's code keeps therefore cannot carry over from one
 * simulation to the next. Closing this object closes all instances that it created. Built-in policies are shared
 * between simulations instead.
 */
final class CellPrograms implements AutoCloseable {
    private final List<CheckedPolicy> made = new ArrayList<>();
    private final CellRules rules = new CellRules();

    /** Returns the scenario with new instances of the user's policies and rules. */
    Scenario in(Scenario scenario) {
        return scenario.with(scenario.policies().stream().map(this::fresh).toList())
                .withRules(rules::own);
    }

    /** Returns a new instance of a user's policy, or the same instance of a built-in one. */
    Scenario.Chosen<WiringPolicy> fresh(Scenario.Chosen<WiringPolicy> choice) {
        Program program = choice.selection().program();
        if (program != null && program.entry().create(choice.selection().values()) instanceof WiringPolicy policy) {
            Stream.ofNullable(ForwardingPolicy.find(policy, CheckedPolicy.class))
                    .forEach(made::add);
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
