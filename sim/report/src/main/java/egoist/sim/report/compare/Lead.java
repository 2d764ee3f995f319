package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.Series;
import egoist.sim.result.ResultColumn;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sorts the alternatives of one ranking, such as the neighbour selection policies, from best to worst. For each
 * alternative, it computes the difference from the leader, and collects any reasons to doubt that the leader is really
 * better.
 */
final class Lead {
    private final Ranking ranking;
    private final ResultColumn outcome;
    private final List<Candidate> order;
    private final List<Candidate> ranked;
    private final Candidate leader;

    /** 1 if less is better, and otherwise -1. */
    private final int sign;

    Lead(List<Candidate> setting, Ranking ranking, Judge judge) {
        this.ranking = ranking;
        this.outcome = judge.outcome();
        this.order = setting.stream()
                .sorted(Comparator.comparing(
                                (Candidate each) -> !ranking.verdict(each).competes())
                        .thenComparing(each -> !ranking.leaders().contains(each.treatment()))
                        .thenComparing(Ranking.bestFirst(outcome)))
                .toList();
        this.ranked =
                order.stream().filter(each -> ranking.verdict(each).competes()).toList();
        this.leader = order.get(0);
        this.sign = judge.moreIsBetter(leader) ? -1 : 1;
    }

    /** Returns the leader, then the other ranked candidates from best to worst, and then the rest. */
    List<Candidate> order() {
        return order;
    }

    /**
     * Returns the leader's margin over another candidate. As in the table, the percentage refers to that candidate if
     * it is the reference, and otherwise to the leader.
     */
    Margin over(Candidate other, Map<Treatment, Difference> tests, boolean isReference) {
        // Two runs may have no seeds in common, and then only their test has the interval.
        Difference test = tests.getOrDefault(leader.treatment(), tests.get(other.treatment()));
        Interval tested = test != null && !test.paired()
                ? test.tested()
                : Interval.of(Gaps.of(leader.values(), other.values()).bySeed());
        double base = (isReference ? other : leader).values().result().mean();
        double difference = (isReference ? leader : other).values().result().mean() - base;
        return new Margin(tested.mean(), tested.halfWidth(), 100 * difference / Math.abs(base));
    }

    Set<Caveat> caveats(Candidate candidate) {
        // An overlay that stays partitioned is worth reporting even if no candidate leads.
        Set<Caveat> caveats =
                ranked.isEmpty() ? EnumSet.of(Caveat.STAYS_SPLIT, Caveat.SPLIT_BEFORE) : EnumSet.allOf(Caveat.class);
        caveats.removeIf(caveat -> !casts(candidate, caveat));
        return caveats;
    }

    private boolean casts(Candidate candidate, Caveat caveat) {
        boolean isAlternative =
                !candidate.equals(leader) && ranking.verdict(candidate).competes();
        return switch (caveat) {
            case AHEAD_BY_SHORTFALL -> isAlternative && !mayLead(candidate) && loss(candidate) <= loss(leader);
            case STAYS_SPLIT -> candidate.staysSplit();
            case SPLIT_BEFORE -> candidate.mean(ExtraColumns.BEFORE) > Judge.LARGE_SHORTFALL;
            case BEST_PATHS ->
                isAlternative
                        && candidate.mean(ExtraColumns.NO_PATH) > leader.mean(ExtraColumns.NO_PATH)
                        && bestPaths().equals(Optional.of(candidate));
            case REVERSED -> isAlternative && mayLead(candidate) && endsAhead(candidate);
        };
    }

    private boolean mayLead(Candidate candidate) {
        return !ranking.farShort().contains(candidate.treatment());
    }

    private double loss(Candidate candidate) {
        return sign * candidate.values().average();
    }

    private Optional<Candidate> bestPaths() {
        return ranked.stream()
                .min(Comparator.comparingDouble(each -> sign * each.paths().cost()));
    }

    private boolean endsAhead(Candidate alternative) {
        Series own = alternative.paths().trend().measured();
        Series leading = leader.paths().trend().measured();
        // A group has no samples of its own, so those of all peers say nothing about its order.
        return alternative.paths().trend().figure().isCalled(outcome.name())
                && alternative.paths().trend().describes(alternative.values())
                && leader.paths().trend().describes(leader.values())
                && (sign > 0 ? own.endsBelow(leading) : leading.endsBelow(own));
    }
}
