package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.Metrics;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.report.results.RunPeriod;
import egoist.sim.report.results.Series;
import egoist.sim.report.results.Trend;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The sentence and the notes follow from the table, for random tables with ties, missing values, missing paths and noise in the
 * other policies.
 */
class SentenceTest {
    private static final List<String> UNITS = List.of("ms", "% of peers", "L1/s");

    private static Candidate candidate(Treatment treatment, int seeds, boolean byCost, SplitMix64 random) {
        double level = 100 + 20 * random.nextInt(3);
        double noise = new double[] {0, 1, 1, 300}[random.nextInt(4)];
        int absent = random.nextInt(6) > 0 ? 0 : 1 + random.nextInt(seeds);
        double missing = random.nextInt(4) == 0 ? 5 : 0;
        List<Integer> all = IntStream.range(0, seeds).boxed().toList();
        SeedValues values = SeedValues.of(
                all, Integer::intValue, seed -> seed < absent ? Double.NaN : level + noise * random.nextDouble());
        double paths = values.average() + (treatment.widerIsBetter() ? 10 : -10) * missing;
        Trend trend = random.nextInt(6) == 0
                ? new Trend(
                        ResultColumn.COST,
                        treatment.widerIsBetter() ? 400 : -400,
                        new Series(Map.of()),
                        new RunPeriod(true, 39, 40, 0, 1, false),
                        false)
                : Trend.NONE;
        return new Candidate(
                treatment,
                values,
                Set.copyOf(all),
                byCost ? Map.of(ExtraColumns.NO_PATH, values.map(value -> missing)) : Map.of(),
                WorstCaseEstimate.UNKNOWN,
                false,
                "",
                Map.of(),
                new Candidate.Paths(paths, missing, trend, 0),
                MessageAdvice.UNKNOWN);
    }

    private static ComparisonResult result(List<Candidate> candidates, ResultColumn outcome) {
        return ComparisonResult.of(
                candidates,
                ComparisonSettings.DEFAULT,
                new Judge(outcome, Ranking.LEVEL, 0, (treatment, seeds) -> Pairing.BY_SEED),
                true,
                false);
    }

    @Test
    void itAgreesWithEveryVerdictAndStatesEveryCaveat() {
        List<String> metrics = List.copyOf(Metrics.registry().names());
        Set<Caveat> seen =
                EnumSet.of(Caveat.STAYS_SPLIT, Caveat.SPLIT_BEFORE, Caveat.AHEAD_BY_SHORTFALL, Caveat.REVERSED);
        for (int seed = 0; seed < Effort.cases(400, 20_000); seed++) {
            SplitMix64 random = new SplitMix64(seed);
            String metric = metrics.get(random.nextInt(metrics.size()));
            String unit = UNITS.get(random.nextInt(UNITS.size()));
            boolean byCost = random.nextBoolean();
            int seeds = 2 + random.nextInt(6);
            List<Candidate> candidates = IntStream.range(0, 2 + random.nextInt(4))
                    .mapToObj(i -> candidate(new Treatment("p" + i, 2, 9, metric, Point.NONE), seeds, byCost, random))
                    .toList();
            ComparisonResult result = result(
                    candidates,
                    byCost
                            ? ResultColumn.COST
                            : new OwnOutcome("dial-cost", unit, random.nextBoolean(), false, "m.py")
                                    .describe("dial-cost", false)
                                    .column(false));
            List<ComparisonResult.Entry> entries = result.entries().toList();
            String sentence = new RankingText(result).conclusion();
            String printed = new RankingTable(result).print(false, true, false, 80);
            String where = "seed " + seed + ": " + printed;
            entries.forEach(entry ->
                    assertEquals(entry.verdict() == Verdict.BEST, sentence.equals(entry.name() + " is best."), where));
            assertEquals(entries.get(0).verdict() != Verdict.BEST, printed.endsWith(sentence + "\n"), where);
            checkLayout(printed, where);
            if (entries.get(0).competes()) {
                checkPaths(result, byCost, where);
            }
            entries.forEach(entry -> seen.addAll(entry.caveats()));
        }
        assertEquals(EnumSet.allOf(Caveat.class), seen);
    }

    /** A caption of one line, one table, notes of at most two lines, and at most one sentence. */
    private static void checkLayout(String printed, String where) {
        assertTrue(
                printed.matches("[^\n]+ is better\\)\n\npolicy  [^\n]+\n(p\\d  [^\n]+\n)+"
                        + "(\n(note: [^\n]+\n(  [^\n]+\n)?)*([^\n.]+\\.\n)?)?"),
                where);
        assertTrue(printed.lines().allMatch(line -> line.length() <= 80), where);
    }

    private static void checkPaths(ComparisonResult result, boolean byCost, String where) {
        List<ComparisonResult.Entry> ranked =
                result.entries().filter(ComparisonResult.Entry::competes).toList();
        Candidate.Paths ofLeader = ranked.get(0).candidate().paths();
        int sign = ranked.get(0).treatment().widerIsBetter() ? -1 : 1;
        List<Candidate.Paths> ofRivals =
                ranked.stream().skip(1).map(entry -> entry.candidate().paths()).toList();
        String said = Note.texts(new RankingNotes(result).brief()).toString();
        assertEquals(
                byCost && ofRivals.stream().anyMatch(paths -> sign * paths.cost() < sign * ofLeader.cost()),
                said.contains("missing paths decide the order"),
                where);
        assertTrue(ofLeader.missingPercent() == 0 || said.contains("some pairs have no path"), where);
        assertEquals(
                result.entries().anyMatch(entry -> entry.trend().change() != 0),
                said.contains("has not settled"),
                where);
        List<String> notes = new RankingNotes(result).all();
        result.entries()
                .forEach(entry -> assertEquals(
                        entry.candidate().paths().missingPercent() > 0,
                        notes.stream().anyMatch(note -> note.contains("no path") && note.contains(entry.name())),
                        where));
    }

    @ParameterizedTest
    @CsvSource({
        "0.04, 0.04, 0, false",
        "0.04, 0.5, 0, true",
        "3, 3, 0, true",
        "0.04, 0.04, 0.1, false",
        "0.04, 0.04, 20, true"
    })
    void missingPathsMatterIfTheyAreManyOrUnequalOrDominateTheCost(
            double first, double second, double penalty, boolean matters) {
        List<Candidate> candidates = new ArrayList<>();
        for (double missing : new double[] {first, second}) {
            double cost = 50 + 50 * candidates.size();
            SeedValues values = SeedValues.of(List.of(0, 1, 2), Integer::intValue, seed -> cost + penalty + seed - 1);
            candidates.add(new Candidate(
                    new Treatment("p" + cost, 2, 9, "delay", Point.NONE),
                    values,
                    Set.of(),
                    Map.of(ExtraColumns.NO_PATH, values.map(value -> missing)),
                    WorstCaseEstimate.UNKNOWN,
                    false,
                    "",
                    Map.of(),
                    new Candidate.Paths(cost, missing, Trend.NONE, 0),
                    MessageAdvice.UNKNOWN));
        }
        RankingNotes notes = new RankingNotes(result(candidates, ResultColumn.COST));

        assertEquals(matters, notes.brief().stream().anyMatch(note -> note.kind() == NoteKind.NO_PATH));
        assertTrue(notes.all().get(0).matches("some pairs have no path with [^,]*; set .*"), notes.all()::toString);
    }
}
