package egoist.sim.assertion;

import egoist.config.Nearest;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.assertion.Assertion.Finding;
import egoist.sim.result.GroupColumns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Looks up the simulation results that one evaluation of an assertion needs. An assertion is a condition that the user
 * has stated about the results, and its variables are called <em>terms</em>. For example, the term
 * {@code cost.best-response} is the path cost under the neighbour selection policy {@code best-response}.
 *
 * <p>An assertion is evaluated once for each combination of the experiment's parameters. If a term names no policy, as
 * in plain {@code cost}, the assertion is evaluated for every policy in each combination.
 *
 * @param findings for each term, the results of the setting in which it is read
 * @param policies the labels of that setting's policies
 * @param groups the names of the run's groups
 * @param implied the policy of the terms that name no policy; empty if there are no such terms
 */
record Scope(Map<Reference, List<Finding>> findings, List<String> policies, List<String> groups, String implied)
        implements ToDoubleFunction<Reference> {
    /** Returns the scopes of one setting, without those in which a group that a term names has no peers. */
    static List<Scope> of(Map<Reference, List<Finding>> findings, List<String> groups) {
        Set<Reference> terms = findings.keySet();
        List<String> policies = findings.values().stream()
                .flatMap(List::stream)
                .map(Finding::policy)
                .distinct()
                .toList();
        boolean implies = terms.stream()
                .anyMatch(term -> term.label().isEmpty()
                        || (term.group().isEmpty()
                                && !term.groupIn(policies, groups).isEmpty()));
        return (implies ? policies : List.of(""))
                .stream()
                        .map(policy -> new Scope(findings, policies, groups, policy))
                        .filter(scope -> terms.stream().noneMatch(scope::namesEmptyGroup))
                        .toList();
    }

    private boolean namesEmptyGroup(Reference term) {
        return !term.groupIn(policies, groups).isEmpty()
                && term.problem(policies, groups).isEmpty()
                && find(term)
                        .map(finding -> !GroupColumns.hadPeers(
                                column -> finding.figures().getOrDefault(column.name(), Double.NaN)))
                        .orElse(true);
    }

    private Optional<Finding> find(Reference term) {
        String policy = policies.contains(term.label()) ? term.label() : implied;
        String group = term.groupIn(policies, groups);
        return findings.getOrDefault(term, List.of()).stream()
                .filter(finding ->
                        finding.policy().equals(policy) && finding.group().equals(group))
                .findFirst();
    }

    private Map<Reference, AssertionCaveats.Term> terms() {
        Map<Reference, AssertionCaveats.Term> terms = new LinkedHashMap<>();
        findings.keySet()
                .forEach(term -> find(term)
                        .ifPresent(finding -> terms.put(
                                term,
                                new AssertionCaveats.Term(
                                        term.figure(), finding.policy(), finding.group(), finding.setting()))));
        return terms;
    }

    /** Returns whether the difference between the two sides of an assertion is not significant. */
    boolean isUnclear(AssertionCaveats source, Assertion.Term left, Assertion.Term right) {
        Map<Reference, AssertionCaveats.Term> terms = terms();
        return source.isUnclear(terms.values(), seed -> {
            ToDoubleFunction<Reference> values = term -> seed.applyAsDouble(Objects.requireNonNull(terms.get(term)));
            return left.value(values) - right.value(values);
        });
    }

    boolean hasOneSeed(AssertionCaveats source) {
        return terms().values().stream().anyMatch(source::hasOneSeed);
    }

    /** Returns the percentages that are delivered, for the terms that leave out a notable share. */
    DoubleStream delivered(AssertionCaveats source) {
        return terms().values().stream().flatMapToDouble(term -> source.delivered(term).stream());
    }

    /** Returns the terms whose values may be too good. */
    Map<Reference, AssertionCaveats.Caveat> caveats(AssertionCaveats source) {
        Map<Reference, AssertionCaveats.Term> terms = terms();
        Map<Reference, AssertionCaveats.Caveat> caveats = new LinkedHashMap<>();
        terms.forEach((reference, term) ->
                source.about(term, terms.values()).ifPresent(caveat -> caveats.put(reference, caveat)));
        return caveats;
    }

    /** @throws IllegalArgumentException if the term has no value */
    @Override
    public double applyAsDouble(Reference term) {
        String problem = term.problem(policies, groups);
        if (!problem.isEmpty()) {
            throw new RefusalException(problem);
        }
        Finding finding = find(term)
                .orElseThrow(() -> new RefusalException("there is no result of "
                        + (term.label().isEmpty() ? implied : term.label()) + " in a setting that the line names"));
        double value = finding.figures().getOrDefault(term.figure(), Double.NaN);
        if (Double.isNaN(value)) {
            throw new RefusalException("there is no " + term.figure() + " of "
                    + (finding.group().isEmpty() ? "" : finding.group() + " with ") + finding.policy() + " under "
                    + finding.setting().metric()
                    + advice(term.figure(), finding));
        }
        return value;
    }

    /** Returns the likely reason why a measure has no value. */
    private static String advice(String figure, Finding finding) {
        if (figure.startsWith(Assertion.LIVE_RATIO)) {
            return "; modes.csv lists the ratios of this run";
        }
        if (!figure.startsWith(Assertion.MEASURE)) {
            String mode = finding.setting().point().values().getOrDefault("mode", "");
            return mode.isEmpty() ? "" : " in mode " + mode + "; add 'where mode != " + mode + "'";
        }
        if (finding.figures().containsKey(figure)) {
            return " in every seed";
        }
        return Nearest.of(figure, new TreeSet<>(finding.figures().keySet()))
                .map(near -> "; did you mean " + near + "?")
                .orElse("; measures-summary.csv lists the measures of this run");
    }

    /** Returns the text that follows the setting in a message. */
    @Override
    public String toString() {
        return implied.isEmpty() ? "" : ", " + implied;
    }
}
