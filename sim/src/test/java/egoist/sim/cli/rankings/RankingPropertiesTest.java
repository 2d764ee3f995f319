package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.cli.Run;
import egoist.sim.report.NumberText;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.Difference;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankingNotes;
import egoist.sim.report.compare.RankingText;
import egoist.sim.report.compare.Verdict;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.report.plot.LatexTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Properties that every ranking has, tested on generated results. A failure names its seed. */
@Tag("slow")
class RankingPropertiesTest {
    private static final int CASES = Effort.cases(60, 3_000);

    @TempDir
    private Path folder;

    private static ComparisonResult result(Path results) {
        return FolderComparisons.stored(new ResultFolder(results), note -> fail(note))
                .orElseThrow();
    }

    private static ComparisonResult.Entry entry(ComparisonResult result, String name) {
        return result.entries()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static int rank(Verdict verdict) {
        return switch (verdict) {
            case BEST, NONE -> 2;
            case UNCLEAR, UNTESTED, CANNOT_DIFFER -> 1;
            case WORSE, CUT_OFF, DELIVERS_LESS, NEVER, INCOMPLETE, BOUND, REFERENCE -> 0;
        };
    }

    /** Whatever is removed, the time of the rest becomes much shorter. */
    @Test
    void removingDeliveriesOrSeedsNeverImprovesAVerdict() throws IOException {
        int lowered = 0;
        for (int seed = 0; seed < CASES; seed++) {
            SplitMix64 random = new SplitMix64(seed);
            GeneratedResults results = new GeneratedResults(random, 2 + random.nextInt(3), true);
            Verdict before = entry(result(results.asAxis(folder)), "v0").verdict();
            List<GeneratedResults.Seed> own = results.values.get(0);
            double share = new double[] {0.002, 0.02, 0.4}[random.nextInt(3)];
            int kind = random.nextInt(3);
            own.replaceAll(each -> new GeneratedResults.Seed(
                    each.time() / 2,
                    each.delivered() * (kind == 0 ? 1 - share : 1),
                    each.skipped() + (kind == 1 ? share : 0),
                    each.cutOff()));
            if (kind == 2) {
                own.set(0, new GeneratedResults.Seed(Double.NaN, 1, 0, false));
            }
            Verdict after = entry(result(results.asAxis(folder)), "v0").verdict();
            assertTrue(rank(after) <= rank(before), "seed " + seed + ": " + before + " became " + after);
            lowered += rank(after) < rank(before) ? 1 : 0;
        }
        assertTrue(lowered > CASES / 10, "cases in which the verdict fell: " + lowered);
    }

    /** v0 leads by 80 ms. The deadline of 10 s explains that lead from a shortfall of about 0.8 % on. */
    @Test
    void moreSeedsBarAValueOnlyIfItsShortfallCanExplainItsLead() throws IOException {
        int excused = 0;
        for (int seed = 0; seed < CASES / 4; seed++) {
            SplitMix64 random = new SplitMix64(seed);
            boolean harmless = seed % 3 > 0;
            double shortfall = harmless ? random.nextDouble(0.0002, 0.004) : random.nextDouble(0.012, 0.3);
            GeneratedResults results = new GeneratedResults(random, 2, false);
            results.deadline = 10_000;
            results.values.forEach(List::clear);
            for (int seeds : new int[] {2, 4, 12, 40}) {
                while (results.values.get(0).size() < seeds) {
                    double network = 300 + random.nextInt(200);
                    double delivered = 1 - shortfall * random.nextDouble(0.9, 1.1);
                    results.values
                            .get(0)
                            .add(new GeneratedResults.Seed(network + random.nextInt(9), delivered, 0, false));
                    results.values.get(1).add(new GeneratedResults.Seed(network + 80, 1, 0, false));
                }
                ComparisonResult.Entry own = entry(result(results.asAxis(folder)), "v0");
                String where = "seed " + seed + " with " + seeds + " seeds";
                assertEquals(harmless, result(folder).settings().get(0).leader().equals(own), where);
                // Two seeds may be too few to make even a large shortfall significant.
                assertTrue(harmless == own.competes() || (seeds == 2 && own.verdict() == Verdict.UNCLEAR), where);
                assertTrue(!harmless || seeds < 4 || own.verdict() == Verdict.BEST, "seed " + seed);
                List<String> notes = new RankingNotes(result(folder)).all();
                assertEquals(own.excused(), notes.toString().contains("the ranking includes v0"), notes::toString);
                excused += own.excused() ? 1 : 0;
            }
        }
        assertTrue(excused > CASES / 4, "significant shortfalls that were ranked: " + excused);
    }

    @Test
    void theOrderOfTheValuesChangesNoVerdictOrNote() throws IOException {
        for (int seed = 0; seed < CASES; seed++) {
            GeneratedResults results = new GeneratedResults(new SplitMix64(seed), 3 + seed % 4, true);
            results.deadline = 600 * (seed % 3);
            ComparisonResult given = result(results.asAxis(folder));
            ComparisonResult reversed = result(results.reversed(folder));
            given.entries().forEach(entry -> assertEquals(entry, entry(reversed, entry.name())));
            assertEquals(new RankingNotes(given).all(), new RankingNotes(reversed).all(), "seed " + seed);
            assertEquals(new RankingText(given).conclusion(), new RankingText(reversed).conclusion(), "seed " + seed);
        }
    }

    @Test
    void aDifferenceHasOneVerdictWhateverTheReference() throws IOException {
        Set<Boolean> seen = new HashSet<>();
        for (int seed = 0; seed < CASES; seed++) {
            GeneratedResults results = new GeneratedResults(new SplitMix64(seed), 6, false);
            results.values.forEach(
                    seeds -> seeds.replaceAll(each -> new GeneratedResults.Seed(each.time(), 1, 0, false)));
            ResultFolder written = new ResultFolder(results.asAxis(folder));
            ComparisonSettings comparison = result(folder).comparison().with("against", "v0");
            double tolerance = seed % 2 * 0.1;
            for (ComparisonResult result : List.of(
                    FolderComparisons.of(written, comparison, 0.05, tolerance),
                    FolderComparisons.ofDifferences(written, comparison, 0.05, tolerance))) {
                Difference lead = result.entries().findFirst().orElseThrow().change();
                if (lead != null) {
                    boolean significant = lead.verdict() == Difference.Verdict.BETTER;
                    assertEquals(significant, entry(result, "v0").verdict() == Verdict.WORSE, "seed " + seed);
                    seen.add(significant);
                }
            }
        }
        assertEquals(Set.of(true, false), seen);
    }

    @Test
    void seedsAreAdvisedOnlyForADifferenceFromTheReference() throws IOException {
        int advised = 0;
        for (int seed = 0; seed < CASES; seed++) {
            GeneratedResults results = new GeneratedResults(new SplitMix64(seed), 6, false);
            ResultFolder written = new ResultFolder(results.asAxis(folder));
            ComparisonSettings comparison = result(folder).comparison().with("against", "v0");
            for (Note note : new RankingNotes(FolderComparisons.ofDifferences(written, comparison, 0.05, 0)).brief()) {
                if (note.kind() == NoteKind.FEW_SEEDS) {
                    assertTrue(note.text().contains("v0"), "seed " + seed + ": " + note.text());
                    advised++;
                }
            }
        }
        assertTrue(advised > CASES / 10, "cases with advice: " + advised);
    }

    @Test
    void anAxisTwoFoldersAndTwoGroupsGetTheSameVerdicts() throws IOException {
        Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
        for (int seed = 0; seed < CASES; seed++) {
            boolean skips = seed % 3 == 0;
            GeneratedResults results = new GeneratedResults(new SplitMix64(seed), 2, skips);
            ComparisonResult swept = against(results.asAxis(folder.resolve("axis")));
            ComparisonResult folders = FolderComparisons.between(
                    new ResultFolder(results.asFolder(folder.resolve("v0"), 0)),
                    new ResultFolder(results.asFolder(folder.resolve("v1"), 1)),
                    swept.comparison(),
                    0.05,
                    0);
            assertEquals(outcome(swept), outcome(folders), "seed " + seed);
            if (!skips) {
                assertEquals(
                        outcome(swept), outcome(against(results.asGroups(folder.resolve("groups")))), "seed " + seed);
            }
            swept.entries().forEach(entry -> seen.add(entry.verdict()));
        }
        assertTrue(
                seen.containsAll(List.of(
                        Verdict.BEST,
                        Verdict.UNCLEAR,
                        Verdict.WORSE,
                        Verdict.CUT_OFF,
                        Verdict.DELIVERS_LESS,
                        Verdict.INCOMPLETE)),
                seen.toString());
    }

    private static ComparisonResult against(Path results) {
        return FolderComparisons.of(
                new ResultFolder(results), result(results).comparison().with("against", "v0"), 0.05, 0);
    }

    private static List<Object> outcome(ComparisonResult result) {
        return List.of(
                result.entries()
                        .map(entry -> List.of(entry.name(), entry.verdict(), entry.mean()))
                        .toList(),
                result.changes().rows().stream()
                        .map(row -> List.of(row.verdict(), row.difference(), row.pValue()))
                        .toList(),
                result.hasWorse(),
                result.hasBetter());
    }

    @Test
    void aLongerRunIsComparedOnTheSeedsOfTheShorterOne() throws IOException {
        GeneratedResults results = new GeneratedResults(new SplitMix64(1), 1, false);
        List<GeneratedResults.Seed> seeds = results.values.get(0);
        seeds.clear();
        DoubleStream.of(110, 131).forEach(time -> seeds.add(new GeneratedResults.Seed(time, 1, 0, false)));
        String shorter = results.asFolder(folder.resolve("short"), 0).toString();
        seeds.clear();
        DoubleStream.of(100, 120, 900).forEach(time -> seeds.add(new GeneratedResults.Seed(time, 1, 0, false)));
        String out = Run.egoist(
                        "compare", results.asFolder(folder.resolve("long"), 0).toString(), shorter, "--ranking")
                .expect(3)
                .out();
        assertTrue(out.matches("(?s).*\nlong +110 \\+-\\S+ .* best\\b.*") && out.contains("compared: 2 of 3"), out);
    }

    @Test
    void allFormsAgreeOnWinnerNumbersAndNotes() throws IOException {
        for (int seed = 0; seed < Effort.cases(6, 200); seed++) {
            String results = new GeneratedResults(new SplitMix64(seed), 4, true)
                    .asAxis(folder)
                    .toString();
            JsonNode json = JsonMapper.shared()
                    .readTree(Run.egoist("compare", results, "--format=json")
                            .expect(0)
                            .out())
                    .path("answer");
            String terminal = Run.egoist("compare", results, "--details").out().replaceAll("\\s+", " ");
            String markdown =
                    Run.egoist("compare", results, "--format=markdown").out();
            Run csv = Run.egoist("compare", results, "--format=csv", "--ranking", "--details");
            String latex = LatexTable.of(result(folder)).replaceAll(" \\([a-z,]+\\) & (?=\\d|over |-)", " & ");
            String report = HtmlReport.of(new ResultFolder(folder));
            String where = "seed " + seed + ": " + terminal;
            for (JsonNode sentence : json.path("summary")) {
                Stream.of(terminal, markdown.replace("&lt;", "<"), latex, report.replace("\\u003c", "<"))
                        .forEach(form -> assertTrue(form.contains(sentence.asString()), where));
            }
            for (JsonNode note : json.path("notes")) {
                Stream.of(terminal, report, csv.err().replaceAll("\\s+", " "))
                        .forEach(form -> assertTrue(form.contains(note.asString()), where));
            }
            for (JsonNode note : json.path(RankingNotes.FIELD)) {
                String text = note.path("note").asString();
                assertEquals(note.path("matters").asBoolean(), markdown.contains(text), where);
                assertFalse(latex.contains(text), where);
            }
            assertEquals(
                    json.path("notes").size(), json.path(RankingNotes.FIELD).size(), where);
            assertEquals(4, json.path("values").size(), where);
            boolean lacksSeeds = json.path("values")
                    .valueStream()
                    .anyMatch(value -> value.path("mean").isNull());
            for (JsonNode value : json.path("values")) {
                String name = value.path("rule").asString();
                String verdict = value.path("verdict").asString();
                String mean = value.path("mean").isNull()
                        ? "-"
                        : (value.path("cut_off").asBoolean() ? "over " : "")
                                + NumberText.fixed(value.path("mean").asDouble(), 0);
                List<String> cells = lacksSeeds ? List.of(value.path("seeds").asString(), mean) : List.of(mean);
                Pattern row = Pattern.compile(
                        "\\| " + Pattern.quote(name + " | " + String.join(" | ", cells)) + ".* \\| " + verdict);
                assertTrue(
                        Pattern.compile(Pattern.quote(" " + name + " " + String.join(" ", cells))
                                                + "( over| to| [-+<0-9.()]+)* " + verdict)
                                        .matcher(terminal)
                                        .find()
                                && row.matcher(markdown).find(),
                        where);
                assertTrue(report.contains("[\"" + name + "\",\"" + String.join("\",\"", cells)), where);
                assertTrue(
                        latex.contains((verdict.equals("best") ? "\\textbf{" + name + "}" : "\n" + name) + " & "
                                + String.join(" & ", cells)),
                        where);
                String exact = value.path("mean").isNull()
                        ? ""
                        : NumberText.text(value.path("mean").asDouble());
                assertTrue(
                        csv.out()
                                .lines()
                                .anyMatch(line -> line.contains("," + name + ",")
                                        && line.contains("," + exact + ",")
                                        && line.contains("," + verdict + ",")),
                        where);
            }
        }
    }
}
