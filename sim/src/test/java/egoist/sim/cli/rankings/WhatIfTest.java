package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.cli.Run;
import egoist.sim.report.NumberText;
import egoist.sim.report.Summary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.PeerPlace;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the rows and the verdict of {@code egoist sim what-if}. */
@Tag("slow")
class WhatIfTest extends WhatIfRuns {
    @ParameterizedTest
    @CsvSource({"20, 3, true", "13, 2, true", "20, 5, false", "9, 2, false"})
    void rivalsHaveAsManyLinksInTheSameDirections(int members, int opened, boolean bothWays) throws IOException {
        whatIf(overlay(members, opened, bothWays));
        int links = members * opened * (bothWays ? 2 : 1);
        Set<String> twoWay = Set.of("balanced-best-response", "bounded-best-response", "close-random");
        for (Summary.Row row : rows()) {
            int expected = !bothWays && twoWay.contains(row.policy()) ? members * (opened / 2 * 2) : links;
            if (!row.policy().equals("full-mesh")) {
                assertEquals(expected, row.value(ResultColumn.DIRECTED_LINKS), 0.05 * links, row.policy());
            }
        }
        assertEquals(
                bothWays ? 7 : opened < 4 ? 8 : 9,
                rows().stream().map(Summary.Row::policy).distinct().count());
        Summary.Row rival = row(bothWays ? "best-response-both-ways" : "best-response");
        assertTrue(rival.cost().mean() < 0.9 * row("today").cost().mean());
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "4, 2", "5, 2"})
    void aSmallOverlayInWhichAllAreLinkedHasRivalsToo(int members, int opened) throws IOException {
        whatIf(overlay(members, opened, true));
        assertEquals(row("full-mesh").cost().mean(), row("today").cost().mean(), 1e-6);
        // Four members get k = 2, with which close-random would become a bare ring.
        assertEquals(members == 4 ? 6 : 7, rows().size());
    }

    /** Writes the file in which every member states the same policy. */
    private void running(int members, String policy, int k, String options) throws IOException {
        Files.writeString(
                folder.resolve("mine.members.csv"),
                "name,hidden,policy,k,options\n"
                        + ("n,false," + policy + "," + k + "," + options + "\n").repeat(members));
    }

    @Test
    void anOddNumberOfLinksGivesTwoWayRivalsTheEvenNumberBelow() throws IOException {
        String delays = overlay(16, 2, true);
        String across = IntStream.range(0, 16)
                .mapToObj(from -> from + "," + (from + 8) % 16 + "\n")
                .collect(Collectors.joining());
        Files.writeString(folder.resolve("mine.links.csv"), across, StandardOpenOption.APPEND);
        assertEquals(4, verdict(delays, "--set=seeds=5").path("k").asInt());
        assertEquals(64, row("random-regular").value(ResultColumn.DIRECTED_LINKS));
    }

    @Test
    void anOverlayThatHasNotSettledIsToldToWait() throws IOException {
        String delays = overlay(16, 2, true);
        running(16, "balanced-best-response", 5, "busy-at=9");
        JsonNode verdict = verdict(delays, "--set=seeds=5");
        assertEquals("keep", verdict.path("action").asString());
        assertTrue(
                verdict.path("wait").asBoolean()
                        && verdict.path("gain_over_today").asDouble() > 0.1,
                "" + verdict);
        assertEquals(4, row("balanced-best-response-running").degree());
    }

    /** The ring is far worse than other random links, but k-random would keep it. */
    @Test
    void aPolicyThatKeepsItsLinksGainsNothingByWaiting() throws IOException {
        String delays = overlay(20, 2, false);
        running(20, "k-random", 2, "");
        JsonNode verdict = verdict(delays, "--set=policies=k-random");
        assertTrue(row("k-random").cost().mean() < 0.9 * row("today").cost().mean());
        assertEquals("keep false", verdict.path("action").asString() + " " + verdict.path("wait"));
    }

    @Test
    void aMatrixOfOnlyThePresentLinksSaysWhyNothingIsBetter() throws IOException {
        Path file =
                Files.writeString(folder.resolve("mine.csv"), "0,10,nan,10\n10,0,10,nan\nnan,10,0,10\n10,nan,10,0\n");
        Files.writeString(folder.resolve("mine.links.csv"), "from,to\n0,1\n1,2\n2,3\n3,0\n");
        String said = words(whatIf("--set=network.latency.file=" + file).out());
        assertTrue(said.contains("33.3 % of the pairs have no measured delay"), said);
        assertTrue(said.contains("the current overlay has one-way links, because its links have no reverse"), said);
    }

    @Test
    void theRunningPolicyKeepsItsOwnKAmongRivalsWithAnother() throws IOException {
        String delays = overlay(12, 3, false);
        running(12, "k-regular", 3, "");
        whatIf(delays, "--set=k=6", "--set=policies=k-closest");
        assertEquals(
                Set.of("k-closest 6", "k-regular 3", "today 3", "today 6"),
                rows().stream().map(row -> row.policy() + " " + row.degree()).collect(Collectors.toSet()));
        Run.egoist("verify", folder.resolve("out").toString()).expect(ExitCodes.OK);
    }

    /** Hidden members in one LAN have round trips to each other, so the simulation does not show the danger. */
    @Test
    void whatDeployWouldRefuseIsNotRecommended() throws IOException {
        String delays = overlay(12, 2, false);
        Files.writeString(
                folder.resolve("mine.members.csv"),
                "name,hidden,policy,k\n" + "h,true,,\n".repeat(9) + "o,false,,\n".repeat(3));
        String said = words(
                whatIf(delays, "--set=seeds=5", "--set=policies=best-response").out());
        assertTrue(said.endsWith("it may leave members behind a NAT without links. Keep what runs. "), said);
    }

    @Test
    void aSmallOverlayRunsAKThatItIsTooSmallFor() throws IOException {
        String delays = overlay(5, 2, true);
        running(5, "balanced-best-response", 6, "");
        assertFalse(verdict(delays).path("wait").asBoolean(true));
        assertEquals(6, row("balanced-best-response").degree());
    }

    @Test
    void whatCannotBeSimulatedOrIsNotRunByAllIsNoted() throws IOException {
        String delays = overlay(8, 2, false);
        running(5, "mine.py", 2, "");
        Files.writeString(folder.resolve("mine.members.csv"), "n,false,k-random,2,\n", StandardOpenOption.APPEND);
        String said = words(whatIf(delays).out());
        assertTrue(said.contains("mine.py has no row") && said.contains("only 5 of 6 members"), said);
        running(8, "k-random", 0, "");
        assertTrue(Run.egoist("validate", "../scenarios/what-if.yaml", delays)
                .expect(ExitCodes.USAGE)
                .err()
                .contains("mine.members.csv:2"));
    }

    @Test
    void aPartOfTheStudyHasNoVerdict() throws IOException {
        String delays = overlay(8, 2, false);
        assertTrue(verdict(delays, "--only=policy != best-response").isMissingNode());
        String said = words(
                whatIf(delays, "--only=policy != best-response", "--quiet").out());
        assertTrue(said.contains("no verdict on the overlay: some simulations of the study are missing"), said);
    }

    @ParameterizedTest
    @CsvSource({
        "--set=today-new-k=0, there is no mine.links.csv beside the delays",
        "--set=peers=6, must be exactly the 8 members",
        "--set=metric=load, by the metric delay"
    })
    void everyOutputSaysWhyThereIsNoVerdict(String setting, String reason) throws IOException {
        String delays = overlay(8, 2, false);
        if (reason.contains("links.csv")) {
            Files.delete(folder.resolve("mine.links.csv"));
        }
        for (String format : List.of("table", "markdown", "csv", "json")) {
            Run run = whatIf(delays, setting, "--set=policies=k-closest,k-random", "--quiet", "--format=" + format);
            String said = words(format.equals("csv") ? run.err() : run.out());
            assertTrue(said.contains("There is no verdict") && said.contains(reason), said);
        }
        assertTrue(words(Run.egoist("compare", folder.resolve("out").toString()).err())
                .contains(reason));
        assertTrue(Files.readString(folder.resolve("out/report.html")).contains("There is no verdict"));
    }

    @Test
    void roundTripsThatOnlyOneEndMeasuredGiveTheSameVerdict() throws IOException {
        String delays = overlay(12, 2, true);
        List<String[]> matrix = Files.readAllLines(folder.resolve("mine.csv")).stream()
                .map(row -> row.split(",", -1))
                .toList();
        JsonNode whole = verdict(delays, "--set=policies=balanced-best-response");
        StringBuilder list = new StringBuilder("from,to,rtt_ms\n");
        for (int from = 0; from < 12; from++) {
            for (int to = 0; to < Math.max(6, from); to++) {
                list.append(from + "," + to + "," + matrix.get(from)[to] + "\n");
            }
        }
        Files.writeString(folder.resolve("mine.csv"), list);
        assertEquals(whole, verdict(delays, "--set=policies=balanced-best-response"));
        assertNotEquals(
                whole, verdict(delays, "--set=policies=balanced-best-response", "--set=network.latency.mirror=false"));
    }

    @Test
    void everyOutputHasTheSameVerdict() throws IOException {
        String delays = overlay(12, 2, false);
        JsonNode verdict = verdict(delays, "--set=seeds=5");
        String command = verdict.path("command").asString();
        String out = folder.resolve("out").toString();
        assertTrue(command.startsWith("egoist node deploy"), command);
        assertEquals(
                verdict,
                JsonMapper.shared()
                        .readTree(Run.egoist("compare", out, "--format=json").out())
                        .path("verdict"));
        for (String option : List.of("--format=table", "--format=markdown", "--details")) {
            assertTrue(whatIf(delays, "--set=seeds=5", option).out().endsWith(command + "\n"), option);
            assertTrue(Run.egoist("compare", out, option).out().endsWith(command + "\n"), option);
            assertTrue(Run.inTerminal(80, "compare", out, option).out().endsWith(command + "\n"), option);
        }
        Run.egoist("report", out).expect(ExitCodes.OK);
        assertTrue(Files.readString(folder.resolve("out/report.html")).contains(command));
    }

    /** Some pairs have no delay, so that a cost with a penalty would differ from that of the existing paths. */
    @ParameterizedTest
    @CsvSource({"2, false, k=today", "5, false, k=today", "2, true, 'k=4,6'", "0, true, k=today"})
    void everyOutputHasTheSameRowsMeansAndBaseline(int opened, boolean bothWays, String degrees) throws IOException {
        String delays = overlay(12, opened, bothWays);
        Path matrix = folder.resolve("mine.csv");
        Files.writeString(
                matrix, Files.readString(matrix).replaceAll("(?<=,)\\d*[0-6]\\.5", opened == 2 ? "nan" : "$0"));
        if (opened == 0) {
            Files.delete(folder.resolve("mine.links.csv"));
        }
        String[] study = {delays, "--set=" + degrees, "--set=today-changes=3", "--quiet"};
        List<String> table = whatIf(study)
                .out()
                .lines()
                .skip(3)
                .takeWhile(line -> !line.isEmpty())
                .toList();
        JsonNode json = JsonMapper.shared()
                .readTree(
                        Run.egoist("compare", folder + "/out", "--format=json").out());
        JsonNode values = json.at("/answer/values");
        List<String> file = Files.readAllLines(folder.resolve("out/ranking.csv"));
        String page = Files.readString(folder.resolve("out/report.html"));
        JsonNode report =
                JsonMapper.shared().readTree(page.split("id=\"data\">", 2)[1].split("</script>", 2)[0]);

        assertEquals(
                values.valueStream().toList(), report.at("/answer/settings").findValues("values"));
        assertEquals(json.path("verdict"), report.path("verdict"));
        assertEquals(List.of(values.size(), values.size()), List.of(table.size(), file.size() - 1));
        String baseline = opened == 0 ? "balanced-best-response" : "today";
        double base = values.valueStream()
                .filter(value -> value.path("policy").asString().equals(baseline))
                .mapToDouble(value -> value.path("mean").asDouble())
                .sum();
        for (int i = 0; i < values.size(); i++) {
            String policy = values.get(i).path("policy").asString();
            double mean = values.get(i).path("mean").asDouble();
            assertTrue(table.get(i).matches(policy + " .* " + NumberText.fixed(mean, 1) + " .*"), table::toString);
            assertTrue(file.get(i + 1).matches(policy + ",.*," + NumberText.text(mean) + ",.*"), file::toString);
            assertEquals(mean / base - 1, values.get(i).path("relative").asDouble(0), 1e-6, policy);
            if (policy.equals(json.at("/verdict/policy").asString())
                    && values.get(i).path("k").equals(json.at("/verdict/k"))) {
                assertEquals(
                        1 - mean / base, json.at("/verdict/gain_over_today").asDouble(), 1e-6);
            }
        }
    }

    @Test
    void newLinksThatGainEnoughAreTheVerdictIfNoPolicyIs() throws IOException {
        String[] study = {overlay(10, 1, true), "--set=today-changes=3", "--set=policies=full-mesh"};
        assertEquals("change-links", verdict(study).path("action").asString());
        String said = words(whatIf(study).out());
        assertTrue(said.matches(".* 1 (\\S+ <-> \\S+) .* Add the 3 listed links \\(\\1 first\\), to get .*"), said);
    }

    @Test
    void aPolicyThatBecomesABareRingIsNeitherAdvisedNorWaitedFor() throws IOException {
        String delays = overlay(7, 1, true);
        String said = words(whatIf(delays, "--set=seeds=6", "--set=k=2", "--set=policies=close-random")
                .out());
        assertTrue(said.contains("it becomes a bare ring on nodes with k = 2. Keep what runs"), said);
        running(7, "close-random", 2, "");
        JsonNode verdict = verdict(delays, "--set=seeds=6", "--set=policies=close-random");
        assertEquals("keep false", verdict.path("action").asString() + " " + verdict.path("wait"));
    }

    @Test
    void theAnswerEndsWithTheCommandForAPolicyThatNodesRunAlikeAndWithoutHubs() throws IOException {
        String delays = overlay(20, 3, true);
        String unfit = "--set=policies=best-response-both-ways,random-regular";
        assertTrue(whatIf(delays, "--set=seeds=5")
                .out()
                .matches("(?s).*\n  egoist node deploy --policy (balanced|bounded)-best-response --k 6\n"));
        assertTrue(whatIf(
                        delays, "--set=seeds=5", "--set=k=6,7", unfit + ",{policy: balanced-best-response, busy-at: 9}")
                .out()
                .endsWith("  egoist node deploy --policy '{policy: balanced-best-response, busy-at: 9}' --k 6\n"));
        String none = whatIf(delays, "--set=seeds=5", unfit).out();
        assertTrue(none.contains("not recommended: it builds hubs") && none.contains("Keep what runs"), none);
        assertTrue(whatIf(overlay(5, 2, true)).out().endsWith("Keep what runs.\n"), "a full mesh cannot be beaten");
    }

    @Test
    void membersBehindNatStayInTheStudy() throws IOException {
        String delays = overlay(20, 3, true);
        List<String> rows = Files.readAllLines(folder.resolve("mine.csv"));
        for (int from = 0; from < 20; from += 4) {
            String[] row = rows.get(from).split(",");
            for (int to = 0; to < 20; to += 4) {
                row[to] = to == from ? row[to] : "nan";
            }
            rows.set(from, String.join(",", row));
        }
        Files.write(folder.resolve("mine.csv"), rows);
        assertTrue(whatIf(delays, "--set=seeds=5").out().contains("egoist node deploy"));
        assertEquals(20, row("today").peers());
    }

    @Test
    void theCommandLineChoosesOtherRivalsAndIsToldTheFairK() throws IOException {
        Run run = whatIf(overlay(10, 3, true), "--set=k=2", "--set=policies=k-random");
        assertEquals(20, row("k-random").value(ResultColumn.DIRECTED_LINKS));
        assertEquals(2, rows().size());
        assertTrue(run.err().replaceAll("\\s+", " ").contains("as many only with k = 6"), run.err());
        Run.egoist("verify", folder.resolve("out").toString()).expect(ExitCodes.OK);
    }

    @ParameterizedTest
    @CsvSource({"load, true", "bandwidth, true", "delay, false"})
    void aRankingByGeneratedCostsSaysSo(String metric, boolean generated) throws IOException {
        String said = whatIf(
                        overlay(6, 2, false), "--set=metric=" + metric, "--set=network.bandwidth=synthetic", "--quiet")
                .out()
                .replaceAll("\\s+", " ");
        assertEquals(generated, said.contains("ranks by generated"), said);
        assertEquals(
                generated, Files.readString(folder.resolve("out/report.html")).contains("ranks by generated"));
    }

    @Test
    void measuredLoadsNeedNoWarning() throws IOException {
        Path loads = Files.writeString(folder.resolve("loads.txt"), "10\n20\n30\n40\n50\n60\n");
        Run run = whatIf(
                overlay(6, 2, false),
                "--set=metric=load",
                "--set=network.load.model=file",
                "--set=network.load.file=" + loads);
        assertFalse(run.out().contains("generated"), run.out());
    }

    @Test
    void withoutLinksAPolicyForANewOverlayIsRecommended() throws IOException {
        String delays = overlay(14, 1, true);
        Files.delete(folder.resolve("mine.links.csv"));
        String said = whatIf(delays).out();
        assertTrue(said.endsWith("  egoist node invite --policy balanced-best-response --k 6\n"), said);
        assertFalse(said.contains("links.csv"), said);
        assertEquals(
                List.of(6, 6, 6, 6, 6, 6),
                rows().stream().map(Summary.Row::degree).toList());
        assertEquals("create", verdict(delays).path("action").asString());
        assertEquals(
                "egoist node invite --policy close-random --k 6",
                verdict(delays, "--set=policies=best-response-both-ways,close-random")
                        .path("command")
                        .asString());
        whatIf(delays, "--set=today-new-k=0");
        assertEquals(3 * 8, rows().size());
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "3, 4", "4, 6"})
    void aNewOverlayOfFewMembersHasAsManyLinksAsFit(int members, int k) throws IOException {
        String delays = overlay(members, 1, true);
        Files.delete(folder.resolve("mine.links.csv"));
        assertEquals(k, verdict(delays).path("k").asInt());
    }

    /**
     * Four nodes in a line. Direct links that skip a neighbour are slower than the line, so a full mesh costs the same
     * as the line.
     */
    @Test
    void showsTheEffectOfMoreLinks() throws IOException {
        Path file = Files.writeString(folder.resolve("mine.csv"), """
                0.000,10.000,100.000,200.000
                10.000,0.000,20.000,300.000
                100.000,20.000,0.000,30.000
                200.000,300.000,30.000,0.000
                """);
        Files.writeString(folder.resolve("mine.nodes.csv"), "index,name\n0,\"n1\"\n1,\"n2\"\n2,\"n3\"\n3,\"n4\"\n");
        Path out = folder.resolve("out");
        Run.egoist(
                        "run",
                        "../scenarios/what-if.yaml",
                        "--set",
                        "network.latency.file=" + file,
                        "--set",
                        "k=2,3",
                        "--set=policies=best-response,full-mesh",
                        "--out",
                        out.toString())
                .expect(ExitCodes.OK);
        ResultFolder results = ResultFolder.open(out);
        results.summary().stream()
                .filter(row -> row.policy().equals("full-mesh") || row.policy().equals("best-response"))
                .forEach(row -> assertEquals(
                        (5 + 10 + 15 + 15 + 25 + 30) / 6.0, row.cost().mean(), 1e-6, row.toString()));
        assertEquals(
                Set.of("n1", "n2", "n3", "n4"),
                results.places().stream().map(PeerPlace::name).collect(Collectors.toSet()));
    }
}
