package egoist.sim.report.compare.internal;

import egoist.sim.report.compare.Comparison;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.internal.Outcomes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds the <em>leader</em> of each setting, which has the best mean of the candidates that may win, and tests all others
 * against it.
 *
 * @param tests the tests against the leaders, adjusted together
 */
public record Ranking(Set<Treatment> leaders, List<Comparison.Row> tests, Map<Treatment, Verdict> verdicts) {
    /** The usual level of significance. */
    public static final double LEVEL = 0.05;

    static Ranking of(Collection<List<Candidate>> settings, ComparedAxis axis, Judge judge) {
        Map<Treatment, Verdict> verdicts = new HashMap<>();
        List<Candidate> leaders = new ArrayList<>();
        List<Judge.Pair> pairs = new ArrayList<>();
        for (List<Candidate> setting : settings) {
            bar(setting, axis, judge, verdicts);
            setting.stream()
                    .filter(each -> !verdicts.containsKey(each.treatment()))
                    .min(bestFirst(judge.outcome()))
                    .ifPresent(leader -> {
                        leaders.add(leader);
                        setting.stream()
                                .filter(each ->
                                        !each.treatment().equals(leader.treatment()) && !axis.isBound(each.treatment()))
                                .forEach(rival -> pairs.add(new Judge.Pair(leader, rival)));
                    });
        }
        List<Comparison.Row> tests = judge.rows(pairs);
        Map<Treatment, Comparison.Verdict> tested =
                tests.stream().collect(Collectors.toMap(Comparison.Row::treatment, Comparison.Row::verdict));
        for (Judge.Pair pair : pairs) {
            Verdict rival = verdict(pair.b(), tested.getOrDefault(pair.b().treatment(), Comparison.Verdict.INCOMPLETE));
            // A rival that cannot win does not keep the leader from winning.
            if (verdicts.putIfAbsent(pair.b().treatment(), rival) == null || rival == Verdict.WORSE) {
                Verdict leader = switch (rival) {
                    case WORSE -> Verdict.BEST;
                    case CUT_OFF -> Verdict.UNCLEAR;
                    default -> rival;
                };
                verdicts.merge(pair.a().treatment(), leader, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        }
        leaders.stream().filter(Candidate::cutOff).forEach(leader -> verdicts.put(leader.treatment(), Verdict.CUT_OFF));
        return new Ranking(leaders.stream().map(Candidate::treatment).collect(Collectors.toSet()), tests, verdicts);
    }

    /** Gives a verdict to the candidates of a setting that cannot win. */
    private static void bar(List<Candidate> setting, ComparedAxis axis, Judge judge, Map<Treatment, Verdict> verdicts) {
        Optional<Candidate> deliversMost = setting.stream()
                .filter(each -> !axis.isBound(each.treatment())
                        && each.values().isComplete()
                        && each.beside().containsKey(Beside.DELIVERED))
                .max(Comparator.comparingDouble(each -> each.mean(Beside.DELIVERED)));
        for (Candidate each : setting) {
            if (axis.isBound(each.treatment())) {
                verdicts.put(each.treatment(), Verdict.BOUND);
            } else if (!each.values().isComplete()) {
                verdicts.put(each.treatment(), Verdict.INCOMPLETE);
            } else if (deliversMost
                    .filter(most -> !each.cannotDifferFrom(most) && judge.deliversLess(each, most))
                    .isPresent()) {
                verdicts.put(each.treatment(), Verdict.DELIVERS_LESS);
            }
        }
    }

    private static Verdict verdict(Candidate rival, Comparison.Verdict test) {
        return switch (test) {
            case WORSE -> Verdict.WORSE;
            case CANNOT_DIFFER -> Verdict.CANNOT_DIFFER;
            case OTHER_NETWORK -> Verdict.NONE;
            default ->
                rival.cutOff()
                        ? Verdict.CUT_OFF
                        : rival.values().seeds().size() < 2 ? Verdict.UNTESTED : Verdict.UNCLEAR;
        };
    }

    /** Orders candidates by their means. Those without a result come last. */
    static Comparator<Candidate> bestFirst(ResultColumn outcome) {
        return Comparator.comparingDouble(each -> !each.values().isComplete()
                ? Double.NaN
                : (Outcomes.moreIsBetter(outcome, each.treatment().metric()) ? -1 : 1)
                        * each.values().average());
    }
}
