package egoist.sim.recording;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.sim.Programs;
import egoist.sim.cli.SimCli;
import egoist.sim.history.HistoryRows;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.ResultTable;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Records a scripted overlay on a virtual clock. {@code node/src/test/sh/record.sh} records real nodes. */
@Tag("slow")
class RecorderTest extends ScriptedRecordings {
    @Test
    void aMeasureRunsOnTheHistoryOfAMovedRecording() throws IOException {
        Programs.assumeInstalled("python3");
        overlay.lastCrashesAt = 4 * SECOND;
        record(10, Recorder.End.COMPLETE);
        Path moved = Files.move(folder.resolve("real"), folder.resolve("moved"));
        HistoryRows.assertReplays(moved);
        assertEquals(
                Set.of("join:observed", "open:observed", "close:observed", "leave:observed"),
                HistoryRows.in(moved).kinds());
        assertEquals(
                "samples", new ResultFolder(moved).manifest().path("history").asString(""));
        String before = Files.readString(moved.resolve("measures.csv"));

        Files.writeString(folder.resolve("mine.py"), "def measure(history):\n    return 1 / 0\n");
        assertTrue(sim(2, "measure", "DIR/moved", "DIR/mine.py").contains("mine.py line 2: ZeroDivisionError"));
        assertEquals(before, Files.readString(moved.resolve("measures.csv")));
        Files.writeString(folder.resolve("mine.py"), """
            def measure(history):
                left = [event.time for event in history.events if event.event == "leave"]
                return {"left": left[0], "far": history.cost(0, 2, 0), "key": history.peers[1].key == 0x11111111111111, "b": history.peers[1].place == "b"}
            """);
        sim(0, "measure", "DIR/moved", "DIR/mine.py");
        StringWriter screen = new StringWriter();
        assertEquals(
                0,
                SimCli.commandLine(null)
                        .setOut(new Terminal(screen, 40))
                        .setErr(new PrintWriter(new StringWriter()))
                        .execute(
                                "measure",
                                moved.toString(),
                                folder.resolve("mine.py").toString()));
        assertTrue(
                screen.toString().contains("far") && screen.toString().lines().allMatch(line -> line.length() <= 40),
                screen::toString);

        String added = Files.readString(moved.resolve("measures.csv"))
                .replace(before, "")
                .replace("best-response,2,4,delay,0,", "");
        assertEquals("left,,4\nfar,,100\nkey,,1\nb,,1\n", added);
        assertTrue(Files.readString(moved.resolve("report.html")).contains("measure-far"));
    }

    @Test
    void theRecordingItsSimulationAndWhatIfAgree() throws IOException {
        RecordingFiles files = record(10, Recorder.End.COMPLETE);
        double line = (3 * 10 + 2 * 20 + 30) / 6.0;
        assertEquals(line, row("real", "best-response").cost().mean(), 1e-6);
        assertEquals(Double.NaN, row("real", "best-response").value(ResultColumn.BITS));
        assertTrue(files.notes().toString().contains("does not have: of-a-later-version"));
        assertTrue(Files.readString(folder.resolve("real/scenario.yaml"))
                .contains("  defaults: node\n  ping: 3s\n  epoch: 2s\nwarmup: 20s\nduration: 30s\n"));

        String output = sim(0, "run", "DIR/real/scenario.yaml", "--set", "seeds=2", "--out", "DIR/simulated");
        assertFalse(output.contains("does not use"), output);
        assertTrue(sim(0, "compare", "DIR/real", "DIR/simulated").matches("(?s).*16.67 +16.67 .*(equal|unclear).*"));
        assertTrue(sim(2, "run", "DIR/real/scenario.yaml", "--out", "DIR/real").contains("would overwrite"));
        assertTrue(sim(2, "verify", "DIR/real").contains("cannot be repeated"));

        String delays = "network.latency.file=DIR/real/delays.csv";
        sim(
                0,
                "run",
                "../scenarios/what-if.yaml",
                "--set",
                delays,
                "--set",
                "k=1",
                "--set",
                "seeds=2",
                "--set",
                "policies=k-random",
                "--out",
                "DIR/what-if");
        assertEquals(line, row("what-if", "today").cost().mean(), 1e-6);
        assertTrue(sim(0, "validate", "../scenarios/what-if.yaml", "--set", delays, "--set", "peers=3", "--set", "k=1")
                .contains("exactly the 4 members"));
        assertFalse(sim(
                        0,
                        "validate",
                        "DIR/real/scenario.yaml",
                        "--set",
                        "today=true",
                        "--set",
                        "policies=k-random",
                        "--set",
                        "protocol.view=partial")
                .contains("left out"));
    }

