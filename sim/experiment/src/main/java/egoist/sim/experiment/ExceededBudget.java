package egoist.sim.experiment;

import egoist.protocol.policy.Discovery;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.sim.group.Group;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Creates a warning for the user if the peers of a finished simulation sent more control traffic than their policy's
 * setting {@code budget-kbps} allows. An excess of up to 5 % is tolerated. It also warns if the budget left no room
 * for searches. If groups of peers have policies of their own, the warning says instead that the budget could not be
 * checked, because traffic is not counted per group.
 */
final class ExceededBudget {
    /** Peers may spend in the measured time what they saved before it, so a small excess means nothing. */
    private static final double TOLERANCE = 1.05;

    /** Peers whose other messages take this share of their budget can seldom afford a search. */
    private static final double STARVING_SHARE = 0.95;

    private ExceededBudget() {}

    /** Returns the note for a run, if it needs one. */
    static Optional<Note> note(Scenario scenario, SimulationResult run) {
        Scenario.Chosen<WiringPolicy> policy =
                scenario.policies().get(run.simulation().policy());
        double budget = Budgeted.kbpsOf(policy.made());
        List<Group.Policy> others = scenario.groups().all().stream()
                .map(Group::policy)
                .filter(Objects::nonNull)
                .toList();
        if (others.stream().anyMatch(other -> budget > 0 || Budgeted.kbpsOf(other.made()) > 0)) {
            return Optional.of(NoteKind.UNMEASURED.note(
                    "traffic is not counted by group, so the run cannot tell whether peers kept 'budget-kbps'"));
        }
        if (budget == 0) {
            return Optional.empty();
        }
        if (run.figures().getOrDefault(ResultColumn.BITS, 0.0) <= TOLERANCE * 1e3 * budget) {
            return isStarved(policy.made(), run, budget)
                    ? Optional.of(NoteKind.POLICY_INPUT
                            .note(Note.POLICY + " could hardly search for links, because its upkeep took nearly all of"
                                    + " 'budget-kbps: " + budget + "'")
                            .advising("raise that budget")
                            .onPolicies(List.of(policy.label())))
                    : Optional.empty();
        }
        return Optional.of(NoteKind.EXCEEDED_LIMIT
                .note(Note.POLICY + " sent over 5 % more than 'budget-kbps: " + budget
                        + "', because "
                        + (PolicyMessaging.isUsedBy(policy.made())
                                ? "the rounds, letters and links of a talking policy"
                                : "upkeep, joining and lost links")
                        + " do not wait for credit")
                .advising("overhead.csv has the traffic by kind")
                .onPolicies(List.of(policy.label())));
    }

    private static boolean isStarved(WiringPolicy policy, SimulationResult run, double budgetKbps) {
        int degree = run.simulation().degree();
        double upkeepBits = run.traffic().stream()
                .filter(traffic -> !traffic.kind().startsWith("survey"))
                .mapToDouble(traffic -> traffic.originated() + traffic.forwarded())
                .sum();
        return !PolicyMessaging.isUsedBy(policy)
                && Discovery.of(policy.reads(degree), degree).measures()
                && upkeepBits > STARVING_SHARE * 1e3 * budgetKbps;
    }
}
