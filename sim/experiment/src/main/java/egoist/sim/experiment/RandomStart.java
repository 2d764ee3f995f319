package egoist.sim.experiment;

import egoist.program.CheckedPolicy;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.RingSetting;
import egoist.sim.group.MixedPolicy;
import egoist.sim.measure.Measured;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects that a user's neighbour selection policy has never replaced any of the random links with which its peers
 * started. This can happen if the policy only fills free link slots. The results then describe a random overlay rather
 * than the policy. This class marks such a simulation in its results, so that the user gets a warning.
 */
final class RandomStart {
    private RandomStart() {}

    /** Returns whether a simulation has a user's policy that started from random links and has so far replaced none. */
    static boolean isKept(Scenario scenario, Simulation simulation) {
        List<WiringPolicy> parts =
                MixedPolicy.parts(scenario.policies().get(simulation.policy()).made());
        boolean random = scenario.simulated()
                ? !scenario.partialViews()
                : scenario.game().start().equals("random") || !parts.stream().allMatch(RingSetting::isSelfish);
        return random
                && scenario.start() == null
                && parts.stream()
                        .filter(part -> !PolicyInputs.choosesFirstLinks(part)
                                && part.degree(simulation.degree(), simulation.peers()) < simulation.peers() - 1)
                        .flatMap(part -> Stream.ofNullable(CheckedPolicy.of(part)))
                        .anyMatch(CheckedPolicy::hasKeptItsLinks);
    }

    /** Returns the measure from which the note is derived, if the links were kept. */
    static List<Measured> measured(boolean kept) {
        return kept ? List.of(new Measured(Measured.KEPT_RANDOM_START, "all", 1)) : List.of();
    }
}
