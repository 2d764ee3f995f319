package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.cli.Run;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks how {@code egoist sim what-if} reads the present links of an overlay. */
@Tag("slow")
class WhatIfLinksTest extends WhatIfRuns {
    @Test
    void linksThatAreListedOnceAreUsedBothWaysOnRequest() throws IOException {
        String delays = overlay(10, 2, true);
        whatIf(delays);
        double whole = row("today").cost().mean();
        Path links = folder.resolve("mine.links.csv");
        Files.write(
                links,
                Files.readAllLines(links).stream()
                        .filter(line -> line.startsWith("from") || line.charAt(0) < line.charAt(2))
                        .toList());
        assertTrue(words(whatIf(delays, "--set=today-links=one-way").out()).contains("'--set today-links=both-ways'"));
        assertFalse(whatIf(delays, "--set=today-links=both-ways").out().contains("today-links"));
        assertEquals(whole, row("today").cost().mean(), 1e-6);
        assertEquals(40, row("random-regular").value(ResultColumn.DIRECTED_LINKS));
    }

    /** The links form a line, and the matrix lacks its middle one. The detour over the last member takes 70 ms. */
    @ParameterizedTest
    @CsvSource({"7, 7, false", "'', 35, true"})
    void aLinkThatTheMatrixLacksHasItsAnnouncedDelayOrAnEstimate(String announced, double middle, boolean warned)
            throws IOException {
        Path file =
                Files.writeString(folder.resolve("mine.csv"), "0,10,200,200\n10,0,nan,50\n200,nan,0,20\n200,50,20,0\n");
        Files.writeString(
                folder.resolve("mine.links.csv"), "from,to,announced_delay_ms\n0,1,5\n1,2," + announced + "\n2,3,10\n");
        Run run = whatIf("--set=network.latency.file=" + file, "--set=today-links=both-ways");
        assertEquals((3 * 5 + 4 * middle + 3 * 10) / 6, row("today").cost().mean(), 1e-6);
        assertEquals(warned, run.err().contains("lacks the delay of 1 linked pair"), run.err());
    }

    @Test
    void theSpellingOfANameDoesNotChangeTheRivals() throws IOException {
        String delays = overlay(6, 1, true);
        Files.writeString(folder.resolve("mine.nodes.csv"), "index,name\n0,n0\n1,n1\n2,n2\n3,n3\n4,n4\n5,n5\n");
        Path links = folder.resolve("mine.links.csv");
        Files.writeString(links, Files.readString(links).replaceAll("(\\d),(\\d)", "n$1,N$2"));
        whatIf(delays);
        assertEquals(12, row("random-regular").value(ResultColumn.DIRECTED_LINKS));
    }

    @ParameterizedTest
    @CsvSource({"one-way", "both-ways"})
    void undirectedLinksCarryTrafficBothWays(String direction) throws IOException {
        whatIf(overlay(10, 3, true), "--set=policies=k-closest,k-random");
        double cost = row("today").cost().mean();
        String delays = overlay(10, 3, false);
        Path links = folder.resolve("mine.links.csv");
        Files.writeString(
                links,
                Files.readString(links)
                        .replace("from,to", "Source,Target,Type")
                        .replaceAll("(\\d)\n", "$1,Undirected\n"));
        whatIf(delays, "--set=policies=k-closest,k-random", "--set=today-links=" + direction);
        assertEquals(cost, row("today").cost().mean(), 1e-6);
        assertEquals(60, row("today").value(ResultColumn.DIRECTED_LINKS));
    }

    @ParameterizedTest
    @CsvSource({"'source,target/0,1;2/1,2;0/2,0;1', with the header", "'a,b/b,c/c,a', has names such as"})
    void aRefusalOfTheLinksAdvisesNoKeyOfThePolicyWirings(String links, String expected) throws IOException {
        String delays = overlay(3, 1, false);
        Files.writeString(folder.resolve("mine.links.csv"), links.replace('/', '\n'));
        String said = words(Run.egoist("run", "../scenarios/what-if.yaml", delays, "--out=" + folder.resolve("out"))
                .expect(ExitCodes.USAGE)
                .err());
        assertTrue(said.contains(expected) && !said.contains("set '"), said);
    }

    @Test
    void fixedLinksNeedNoSeedsToDiffer() throws IOException {
        String delays = overlay(10, 1, true);
        JsonNode answer = JsonMapper.shared()
                .readTree(whatIf(delays, "--set=seeds=3", "--format=json").out());
        JsonNode mesh = answer.at("/answer/values")
                .valueStream()
                .filter(row -> row.path("policy").asString().equals("full-mesh"))
                .findFirst()
                .orElseThrow();
        assertEquals(
                List.of(0.0, 0.0),
                List.of(mesh.path("p").asDouble(), mesh.path("ci95").asDouble()));
    }
}
