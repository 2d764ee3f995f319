package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import egoist.cli.ExitCodes;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code egoist sim what-if} in a home whose launcher stands in for {@code egoist node measurements}. */
@Isolated
@Tag("slow")
class WhatIfCommandTest {
    private static final int MEMBERS = 12;

    @TempDir
    private Path home;

    private String before;
    private Path measured;

    @BeforeEach
    void install() throws IOException {
        before = System.setProperty("egoist.home", home.toString());
        Files.copy(
                Path.of("../scenarios/what-if.yaml"),
                Files.createDirectory(home.resolve("scenarios")).resolve("what-if.yaml"));
        measured = Files.createDirectory(home.resolve("it's #1, measured"));
        write(
                "delays.csv",
                "",
                from -> IntStream.range(0, MEMBERS)
                        .mapToObj(to -> "" + (to == from ? 0 : 4 + Math.abs(from * 73 % 199 - to * 73 % 199)))
                        .collect(Collectors.joining(",")));
        write("delays.nodes.csv", "index,name\n", member -> member + ",n" + member);
        write("delays.members.csv", "name,hidden,policy,k,options\n", member -> "n" + member + ",false,k-regular,3,");
        // The last member has no link, which makes the verdict longest.
        write("delays.links.csv", "from,to\n", link -> "n" + link % 11 + ",n" + (link + 1 + link / 11) % 11);
        Files.writeString(home.resolve("egoist"), """
                home=$(dirname "$0")
                echo "$@" >"$home/arguments"
                cp "$home"/it*/* "$(dirname "$4")" 2>/dev/null
                """);
    }

    @AfterEach
    void restore() {
        if (before == null) {
            System.clearProperty("egoist.home");
        } else {
            System.setProperty("egoist.home", before);
        }
    }

    private void write(String file, String header, IntFunction<String> row) throws IOException {
        Files.writeString(
                measured.resolve(file),
                IntStream.range(0, MEMBERS).mapToObj(row).collect(Collectors.joining("\n", header, "\n")));
    }

