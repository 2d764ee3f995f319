package egoist.sim.report.compare;

import egoist.sim.assertion.Assertion;
import egoist.sim.assertion.Assertion.Finding;
import egoist.sim.assertion.AssertionCaveats;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.NumberText;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.Outcomes;
import egoist.sim.result.RecordNames;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Checks the {@code assert} block of a scenario file against the results in a result folder. It applies the same
 * safeguards as the simulator's rankings, so that a misleading mean cannot satisfy an assertion. A mean can mislead if
 * some random seeds have no value, if a deadline cut the measurement short, or if the mean omits undelivered messages.
 */
public final class Assertions implements AssertionCaveats {
    private final ObservationTable observations;
    private final String reference;

    /** Whether the folder holds only one shard of a run, which lacks seeds by design. */
    private final boolean isPart;

    private Assertions(ResultFolder folder, String reference) {
        this.observations = ObservationTable.of(folder, true);
        this.isPart = !folder.manifest().path("shard").asString("").isEmpty();
        this.reference = reference;
    }

    /** Returns the outcome of each of a scenario's assertions on the results of its run. */
    public static List<Assertion.Outcome> check(Scenario scenario, ResultFolder folder) {
        if (scenario.assertions().isEmpty()) {
            return List.of();
        }
        Assertions results = new Assertions(folder, scenario.reference());
        List<Finding> findings = results.findings(ModeSummary.of(folder));

        return scenario.assertions().stream()
                .map(assertion -> assertion.check(findings, scenario.mode().toString(), results))
                .toList();
    }

    /** Returns whether an assertion names a count that the results lack. A part of a run takes such a count as 0. */
    public static boolean nameUnknownCount(Scenario scenario, ResultFolder folder) {
        List<String> counts = scenario.assertions().stream()
                .flatMap(assertion -> assertion.measures().stream())
                .filter(name -> name.endsWith(RecordNames.COUNT))
                .toList();
        return !counts.isEmpty() && !ObservationTable.of(folder, true).names().containsAll(counts);
    }

    private List<Finding> findings(ModeSummary modes) {
        Map<Treatment, Map<String, Double>> ratios = new HashMap<>();
        modes.rows()
                .forEach(row -> ratios.computeIfAbsent(
                                new ComparedAxis(Mode.KEY).with(Mode.LIVE.toString(), row.treatment()),
                                live -> new HashMap<>())
                        .put(Assertion.liveRatio(row.figure()), row.ratio().mean()));
        List<Finding> findings = new ArrayList<>();
        for (Treatment of : observations.treatments()) {
            Assertion.Setting at = new Assertion.Setting(of.metric(), of.peers(), of.degree(), of.point());
            Map<String, Double> figures = new HashMap<>(ratios.getOrDefault(of, Map.of()));
            for (String name : observations.names()) {
                OutcomeValues outcome = new OutcomeValues(observations, of, name);
                if (Outcomes.figure(name).isPresent()) {
                    figures.put(name, outcome.values().average());
                } else if (outcome.exists()) {
                    SeedValues values = outcome.values();
                    figures.put(Assertion.measure(name, ""), values.isComplete() ? values.average() : Double.NaN);
                }
            }
            Treatment base = new Treatment(reference, of.degree(), of.peers(), of.metric(), of.point());
            figures.put(
                    "ratio",
                    values(of, "cost", "").ratioTo(values(base, "cost", "")).mean());
            findings.add(new Finding(of.policy(), at, figures));
            for (String group : observations.groups()) {
                Map<String, Double> own = new HashMap<>();
                GroupColumns.ALL.forEach(column ->
                        own.put(column.name(), values(of, column.name(), group).average()));
                own.values().removeIf(value -> value.isNaN());
                findings.add(new Finding(of.policy(), at, own, group));
            }
        }
        return findings;
    }

    private SeedValues values(Treatment treatment, String name, String group) {
        return outcome(treatment, name, group).values();
    }

    private OutcomeValues outcome(Treatment treatment, String name, String group) {
        String label = name.endsWith("-ms") && !group.isEmpty() ? observations.labelOfGroupTimes(treatment) : "";
        return new OutcomeValues(
                observations,
                treatment,
                group.isEmpty() ? name : MeasureLabels.labelled(label, name) + ObservationTable.OF_GROUP + group);
    }

