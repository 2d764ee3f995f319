package egoist.sim.report.compare;

import egoist.sim.report.Treatment;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultColumn;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A table of significance tests on simulation results. Each row tests the difference between one alternative, such as a
 * neighbour selection policy, and a baseline. The user can name the baseline; otherwise it is the alternative with the
 * best result. The code calls the baseline <em>side A</em>, and the alternative <em>side B</em>.
 *
 * @param onlyA the treatments that only side A has
 * @param onlyB the treatments that only side B has
 * @param sameSeed whether both sides have the same scenario seed
 */
public record Changes(
        ResultColumn quantity, List<Difference> rows, List<Treatment> onlyA, List<Treatment> onlyB, boolean sameSeed) {
    /** Pairs the comparison's reference with each other value of its setting, in the given order. */
    static List<Judge.Pair> pairs(
            Collection<Treatment> order, Collection<List<Candidate>> settings, ComparisonSettings comparison) {
        ComparedAxis axis = new ComparedAxis(comparison.among());
        Map<Treatment, Judge.Pair> pairs = new HashMap<>();
        for (List<Candidate> setting : settings) {
            setting.stream()
                    .filter(each -> !comparison.against().isEmpty()
                            && axis.value(each.treatment()).equals(comparison.against()))
                    .limit(1)
                    .forEach(reference ->
                            setting.forEach(each -> pairs.put(each.treatment(), new Judge.Pair(reference, each))));
        }
        pairs.values().removeIf(pair -> pair.a().treatment().equals(pair.b().treatment()));
        return order.stream().filter(pairs::containsKey).map(pairs::get).toList();
    }

    /** Returns the tests of these pairs, or those against the leaders if the comparison has no reference. */
    static Changes of(
            List<Judge.Pair> pairs,
            Collection<List<Candidate>> settings,
            ComparisonSettings comparison,
            Judge judge,
            Ranking ranking,
            boolean sameSeed) {
        if (comparison.against().isEmpty()) {
            return new Changes(judge.outcome(), ranking.tests(), List.of(), List.of(), sameSeed);
        }
        ComparedAxis axis = new ComparedAxis(comparison.among());
        List<Difference> rows = ranking.ofReference();
        Set<Treatment> tested = rows.stream().map(Difference::treatment).collect(Collectors.toSet());
        if (!axis.equals(ComparedAxis.FOLDER)) {
            return new Changes(
                    judge.outcome(),
                    rows,
                    pairs.stream()
                            .map(pair -> pair.b().treatment())
                            .filter(each -> !tested.contains(each))
                            .toList(),
                    List.of(),
                    sameSeed);
        }
        Map<Boolean, List<Treatment>> alone = settings.stream()
                .filter(setting -> setting.stream().noneMatch(each -> tested.contains(each.treatment())))
                .flatMap(setting -> setting.stream()
                        .filter(each -> !each.values().seeds().isEmpty())
                        .limit(1))
                .map(Candidate::treatment)
                .collect(Collectors.partitioningBy(each -> axis.value(each).equals(comparison.against())));
        return new Changes(
                judge.outcome(),
                rows,
                alone.getOrDefault(true, List.of()),
                alone.getOrDefault(false, List.of()),
                sameSeed);
    }

    /** Returns a table without an axis that only tells the two sides apart. */
    static Changes without(ComparedAxis axis, Changes table) {
        UnaryOperator<Treatment> strip = treatment -> axis.with("", treatment);
        return new Changes(
                table.quantity(),
                table.rows().stream()
                        .map(row -> new Difference(
                                strip.apply(row.treatment()),
                                row.meanA(),
                                row.meanB(),
                                row.difference(),
                                row.tested(),
                                row.change(),
                                row.pValue(),
                                row.verdict()))
                        .toList(),
                table.onlyA().stream().map(strip).toList(),
                table.onlyB().stream().map(strip).toList(),
                table.sameSeed());
    }
}
