package egoist.sim.report.whatif;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.report.NumberText;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Checks the verdict on random rows as a reader would: against the numbers of the table. */
@Tag("slow")
class AdviceSentencesTest {
    private static final List<String> POLICIES = List.of("balanced-best-response", "near", "far", "wide");
    private static final String RUNNING = "the running policy";
    private static final String CURRENT = "the current overlay";

    private static final Pattern PERCENTAGE = Pattern.compile("(under )?(\\d+(?:\\.\\d)?) %");
    private static final Pattern COMPARISON = Pattern.compile(
            " (shorter|longer) (?:paths )?than (?:those of )?(" + RUNNING + "|" + CURRENT + "|[a-z-]+)");
    private static final Pattern REMEDY =
            Pattern.compile("'--set (seeds|k)=\\d+'|'--set policies=|again when the overlay has settled");

    /** A line of the printed table. */
    private record Shown(double mean, String noPath) {}

    private static AdviceRow row(
            String policy, double cost, double spread, double missing, int seeds, String obstacle) {
        Treatment treatment = new Treatment(policy, 4, 20, "delay", Point.NONE);
        List<ResultRows.Run> runs = IntStream.range(0, seeds)
                .mapToObj(seed -> new ResultRows.Run(
                        treatment,
                        seed,
                        Map.of(
                                ResultColumn.PATH_COST,
                                cost + (seed % 2 == 0 ? spread : -spread),
                                ResultColumn.UNREACHABLE_SHARE,
                                missing,
                                ResultColumn.DIRECTED_LINKS,
                                80.0),
                        ""))
                .toList();
        return new AdviceRow(treatment, runs, policy, obstacle);
    }

    private static AdviceRow draw(String policy, int seeds, boolean mayBeUnfit, Random random) {
        return row(
                policy,
                random.nextBoolean() ? 960 + 50 * random.nextDouble() : 800 + 300 * random.nextDouble(),
                random.nextBoolean() ? 1 : 150,
                random.nextInt(5) == 0 ? 0.01 * random.nextInt(4) : 0,
                seeds,
                mayBeUnfit && random.nextInt(4) == 0 ? "builds hubs" : "");
    }

    private static Advice draw(Random random) {
        int seeds = List.of(1, 4, 10).get(random.nextInt(3));
        return new Advice(
                row("today", 1000, 0, random.nextInt(8) == 0 ? 0.02 : 0, seeds, ""),
                random.nextInt(3) == 0 ? Optional.empty() : Optional.of(draw("mine", seeds, false, random)),
                random.nextInt(3) > 0,
                POLICIES.stream()
                        .limit(1 + random.nextInt(POLICIES.size()))
                        .map(policy -> draw(policy, seeds, true, random))
                        .sorted(AdviceRow.BEST_FIRST)
                        .toList());
    }

    private static AdviceText text(Advice advice) {
        String facts = advice.running().isPresent()
                ? "{\"running\": {\"policy\": \"mine\", \"k\": 4, \"row_policy\": \"mine\"}}"
                : "{}";
        AdviceRow mesh = row("full-mesh", 700, 0, 0, advice.today().runs().size(), "");
        return new AdviceText(new AdviceRows(
                advice, List.of(mesh), Optional.empty(), JsonMapper.shared().readTree(facts)));
    }

    @Test
    void aTinyGainIsStatedInPlainWords() {
        Advice advice = new Advice(
                row("today", 1000, 0, 0, 4, ""), Optional.empty(), true, List.of(row("near", 999.9, 0, 0, 4, "")));
        String said = String.join(" ", new AdviceReasons(advice, List.of()).sentences());
        assertTrue(said.contains("its paths are under 0.1 % shorter than those of the current overlay"), said);
    }

    private static Map<String, Shown> table(Advice advice) {
        Map<String, Shown> rows = new HashMap<>();
        Stream.of(Stream.of(advice.today()), advice.running().stream(), advice.alternatives().stream())
                .flatMap(some -> some)
                .forEach(row -> rows.put(
                        advice.isRunning(row) ? RUNNING : row.isToday() ? CURRENT : row.entry(),
                        new Shown(row.pathCost(), NumberText.fixed(100 * row.missing(), 1))));
        return rows;
    }

