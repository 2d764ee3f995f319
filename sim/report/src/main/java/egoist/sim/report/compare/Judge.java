package egoist.sim.report.compare;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether one alternative B, such as a neighbour selection policy, has a significantly better result than
 * another alternative A. All of the simulator's rankings use this test, which is a t-test of the {@link Gaps}.
 *
 * <p>A mean can be misleadingly good because it omits failures, such as undelivered messages or pairs of peers without
 * a path. An alternative with many more failures than the other is therefore never declared better. An alternative with
 * slightly more failures must still lead after each extra failure is given a worst-case value, such as the message's
 * deadline.
 *
 * @param level the significance level for the adjusted p-values
 * @param tolerance differences up to this share of A's mean do not count
 * @param pairing tells how the given seeds of a treatment can be compared
 */
public record Judge(
        ResultColumn outcome, double level, double tolerance, BiFunction<Treatment, List<Integer>, Pairing> pairing) {
    /** A shortfall in delivery, in percentage points, above which a candidate cannot win, even if the shortfall is not significant. */
    static final double LARGE_SHORTFALL = 1;

    /** A mean shortfall above this fails a comparison, however much the seeds differ. */
    static final double SEVERE_SHORTFALL = 10;

    /** The outcomes that are themselves a share delivered or missed, and so have no such column beside them. */
    private static final String SHARES =
            "(messages-delivered-share|propagation-reached|(unreachable(-to)?|\\w+-missed)-share)(:.*)?";

    record Pair(Candidate a, Candidate b) {
        /** Returns a key that is equal for the pairs (a, b) and (b, a). */
        Set<Treatment> key() {
            return Set.copyOf(List.of(a.treatment(), b.treatment()));
        }

        /** Returns the values of one side. If either time counts its lost messages, both must. */
        SeedValues values(Candidate side) {
            return a.cutOff() || b.cutOff() ? side.countingLost() : side.values();
        }
    }

    /** @param pValue adjusted for the family of tests */
    record Significance(double pValue, boolean tolerated) {}

    /**
     * Tests pairs as one family, with Holm's correction for their number. A difference counts once, and its first pair decides
     * which mean the tolerance refers to. Pairs with the same values count once too, as those of two policies do in a
     * sweep over the parameter of a third.
     */
    Map<Set<Treatment>, Significance> family(List<Pair> pairs) {
        Map<Set<Treatment>, Pair> distinct = new LinkedHashMap<>();
        pairs.forEach(pair -> distinct.putIfAbsent(pair.key(), pair));
        List<Pair> members = List.copyOf(distinct.values());
        Map<Object, Integer> places = new HashMap<>();
        double[] unadjusted = new double[members.size()];
        int[] place = new int[members.size()];
        List<TestedGap> tests = new ArrayList<>();
        for (int i = 0; i < place.length; i++) {
            Pair pair = members.get(i);
            tests.add(test(pair, pair::values, Gaps::of));
            double p =
                    whyUntested(pair).isEmpty() ? Math.max(tests.get(i).pValue(), pValueOfShortfall(pair)) : Double.NaN;
            Object data = List.of(Set.copyOf(List.of(pair.values(pair.a), pair.values(pair.b))), p);
            place[i] = Objects.requireNonNullElse(places.putIfAbsent(data, i), i);
            unadjusted[i] = place[i] == i ? p : Double.NaN;
        }
        double[] adjusted = holm(unadjusted);
        Map<Set<Treatment>, Significance> family = new HashMap<>();
        for (int i = 0; i < place.length; i++) {
            family.put(
                    members.get(i).key(),
                    new Significance(
                            adjusted[place[i]],
                            Math.abs(tests.get(i).change(level).value()) <= tolerance));
        }
        return family;
    }

    /** Returns a row, with B's treatment, for each of a family's pairs that has values in common. */
    List<Difference> rows(List<Pair> pairs, Map<Set<Treatment>, Significance> family) {
        return pairs.stream()
                .map(pair ->
                        row(pair, test(pair, pair::values, Gaps::of), Objects.requireNonNull(family.get(pair.key()))))
                .filter(row -> !Double.isNaN(row.difference().mean()))
                .toList();
    }

    /** Returns whether a candidate has a shortfall against another that is large or significant. */
    boolean deliversLess(Candidate candidate, Candidate other) {
        return hasLargeShortfall(candidate, other) || hasSignificantShortfall(candidate, other);
    }

    static boolean hasLargeShortfall(Candidate candidate, Candidate other) {
        return shortfall(candidate, other) > LARGE_SHORTFALL + Welch.ROUNDING && !candidate.cannotDifferFrom(other);
    }

    /**
     * Returns whether a shortfall fails a comparison without a test: if it is large in every seed, or severe on average. A few seeds
     * can hardly make even the loss of half of all paths significant.
     *
     * @param tolerance applies only if the outcome is the share in question
     */
    static boolean hasFailingShortfall(Candidate candidate, Candidate other, ResultColumn outcome, double tolerance) {
        boolean isOutcome = MeasureLabels.plain(outcome.name()).matches(SHARES);
        double points = Outcomes.moreIsBetter(outcome, other.treatment().metric()) ? 100 : -100;
        Function<Candidate, SeedValues> delivery = each -> isOutcome
                ? each.values().map(share -> points * share)
                : each.countingMissingPaths().of(ExtraColumns.DELIVERED);
        SeedValues own = delivery.apply(candidate);
        SeedValues others = delivery.apply(other);
        double mean = others.average() - own.average();
        if (isOutcome && mean <= tolerance * Math.abs(others.average())) {
            return false;
        }
        List<Integer> common = own.common(others);
        double[] bySeed = common.isEmpty()
                ? own.map(delivered -> others.average() - delivered).values(own.seeds())
                : others.with(own, (more, less) -> more - less).values(common);
        double least = Arrays.stream(bySeed).reduce(mean, Math::min);
        return (mean > SEVERE_SHORTFALL + Welch.ROUNDING || least > LARGE_SHORTFALL + Welch.ROUNDING)
                && !candidate.cannotDifferFrom(other);
    }

    /**
     * Returns the percentages in which a candidate can fall short of another. A message is missing from a time even if
     * only some of its receivers lack it, so a few missing deliveries can hide many slow messages.
     */
    private static Stream<Function<Candidate, SeedValues>> shares(Candidate candidate, Candidate other) {
        Function<Candidate, SeedValues> delivered = each -> each.of(ExtraColumns.DELIVERED);
        return Double.isNaN(candidate.mean(ExtraColumns.LOST) + other.mean(ExtraColumns.LOST)) || candidate.cutOff()
                ? Stream.of(delivered)
                : Stream.of(delivered, each -> each.of(ExtraColumns.LOST).map(lost -> 100 - lost));
    }

    /** Returns the largest shortfall in percentage points. */
    static double shortfall(Candidate candidate, Candidate other) {
        return shares(candidate, other)
                .mapToDouble(share ->
                        share.apply(other).average() - share.apply(candidate).average())
                .max()
                .orElseThrow();
    }

    /** Each pair is tested alone: Holm's correction would let more candidates win, the more rows a table has. */
    private boolean hasSignificantShortfall(Candidate candidate, Candidate other) {
        // A shortfall is a difference in percentage points.
        return shares(candidate, other)
                .map(share -> test(new Pair(other, candidate), share, (a, b) -> new Gaps(a, b, false)))
                .anyMatch(this::isSignificantDrop);
    }

    private boolean isSignificantDrop(TestedGap test) {
        double shortfall = -test.difference().mean();
        // The same shortfall in every seed counts even if the seeds are few, because it can only prevent a win.
        boolean constant = test.difference().halfWidth() <= Welch.ROUNDING * shortfall;
        return shortfall > 0 && (constant || test.pValue() < level);
    }

    /**
     * Returns whether a significant shortfall keeps a candidate from being ranked with another. A small one does so only if it
     * may explain a lead, or if its effect is unknown.
     */
    boolean isBarredBy(Candidate candidate, Candidate other) {
        if (!(shortfall(candidate, other) > 0) || candidate.cannotDifferFrom(other)) {
            return false;
        }
        boolean matters = leads(candidate.values(), other)
                ? !keepsLead(candidate, other)
                : hasLargeShortfall(candidate, other)
                        || !filled(candidate, other).isComplete();
        return matters && hasSignificantShortfall(candidate, other);
    }

    /** Returns the values of a candidate if its missing results beyond those of another count as the worst; NaN if that is unknown. */
    SeedValues filled(Candidate candidate, Candidate other) {
        double share = shares(candidate, other)
                .mapToDouble(each ->
                        1 - each.apply(candidate).average() / each.apply(other).average())
                .reduce(0, Math::max);
        return candidate.missing().filled(candidate.values(), share, other.missing(), moreIsBetter(other));
    }

    private boolean keepsLead(Candidate candidate, Candidate other) {
        return !hasLargeShortfall(candidate, other) && leads(filled(candidate, other), other);
    }

    private boolean leads(SeedValues values, Candidate other) {
        return (values.average() - other.values().average()) * (moreIsBetter(other) ? 1 : -1) > 0;
    }

    /** Returns whether a seed has the worst possible value, as when the policy never converged. */
    boolean isNever(Candidate candidate) {
        return candidate
                .values()
                .bySeed()
                .containsValue(moreIsBetter(candidate) ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
    }

    boolean moreIsBetter(Candidate candidate) {
        return Outcomes.moreIsBetter(outcome, candidate.treatment().metric());
    }

    /**
     * If a candidate leads despite a shortfall, returns the p-value of the lead that remains when its missing
     * deliveries count as the worst. Returns 0 if there is no such lead.
     */
    private double pValueOfShortfall(Pair pair) {
        return Math.max(pValueOfShortfall(pair, pair.a, pair.b), pValueOfShortfall(pair, pair.b, pair.a));
    }

    private double pValueOfShortfall(Pair pair, Candidate less, Candidate more) {
        return keepsLead(less, more) && deliversLess(less, more)
                ? test(pair, each -> each.equals(less) ? filled(less, more) : each.values(), Gaps::of)
                        .pValue()
                : 0;
    }

    private TestedGap test(
            Pair pair, Function<Candidate, SeedValues> column, BiFunction<double[], double[], Gaps> scale) {
        SeedValues ofA = column.apply(pair.a);
        SeedValues ofB = column.apply(pair.b);
        List<Integer> common = ofA.common(ofB);
        Pairing how = pairing.apply(pair.b.treatment(), common);
        double[] a = ofA.values(how.paired() ? common : ofA.seeds());
        double[] b = ofB.values(how.paired() ? common : ofB.seeds());
        if (DoubleStream.concat(Arrays.stream(a), Arrays.stream(b)).anyMatch(Double::isInfinite)) {
            return TestedGap.ofRanks(how, a, b);
        }
        boolean fixed = how.paired() && hasFixedLinks(pair.a) && hasFixedLinks(pair.b);
        boolean certain = TestedGap.areDistantConstants(a, b) || (fixed && isConstantCost(a) && isConstantCost(b));
        return TestedGap.of(how, a, b, scale.apply(a, b), certain);
    }

    /** Nothing is drawn for such links, so on one network their costs do not repeat by chance. */
    private static boolean hasFixedLinks(Candidate candidate) {
        String policy = candidate.treatment().policy();
        return List.of(OverlayRows.TODAY, UntouchedLinks.START).contains(policy)
                || Treatment.isMesh(policy)
                || PolicyProfile.orOwn(policy).has(PolicyProfile.Trait.PLANS_CHANGES);
    }

    private boolean isConstantCost(double[] values) {
        return (ResultColumn.COST.isCalled(outcome.name()) || ResultColumn.PATH_COST.isCalled(outcome.name()))
                && TestedGap.areEqual(values);
    }

    private static Optional<Difference.Verdict> whyUntested(Pair pair) {
        if (!pair.b.values().isComplete()) {
            return Optional.of(Difference.Verdict.INCOMPLETE);
        }
        if (!pair.a.values().isComplete()) {
            return Optional.of(Difference.Verdict.REFERENCE_INCOMPLETE);
        }
        return Optional.of(Difference.Verdict.CANNOT_DIFFER).filter(verdict -> pair.b.cannotDifferFrom(pair.a));
    }

    private Difference row(Pair pair, TestedGap test, Significance significance) {
        double difference = test.difference().mean();
        double p = significance.pValue;
        Difference.Verdict byOutcome = Difference.Verdict.SAME;
        if (difference != 0 && Double.isNaN(p)) {
            byOutcome = Difference.Verdict.TOO_FEW;
        } else if (difference * test.tested().mean() > 0 && p < level && !significance.tolerated) {
            // One large seed can move the mean against the ratios, and then neither side wins.
            byOutcome = (difference > 0) == moreIsBetter(pair.b) ? Difference.Verdict.BETTER : Difference.Verdict.WORSE;
        }
        if (isNever(pair.b) && !isNever(pair.a) && byOutcome != Difference.Verdict.WORSE) {
            byOutcome = Difference.Verdict.NEVER;
        }
        Difference.Verdict verdict = test.sameNetwork()
                ? whyUntested(pair).orElse(verdict(pair, byOutcome))
                : Difference.Verdict.OTHER_NETWORK;
        return new Difference(
                pair.b.treatment(),
                test.meanA(),
                test.meanB(),
                test.agreeingDifference(level),
                test.tested(),
                test.change(level),
                p,
                verdict);
    }

    private Difference.Verdict verdict(Pair pair, Difference.Verdict byMeans) {
        // A lower bound can lose, but it can neither win nor be equal.
        boolean open = (pair.b.cutOff() && byMeans != Difference.Verdict.WORSE)
                || (pair.a.cutOff() && byMeans != Difference.Verdict.BETTER);
        Difference.Verdict verdict = open ? Difference.Verdict.CUT_OFF : byMeans;
        if ((verdict == Difference.Verdict.BETTER && keepsLead(pair.b, pair.a))
                || (verdict == Difference.Verdict.WORSE && keepsLead(pair.a, pair.b))) {
            return verdict;
        }
        if (verdict != Difference.Verdict.WORSE && hasSignificantShortfall(pair.b, pair.a)) {
            return Difference.Verdict.DELIVERS_LESS;
        }
        if (verdict != Difference.Verdict.BETTER && hasSignificantShortfall(pair.a, pair.b)) {
            return Difference.Verdict.DELIVERS_MORE;
        }
        boolean winnerFallsShort = (verdict == Difference.Verdict.BETTER && hasLargeShortfall(pair.b, pair.a))
                || (verdict == Difference.Verdict.WORSE && hasLargeShortfall(pair.a, pair.b));
        return winnerFallsShort ? Difference.Verdict.SAME : verdict;
    }

    /** Returns the two-sided p-value of a paired t-test; see {@link TestedGap#pairedP}. */
    public static double pValue(double[] differences) {
        return TestedGap.pairedP(differences);
    }

    /** Adjusts p-values by Holm's step-down method. NaN values stay NaN and do not count as tests. */
    public static double[] holm(double[] p) {
        int[] order = IntStream.range(0, p.length)
                .filter(i -> !Double.isNaN(p[i]))
                .boxed()
                .sorted((i, j) -> Double.compare(p[i], p[j]))
                .mapToInt(Integer::intValue)
                .toArray();
        double[] adjusted = p.clone();
        double largest = 0;
        for (int rank = 0; rank < order.length; rank++) {
            largest = Math.max(largest, Math.min(1, (order.length - rank) * p[order[rank]]));
            adjusted[order[rank]] = largest;
        }
        return adjusted;
    }
}