    @Override
    public Optional<Caveat> about(Term term, Collection<Term> others) {
        if (term.figure().startsWith("live-ratio")) {
            return Optional.empty();
        }
        Candidate own = candidate(term);
        String subject =
                term.figure() + " of " + (term.policy() + " " + term.group()).strip() + " (" + term.setting() + ")";
        if (!term.group().isEmpty()
                && name(term).endsWith("-ms")
                && ComparisonSettings.hasOnlyMessages(observations.names())) {
            return Optional.of(new Caveat(
                    subject
                            + " is the time of a message that nobody published; use a term like measure(messages-reception-p90-ms:group-"
                            + term.group() + ")",
                    Double.NaN));
        }
        if (!own.values().isComplete()) {
            return Optional.of(new Caveat(subject + " lacks some seeds", Double.NaN));
        }
        if (own.values().infinite() > 0) {
            return Optional.of(new Caveat(subject + " is infinite in some seeds", Double.NaN));
        }
        String cause = name(term).equals(RecoveryMeasures.RECOVERY) ? "the end of the run" : "the deadline";
        return own.cutOff()
                ? Optional.of(new Caveat(subject + " was cut off by " + cause, Double.POSITIVE_INFINITY))
                : shortfall(term, subject, others);
    }

    /** Returns a caveat if a term leaves out more paths or messages than those that it is compared with. */
    private Optional<Caveat> shortfall(Term term, String subject, Collection<Term> all) {
        Shortfalls shortfalls = new Shortfalls(observations.column(name(term), false));
        Candidate own = candidate(term);
        if (term.figure().equals("ratio")) {
            Candidate base = candidate(new Term("cost", reference, "", term.setting()));
            double ratio = bySeed(term).average();
            return shortfalls
                    .worst(own, List.of(base))
                    .map(cost -> new Caveat(
                            covers(subject, own), ratio * cost / own.values().average()))
                    .or(() -> shortfalls
                            .worst(base, List.of(own))
                            .map(cost -> new Caveat(
                                    covers(subject + " refers to " + reference + ", which", base),
                                    ratio * base.values().average() / cost)));
        }
        List<Candidate> others = all.stream()
                .filter(other -> !other.equals(term) && kind(other).equals(kind(term)))
                .map(this::candidate)
                .toList();
        return (others.isEmpty() ? shortfalls.worstAlone(own) : shortfalls.worst(own, others))
                .map(worst -> new Caveat(covers(subject, own), worst));
    }

    private static String covers(String subject, Candidate own) {
        return subject + " covers only the " + NumberText.fixed(Shortfalls.coveredPercent(own), 2)
                + " % that were delivered";
    }

    @Override
    public OptionalDouble delivered(Term term) {
        return DoubleStream.of(
                        term.figure().startsWith("live-ratio")
                                ? 100
                                : candidate(term).mean(ExtraColumns.DELIVERED))
                .filter(percent -> percent < 100 - Judge.LARGE_SHORTFALL)
                .findAny();
    }

    @Override
    public boolean isUnclear(Collection<Term> terms, ToDoubleFunction<ToDoubleFunction<Term>> margin) {
        if (terms.isEmpty() || terms.stream().anyMatch(term -> term.figure().startsWith("live-ratio"))) {
            return false;
        }
        Map<Term, SeedValues> values =
                terms.stream().collect(Collectors.toMap(term -> term, this::bySeed, (one, same) -> one));
        double[] margins = values.values().iterator().next().seeds().stream()
                .mapToDouble(seed -> margin.applyAsDouble(
                        term -> values.getOrDefault(term, SeedValues.NONE).at(seed)))
                .filter(Double::isFinite)
                .toArray();
        boolean untested = margins.length == 1 && values.size() > 1;
        List<double[]> sides =
                values.values().stream().map(each -> each.values(each.seeds())).toList();
        boolean constant = TestedGap.areEqual(margins)
                && (sides.size() == 1
                        || (sides.size() == 2 && TestedGap.areDistantConstants(sides.get(0), sides.get(1))));
        return !constant
                && Arrays.stream(margins).anyMatch(each -> each != 0)
                && (untested || Judge.pValue(margins) >= Ranking.LEVEL);
    }

    @Override
    public boolean hasOneSeed(Term term) {
        return bySeed(term).seeds().size() == 1;
    }

    private SeedValues bySeed(Term term) {
        Candidate own = candidate(term);
        Treatment of = own.treatment();
        Treatment base = new Treatment(reference, of.degree(), of.peers(), of.metric(), of.point());
        return term.figure().equals("ratio")
                ? own.values().with(values(base, "cost", ""), (cost, other) -> cost / other)
                : own.values();
    }

    private static String name(Term term) {
        return term.figure().replaceFirst("^measure\\((.*)\\)$", "$1").replaceFirst("^ratio$", "cost");
    }

    /** Terms of one kind differ at most in their application, class or group. */
    private static String kind(Term term) {
        return MeasureLabels.plain(name(term)).replaceFirst(ObservationTable.OF_GROUP + ".*", "");
    }

    private Candidate candidate(Term term) {
        Assertion.Setting at = term.setting();
        Treatment treatment = new Treatment(term.policy(), at.degree(), at.peers(), at.metric(), at.point());
        String omits = observations.outcome(name(term)).omits();
        return outcome(treatment, name(term), term.group())
                .candidate(treatment, omits, "")
                .among(isPart ? Set.of() : observations.planned(treatment));
    }
}