    @Test
    void churnHiddenMembersAndAwkwardNamesAreSimulated() throws IOException {
        overlay.names = List.of("7", "Db", "x,y", "db");
        overlay.hidden = List.of(0, 2);
        overlay.lastCrashesAt = 5 * SECOND;
        record(10, Recorder.End.COMPLETE);
        assertEquals(
                List.of("name,hidden", "\"7_00000000\",true", "\"Db_11111111\",false", "\"x-y_22222222\",true"),
                Files.readAllLines(folder.resolve("real/delays.members.csv")).stream()
                        .map(row -> row.replaceFirst("(,[^,]*),.*", "$1"))
                        .toList());
        assertEquals(
                "node,up_s,down_s\n7_00000000,0,11\nDb_11111111,0,11\nx-y_22222222,0,11\ndb_33333333,0,4.5\n",
                Files.readString(folder.resolve("real/sessions.csv")));
        String scenario = Files.readString(folder.resolve("real/scenario.yaml"));
        assertTrue(
                scenario.contains("crashes: 1}\nfaults: {fault: hidden, peers: \"7_00000000,x-y_22222222\"}"),
                scenario);
        sim(0, "run", "DIR/real/scenario.yaml", "--set", "seeds=1", "--out", "DIR/simulated");
        assertArrayEquals(costs("real", 1), costs("simulated", 21), 1e-6);
        assertEquals(3, Files.readAllLines(folder.resolve("real/delays.csv")).size());
    }

    private double[] costs(String results, int fromSeconds) {
        return new ResultFolder(folder.resolve(results))
                .samples().stream()
                        .filter(sample -> sample.timeSeconds() >= fromSeconds)
                        .mapToDouble(sample -> sample.cost())
                        .toArray();
    }

    @Test
    void announcedCostsStandInWhereNoMemberAnswersASurvey() throws IOException {
        overlay.hidden = List.of(0, 1, 2, 3);
        assertTrue(record(3, Recorder.End.COMPLETE).notes().toString().contains("3 of 6 pairs"));
        assertEquals(
                "0.000,22.000,nan,nan",
                Files.readAllLines(folder.resolve("real/delays.csv")).get(0));
    }

    @Test
    void aMemberThatIsSeenOnceWithoutAnyDelayDoesNotSpoilTheRecording() throws IOException {
        overlay.lastCrashesAt = SECOND / 10;
        overlay.lastIsLinked = false;
        record(3, Recorder.End.COMPLETE);
        assertEquals(
                "nan,nan,nan,0.000",
                Files.readAllLines(folder.resolve("real/all-delays.csv")).get(3));
        assertEquals((10 + 10 + 20) / 3.0, row("real", "best-response").cost().mean(), 1e-6);
        sim(0, "run", "DIR/real/scenario.yaml", "--set", "seeds=1", "--out", "DIR/simulated");
        assertEquals(
                (10 + 10 + 20) / 3.0, row("simulated", "best-response").cost().mean(), 1e-6);
    }

    @Test
    void aGapIsBridgedAndALostApiKeepsTheRecording() throws IOException {
        overlay.skew = 1000;
        overlay.silent = time -> (time >= 3 * SECOND && time < 6 * SECOND) || time > 10 * SECOND;
        String notes = record(600, Recorder.End.LOST).notes().toString();
        assertTrue(notes.contains("covers 10s of 10m, because the API stopped answering"), notes);
        assertTrue(notes.contains("vary by 20 %"), notes);
        assertEquals(7, costs("real", 1).length);
        assertEquals(70 * SECOND, overlay.now);
    }

    @Test
    void anInterruptedRecordingOfAScriptIsKeptWithoutRunningIt() throws IOException {
        overlay.policy = "/etc/egoist/mine.py";
        overlay.stopAt = 4 * SECOND;
        String notes = record(600, Recorder.End.STOPPED).notes().toString();
        assertTrue(notes.contains("mine.py is not built in") && notes.contains("covers 3s of 10m"), notes);
        assertTrue(row("real", "mine.py").cost().mean() > 0);
        assertTrue(Files.readString(folder.resolve("real/scenario.yaml")).contains("policies: [{policy: mine.py}]"));
        assertThrows(UserError.class, () -> RecordingFiles.prepare(folder.resolve("real")));
    }

    @Test
    void theJsonOfARecordingHasItsAnswerAndNotes() throws IOException {
        overlay.stopAt = 4 * SECOND;
        RecordingFiles files = record(600, Recorder.End.STOPPED);
        JsonNode json = JsonMapper.shared().readTree(files.summary(folder.resolve("real"), ResultTable.Format.JSON));
        assertEquals(
                files.rows().get(0).cost().mean(),
                json.at("/answer/values/0/mean").asDouble(),
                1e-6);
        assertTrue(json.path("notes").toString().contains("covers 3s of 10m"), json::toString);
        assertEquals(json.path("notes").size(), json.path("note_data").size());
    }

    @Test
    void whatCannotBeRecordedIsRefusedAtOnce() {
        overlay.metric = "load";
        assertThrows(UserError.class, () -> new Recorder(overlay, SECOND, line -> {}));
        for (String address : List.of("", "http://host:1", "host:99999", "host:1/v1", "me@host")) {
            assertThrows(UserError.class, () -> MemberApi.at(address, Duration.ofSeconds(1), () -> ""), address);
        }
        assertTrue(sim(2, "record", "--api", "127.0.0.1:0", "--for", "30", "--out", "DIR/real")
                .contains("is not a duration"));
        assertFalse(Files.exists(folder.resolve("real")));
    }
}
