package egoist.sim.scenario;

import egoist.protocol.parameter.Parameters;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;

/**
 * Checks that the limit on a peer's control traffic, which a scenario sets with {@code budget-kbps}, is high enough for
 * an idle peer. The check concerns peers that know only a random sample of the other peers. Even if such a peer never
 * changes a link, it sends keep-alives, and gossips with other peers to refresh its sample.
 */
final class IdleTraffic {
    private IdleTraffic() {}

    static boolean exceedsBudget(Scenario scenario, WiringPolicy policy, int degree) {
        double budget = Budgeted.kbpsOf(policy);
        return budget > 0 && budget < upkeepKbps(scenario, degree);
    }

    private static double upkeepKbps(Scenario scenario, int degree) {
        Parameters protocol = scenario.protocol();
        return PartialViews.upkeepKbps(degree, protocol.micros("shuffle"), protocol.micros("keep-alive"));
    }

    /** Returns the advice for a budget that is too small. */
    static String leastBudget(SettingUses uses) {
        int degree = uses.simulations().stream()
                .mapToInt(SelectedSimulations.Combination::degree)
                .max()
                .orElse(0);
        return "raise 'budget-kbps' to at least " + Math.ceil(100 * upkeepKbps(uses.scenario(), degree)) / 100
                + " for k = " + degree + ", or lengthen 'protocol.shuffle' or 'protocol.keep-alive'";
    }
}
