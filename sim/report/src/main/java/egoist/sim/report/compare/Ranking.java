package egoist.sim.report.compare;

import egoist.sim.policy.PolicyProfile;
import egoist.sim.report.Treatment;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the leader among the compared alternatives, such as the neighbour selection policies, and tests every other
 * alternative against it. This is done separately for each combination of the other parameters. The leader has the best
 * mean among the alternatives that are allowed to win. For example, an alternative cannot win if some of its
 * simulations failed, or if it delivers far fewer messages than another.
 *
 * @param tests the tests against the leaders
 * @param ofReference the tests against the user's reference, in the order of their pairs
 * @param excused the candidates that may win although they deliver less than another
 * @param farShort the candidates that cannot lead, because they deliver much less than another
 */
public record Ranking(
        Set<Treatment> leaders,
        List<Difference> tests,
        List<Difference> ofReference,
        Map<Treatment, Verdict> verdicts,
        Set<Treatment> excused,
        Set<Treatment> farShort) {
    /** The usual level of significance. */
    public static final double LEVEL = 0.05;

    /**
     * Ranks with one p-value for each pair, so that no difference gets two verdicts.
     *
     * @param references the pairs of the comparison's reference with the other values
     * @param differences whether the ranking shows only the tests of these pairs, which are then a family by themselves
     */
    static Ranking of(
            Collection<List<Candidate>> settings,
            ComparedAxis axis,
            Judge judge,
            List<Judge.Pair> references,
            boolean differences) {
        Set<Treatment> excused = new HashSet<>();
        Set<Treatment> farShort = new HashSet<>();
        Map<Treatment, Verdict> verdicts = new HashMap<>();
        List<Candidate> leaders = new ArrayList<>();
        List<Judge.Pair> pairs = new ArrayList<>();
        for (List<Candidate> setting : settings) {
            excused.addAll(bar(setting, axis, judge, verdicts));
            List<Candidate> alternatives = alternatives(setting, axis);
            alternatives.stream()
                    .filter(each ->
                            alternatives.stream().anyMatch(alternative -> Judge.hasLargeShortfall(each, alternative)))
                    .forEach(each -> farShort.add(each.treatment()));
            setting.stream()
                    .filter(each -> !verdicts.containsKey(each.treatment()) && !farShort.contains(each.treatment()))
                    .min(bestFirst(judge.outcome()))
                    .ifPresent(leader -> {
                        leaders.add(leader);
                        setting.stream()
                                .filter(each -> !each.treatment().equals(leader.treatment())
                                        && !axis.isUnrankedMesh(each, setting))
                                .forEach(alternative -> pairs.add(new Judge.Pair(leader, alternative)));
                    });
        }
        excused.removeAll(farShort);
        Map<Set<Treatment>, Judge.Significance> family =
                judge.family(Stream.concat(references.stream(), pairs.stream()).toList());
        // The reference only selects which differences are shown, so its further tests must not change a verdict.
        Set<Set<Treatment>> ofLeaders = pairs.stream().map(Judge.Pair::key).collect(Collectors.toSet());
        family.putAll(judge.family(Stream.concat(
                        references.stream().filter(pair -> ofLeaders.contains(pair.key())), pairs.stream())
                .toList()));
        family.putAll(judge.family(differences ? references : List.of()));
        List<Difference> tests = judge.rows(pairs, family);
        Map<Treatment, Difference.Verdict> tested =
                tests.stream().collect(Collectors.toMap(Difference::treatment, Difference::verdict));
        for (Judge.Pair pair : pairs) {
            Difference.Verdict test = tested.getOrDefault(pair.b().treatment(), Difference.Verdict.INCOMPLETE);
            Verdict alternative = verdict(pair.b(), test);
            // A candidate that delivers much less is still ranked if it has lost anyway. If it delivers much less than
            // the leader, it is excluded only if the test of that pair says so.
            boolean never = verdicts.get(pair.b().treatment()) == Verdict.NEVER;
            if (farShort.contains(pair.b().treatment())
                    && !never
                    && (alternative == Verdict.WORSE
                            || (Judge.hasLargeShortfall(pair.b(), pair.a())
                                    && test != Difference.Verdict.DELIVERS_LESS))) {
                verdicts.remove(pair.b().treatment());
            }
            // A competitor that cannot win does not keep the leader from winning, unless only a few seeds put it last.
            if (verdicts.putIfAbsent(pair.b().treatment(), alternative) == null
                    || alternative == Verdict.WORSE
                    || never) {
                Verdict leader = switch (alternative) {
                    case WORSE -> Verdict.BEST;
                    case CUT_OFF -> Verdict.UNCLEAR;
                    default -> alternative;
                };
                verdicts.merge(pair.a().treatment(), leader, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        }
        leaders.stream().filter(Candidate::cutOff).forEach(leader -> verdicts.put(leader.treatment(), Verdict.CUT_OFF));
        return new Ranking(
                leaders.stream().map(Candidate::treatment).collect(Collectors.toSet()),
                tests,
                judge.rows(references, family),
                verdicts,
                excused,
                farShort);
    }

    Verdict verdict(Candidate candidate) {
        return verdicts.getOrDefault(candidate.treatment(), Verdict.NONE);
    }

    /** Gives a verdict to the candidates of a setting that cannot win, and returns those that can despite a shortfall. */
    private static List<Treatment> bar(
            List<Candidate> setting, ComparedAxis axis, Judge judge, Map<Treatment, Verdict> verdicts) {
        List<Candidate> alternatives = alternatives(setting, axis);
        List<Treatment> excused = new ArrayList<>();
        for (Candidate each : setting) {
            if (axis.isUnrankedMesh(each, setting)) {
                verdicts.put(
                        each.treatment(), isBound(each, setting, judge.outcome()) ? Verdict.BOUND : Verdict.REFERENCE);
            } else if (!each.values().isComplete()) {
                verdicts.put(each.treatment(), Verdict.INCOMPLETE);
            } else if (judge.isNever(each)) {
                verdicts.put(each.treatment(), Verdict.NEVER);
            } else if (alternatives.stream().anyMatch(alternative -> judge.isBarredBy(each, alternative))) {
                verdicts.put(each.treatment(), Verdict.DELIVERS_LESS);
            } else if (alternatives.stream()
                    .anyMatch(alternative ->
                            Judge.shortfall(each, alternative) > 0 && judge.deliversLess(each, alternative))) {
                excused.add(each.treatment());
            }
        }
        return excused;
    }

    private static List<Candidate> alternatives(List<Candidate> setting, ComparedAxis axis) {
        return setting.stream()
                .filter(each ->
                        !axis.isUnrankedMesh(each, setting) && each.values().isComplete())
                .toList();
    }

    /** Only the full mesh is a bound, and only for its paths. Even there it can lose, if its peers are misled or paths are missing. */
    private static boolean isBound(Candidate mesh, List<Candidate> setting, ResultColumn outcome) {
        return PolicyProfile.orOwn(mesh.treatment().policy()).has(PolicyProfile.Trait.BOUND)
                && outcome.name().matches("(path-)?cost(:.*)?|efficiency")
                && setting.stream().noneMatch(each -> winsASeed(each, mesh, outcome));
    }

    private static boolean winsASeed(Candidate one, Candidate other, ResultColumn outcome) {
        int sign = Outcomes.moreIsBetter(outcome, one.treatment().metric()) ? -1 : 1;
        return one.values().seeds().stream()
                .anyMatch(seed ->
                        sign * one.values().at(seed) < sign * other.values().at(seed));
    }

    private static Verdict verdict(Candidate alternative, Difference.Verdict test) {
        return switch (test) {
            case WORSE -> Verdict.WORSE;
            case CANNOT_DIFFER -> Verdict.CANNOT_DIFFER;
            case OTHER_NETWORK -> Verdict.NONE;
            default ->
                alternative.cutOff()
                        ? Verdict.CUT_OFF
                        : alternative.values().seeds().size() < 2 ? Verdict.UNTESTED : Verdict.UNCLEAR;
        };
    }

    /** Orders candidates by their means, and equal means by their seeds, so that the leader does not depend on the given order. */
    static Comparator<Candidate> bestFirst(ResultColumn outcome) {
        return byMean(outcome)
                .thenComparing(
                        each -> each.values()
                                .values(each.values().seeds().stream().sorted().toList()),
                        Arrays::compare);
    }

    /** Those without a result come last. Infinite means are ordered by their number of infinite seeds. */
    private static Comparator<Candidate> byMean(ResultColumn outcome) {
        ToDoubleFunction<Candidate> loss = each -> !each.values().isComplete()
                ? Double.NaN
                : (Outcomes.moreIsBetter(outcome, each.treatment().metric()) ? -1 : 1)
                        * each.values().average();
        return Comparator.comparingDouble(loss)
                .thenComparingDouble(each ->
                        Math.signum(loss.applyAsDouble(each)) * each.values().infinite());
    }
}