    @Test
    void everyPercentageIsInTheTableOrFollowsFromTheRowThatItNames() {
        Set<String> baselines = new HashSet<>();
        for (int seed = 0; seed < Effort.cases(1_000, 50_000); seed++) {
            Advice advice = draw(new Random(seed));
            AdviceText text = text(advice);
            Map<String, Shown> table = table(advice);
            String which = "seed " + seed + "\n" + table(advice) + text.closing(80);
            for (String sentence : text.sentences()) {
                String subject = sentence.startsWith("Keep") || sentence.startsWith("The row")
                        ? RUNNING
                        : sentence.replaceFirst("^Deploy ", "")
                                .replaceFirst("(?i)^(" + RUNNING + "|[a-z-]+).*", "$1")
                                .replace("The ", "the ");
                for (Matcher share = PERCENTAGE.matcher(sentence); share.find(); ) {
                    Matcher comparison = COMPARISON.matcher(sentence).region(share.end(), sentence.length());
                    if (comparison.lookingAt()) {
                        Shown row = table.get(subject);
                        Shown baseline = table.get(comparison.group(2));
                        assertTrue(row != null && baseline != null, which);
                        double said = Double.parseDouble(share.group(2))
                                * (comparison.group(1).equals("longer") ? 1 : -1);
                        assertEquals(
                                100 * (row.mean / baseline.mean - 1),
                                said,
                                share.group(1) == null ? 0.07 : 0.12,
                                which);
                        baselines.add(comparison.group(2));
                    } else if (!sentence.substring(0, share.start()).matches(".* than those of .*shorten those by ")) {
                        assertTrue(table.values().stream().anyMatch(row -> row.noPath.equals(share.group(2))), which);
                    }
                }
            }
        }
        assertTrue(baselines.containsAll(List.of(CURRENT, RUNNING, "balanced-best-response")), baselines.toString());
    }

    @Test
    void aVerdictToKeepExplainsEachDeployablePolicyThatLooksBetterAndSaysWhatWouldDecideIt() {
        Set<String> remedies = new HashSet<>();
        for (int seed = 0; seed < Effort.cases(1_000, 50_000); seed++) {
            Advice advice = draw(new Random(seed));
            AdviceText text = text(advice);
            String which = "seed " + seed + "\n" + table(advice) + text.closing(80);
            for (AdviceRow row : Stream.concat(advice.alternatives().stream(), advice.running().stream())
                    .toList()) {
                boolean awaited = row.equals(advice.baseline()) && advice.adapts();
                if (advice.change().isPresent() || !row.obstacle().isEmpty() || awaited || row.pathCost() > 970.4) {
                    continue;
                }
                String name = advice.isRunning(row)
                        ? "he running policy( is not| has shorter|[,.] ?$|, [a-z]+[,.])"
                        : "\\b" + row.entry() + "( is not|[,.])";
                String why = text.sentences().stream()
                        .filter(Pattern.compile(name).asPredicate())
                        .findFirst()
                        .orElse(null);
                assertNotNull(why, which);
                Matcher remedy = REMEDY.matcher(why);
                assertTrue(remedy.find(), which);
                remedies.add(remedy.group().replaceAll("\\d", ""));
            }
        }
        assertEquals(4, remedies.size(), remedies.toString());
    }

    @Test
    void theSuggestedSeedsDecideAGainThatStaysAsItIs() {
        Advice few = noisy(4);
        assertFalse(few.change().isPresent());
        Matcher seeds = Pattern.compile("seeds=(\\d+)").matcher(text(few).closing(200));
        assertTrue(seeds.find());
        assertTrue(noisy(Integer.parseInt(seeds.group(1))).change().isPresent());
    }

    @Test
    void aPolicyWithLongerPathsIsPreferredOnlyForAStatedReason() {
        Advice advice = new Advice(
                row("today", 1000, 0, 0, 4, ""),
                Optional.empty(),
                true,
                List.of(
                        row("far", 700, 1, 0, 4, "builds hubs"),
                        row("near", 800, 1, 0, 4, ""),
                        row("balanced-best-response", 810, 1, 0, 4, "")));
        String said = String.join(" ", text(advice).sentences());
        assertTrue(
                said.matches(
                        ".*near is not recommended: [^:]* of balanced-best-response, which avoids hubs and so loses"
                                + " fewer paths in a crash. Deploy balanced-best-response .*"),
                said);
    }

    private static Advice noisy(int seeds) {
        return new Advice(
                row("today", 1000, 0, 0, seeds, ""),
                Optional.empty(),
                true,
                List.of(row("near", 940, 100, 0, seeds, "")));
    }
}