    private Run whatIf(String... arguments) {
        return Run.inTerminal(
                80,
                Stream.concat(
                                Stream.of("what-if", "--set=seeds=4", "--out=" + home.resolve("out")),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Test
    void theShortAnswerKeepsTheNoteOnAnIgnoredSetting() {
        String note = "note: mode game does not use network.loss";
        Run run = whatIf(measured.toString(), "-q", "--set=network.loss=0.1");
        Run again = Run.inTerminal(80, "compare", home.resolve("out").toString());

        assertTrue(run.out().contains(note) && again.out().contains(note), run.out() + again.out());
    }

    @Test
    void anOverlayWithPartialViewsIsComparedWithItsOwnLinksAndWithPoliciesThatItCanRun() throws IOException {
        write(
                "delays.members.csv",
                "name,hidden,policy,k,options,view\n",
                member -> "n" + member + ",false,bitcoin,4,,partial");
        write("delays.links.csv", "from,to\n", link -> "n" + link + ",n" + (link + 1) % MEMBERS);

        String answer = whatIf(measured.toString(), "--set=today-links=both-ways")
                .expect(ExitCodes.OK)
                .out();

        assertTrue(answer.lines().anyMatch(row -> row.matches("today +24 .*")), answer);
        assertTrue(answer.contains("seeds, mode protocol") && answer.contains("bitcoin (running)"), answer);
        assertTrue(answer.contains("egoist node deploy") && !answer.contains("balanced-best-response"), answer);
    }

    @Test
    void onlyTheUsersOwnSettingsAreCalledUnused() {
        for (String change : List.of("mode=protocol", "mode=live", "network.latency.choose=first", "metric=load")) {
            String said = validate(change);
            assertFalse(said.contains("does not use"), said);
        }
        assertTrue(validate("mode=protocol", "game.epochs=0").contains("does not use game.epochs"));
        assertTrue(validate("network.latency.choose=first", "network.latency.coverage=0")
                .contains("does not use network.latency.coverage"));
    }

    private String validate(String... settings) {
        Run run = Run.inTerminal(
                        200,
                        Stream.concat(
                                        Stream.of(
                                                "validate",
                                                home.resolve("scenarios/what-if.yaml")
                                                        .toString(),
                                                "--set=network.latency.file='"
                                                        + measured.resolve("delays.csv")
                                                                .toString()
                                                                .replace("'", "''")
                                                        + "'"),
                                        Stream.of(settings).map(setting -> "--set=" + setting))
                                .toArray(String[]::new))
                .expect(ExitCodes.OK);
        return run.out() + run.err();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.3, 700})
    void egoistsOwnMeasurementsAreMillisecondsWhateverTheirMedian(double millis) throws IOException {
        write(
                "delays.csv",
                "",
                from -> IntStream.range(0, MEMBERS)
                        .mapToObj(to -> "" + (to == from ? 0 : millis))
                        .collect(Collectors.joining(",")));
        String file = measured.resolve("delays.csv").toString();

        whatIf(measured.toString(), "-q").expect(ExitCodes.OK);
        whatIf("-q").expect(ExitCodes.OK);
        String refusal = whatIf(file, "-q").expect(ExitCodes.USAGE).out().replaceAll("\\s+", " ");
        assertTrue(refusal.contains("names no unit"), refusal);

        write(
                "delays.links.csv",
                "from,to,announced_delay_ms\n",
                link -> "n" + link + ",n" + (link + 1) % MEMBERS + "," + millis / 2);
        whatIf(file, "-q").expect(ExitCodes.OK);
    }

    @Test
    void theMarkdownTableNamesItsMode() {
        String out = whatIf(measured.toString(), "-q", "--format=markdown").out();

        assertTrue(out.contains("\n| ") && out.contains(", mode game ("), out);
    }

    @Test
    void theAnswerOnAFileOrARecordingFitsAScreen() {
        String answer = whatIf(measured.resolve("delays.csv").toString(), "-q", "-j", "1")
                .expect(ExitCodes.OK)
                .out();
        List<String> lines =
                whatIf(measured.toString()).expect(ExitCodes.OK).out().lines().toList();
        assertEquals(answer.lines().toList(), lines.subList(1, lines.size()));
        assertTrue(lines.size() <= 21 && answer.lines().allMatch(line -> line.length() <= 80), answer);
        assertTrue(
                answer.contains("k-regular (running)") && answer.contains("\n  egoist node deploy --policy"), answer);
        assertTrue(whatIf(measured.toString(), "--details").out().lines().count() > 30);
    }

    @Test
    void theNodeIsAskedAnewEachTime() throws IOException {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "the stand-in needs a shell");
        assertTrue(whatIf("--api", "127.0.0.1:7").expect(ExitCodes.OK).out().contains("k-regular (running)"));
        assertTrue(
                Files.readString(home.resolve("arguments")).matches("node measurements --out .* --api=127.0.0.1:7\n"));
        write("delays.members.csv", "name,hidden,policy,k,options\n", member -> "n" + member + ",false,k-random,3,");
        assertTrue(whatIf().expect(ExitCodes.OK).out().contains("k-random (running)"));

        Files.delete(measured.resolve("delays.links.csv"));
        Files.writeString(home.resolve("egoist"), "echo the members have no links yet");
        assertTrue(whatIf().expect(ExitCodes.USAGE).out().contains("no links yet"));
        Files.writeString(home.resolve("egoist"), "exit 4");
        assertTrue(whatIf().expect(ExitCodes.USAGE).out().contains("no overlay was measured"));
        Run.egoist("verify", home.resolve("out").toString()).expect(ExitCodes.OK);
    }

    @Test
    void aWrongSourceIsNamed() {
        assertTrue(whatIf(measured.toString(), "--api=localhost")
                .expect(ExitCodes.USAGE)
                .out()
                .contains("either"));
        assertTrue(whatIf(home.toString()).expect(ExitCodes.USAGE).out().contains("delays.csv"));
        assertFalse(Files.exists(home.resolve("out")));
    }
}
