package egoist.sim.recording;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.Checked;
import egoist.config.Problem;
import egoist.io.MemberTable;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.experiment.Grid;
import egoist.sim.history.HistoryLog;
import egoist.sim.history.HistoryWriter;
import egoist.sim.policy.PeerKeys;
import egoist.sim.program.OwnPrograms;
import egoist.sim.recording.Recording.Sample;
import egoist.sim.report.NumberText;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.ResultTable;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.run.RecordingFolder;
import egoist.sim.run.RunSpec;
import egoist.sim.scenario.Sweep;
import egoist.sim.store.SimulationRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Writes the result folder of {@code egoist sim record}, a command that observes a real overlay. The folder contains
 * the measured delays, the links, the members' online periods, and a scenario that simulates the overlay. It also has
 * the same result files as a simulation, computed from the real links. An instance holds the table of results that the
 * command prints at the end.
 *
 * @param rows the summary of the real overlay
 * @param notes what a reader should know about the recording
 */
public record RecordingFiles(List<Summary.Row> rows, List<String> notes) {
    public static final String SCENARIO = "scenario.yaml";

    /** The stem of the files about the members at the end, named as {@code egoist node measurements} names its own. */
    static final String DELAYS = "delays";

    /** The stem of the delays of all members ever seen, if some were absent at the end. */
    private static final String ALL_DELAYS = "all-delays";

    private static final String SESSIONS = "sessions.csv";

    /**
     * Creates the folder before a recording starts.
     *
     * @throws UserError if it holds anything but hidden files, since a recording cannot be made again
     */
    public static void prepare(Path directory) throws IOException {
        if (directory.toString().isBlank() || Files.isRegularFile(directory)) {
            throw new UserError("--out must be a folder, not '" + directory + "'");
        }
        Files.createDirectories(directory);
        try (Stream<Path> content = Files.list(directory)) {
            if (content.anyMatch(path -> !String.valueOf(path.getFileName()).startsWith("."))) {
                throw new UserError("--out " + directory + " contains files; give a new or empty folder");
            }
        }
        Files.delete(Files.createFile(directory.resolve(SCENARIO)));
    }

    /** Returns whether a recording has enough to be written: two members at its end, and a sample after the start. */
    public static boolean isUsable(Recording recording) {
        return !recording.samples.isEmpty()
                && recording.last().atMicros() > 0
                && recording.last().links().size() > 1;
    }

    /** Writes a recording that {@link #isUsable}. */
    public static RecordingFiles write(Recording recording, Path directory, boolean complete) throws IOException {
        List<String> names = recording.names();
        int[][] delays = recording.delays.matrix(names.size());
        List<Integer> present = List.copyOf(recording.last().links().keySet());
        writeDelays(directory, DELAYS, present, names, delays);
        writeLinks(directory, recording.last(), names);
        writeMembers(directory, recording, names);
        boolean departed = present.size() < names.size();
        if (departed) {
            writeDelays(
                    directory,
                    ALL_DELAYS,
                    IntStream.range(0, names.size()).boxed().toList(),
                    names,
                    delays);
        }
        if (recording.hasChurn()) {
            write(directory.resolve(SESSIONS), sessions(recording, names));
        }
        RecordedScenario scenario = new RecordedScenario(recording, delays);
        String text = scenario.text((departed ? ALL_DELAYS : DELAYS) + ".csv", SESSIONS);
        Path file = directory.resolve(SCENARIO).toAbsolutePath();
        Files.writeString(file, text);
        RunSpec spec =
                new RunSpec(file, text, scenario.overridesForMeasuring(), directory.toAbsolutePath(), "", null, 0, 0);
        Sweep sweep = read(spec);
        List<ObservedPeers> samples = observed(recording, delays);
        writeHistory(RecordingFolder.history(directory), samples, recording);
        SimulationRecord measured = SimulationRecord.measure(Grid.of(sweep), samples, !scenario.usesLinksBothWays());
        List<Summary.Row> rows = RecordingFolder.write(directory, spec, sweep, measured, scenario.notes(), complete);
        return new RecordingFiles(rows, scenario.notes());
    }

    /** Formats the summary of the recording in a folder. JSON has the same fields as that of a run. */
    public String summary(Path directory, ResultTable.Format format) {
        Optional<ComparisonResult> ranking = FolderComparisons.ofStudy(new ResultFolder(directory), note -> {});
        List<Note> own = notes.stream().map(NoteKind.OTHER::note).toList();
        return switch (format) {
            case CSV -> ResultTable.csv(rows);
            case JSON ->
                ResultTable.json(
                        rows, RankingTable.json(ranking.map(result -> new RankingTable(result.noting(own))), own));
            case TABLE, MARKDOWN ->
                ranking.map(result -> new RankingTable(result, rows)
                                .print(format == ResultTable.Format.MARKDOWN, true, true, Terminal.NONE))
                        .orElse("");
        };
    }

    /** Each event has the time of the first sample that shows it. */
    private static void writeHistory(Path folder, List<ObservedPeers> samples, Recording recording) throws IOException {
        HistoryLog log = new HistoryLog();
        try (HistoryWriter history = new HistoryWriter(folder)) {
            for (ObservedPeers sample : samples) {
                log.observed(sample.nowMicros(), sample.peers(), sample::present, sample::wiring);
                log.drain(history);
            }
            history.sync();
        }
        PeerKeys.write(folder, recording.members().stream().mapToLong(Recording.Member::key));
    }

    private static Sweep read(RunSpec spec) {
        Checked<Sweep> checked = spec.sweep(OwnPrograms.none());
        Sweep sweep = checked.value();
        if (sweep == null) {
            throw new UserError(
                    "the delays, the links and " + spec.file() + " are written, but that scenario is not valid:\n"
                            + checked.problems().stream().map(Problem::text).collect(Collectors.joining("\n")));
        }
        return sweep;
    }

    private static List<ObservedPeers> observed(Recording recording, int[][] delays) {
        List<Sample> samples = recording.samples;
        return IntStream.range(0, samples.size())
                .<ObservedPeers>mapToObj(
                        i -> new RecordedPeers(samples.get(i), samples.get(Math.max(0, i - 1)), delays))
                .toList();
    }

    /** Writes round trips in ms, and the names of the rows beside them. */
    private static void writeDelays(
            Path directory, String stem, List<Integer> members, List<String> names, int[][] delays) throws IOException {
        write(
                directory.resolve(stem + ".csv"),
                members.stream()
                        .map(from -> members.stream()
                                .map(to -> delays[from][to] == MeasuredDelays.UNKNOWN
                                        ? "nan"
                                        : NumberText.fixed(delays[from][to] / 500.0, 3))
                                .toList())
                        .toList());
        List<List<String>> labels = new ArrayList<>(List.of(List.of("index", "name")));
        members.forEach(member -> labels.add(List.of(Integer.toString(labels.size() - 1), names.get(member))));
        write(directory.resolve(stem + ".nodes.csv"), labels);
    }

    private static void writeLinks(Path directory, Sample last, List<String> names) throws IOException {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("from", "to")));
        last.links()
                .forEach((from, links) ->
                        IntStream.of(links).forEach(to -> rows.add(List.of(names.get(from), names.get(to)))));
        if (rows.size() > 1) {
            write(directory.resolve(DELAYS + ".links.csv"), rows);
        }
    }

    private static void writeMembers(Path directory, Recording recording, List<String> names) throws IOException {
        StringBuilder text = new StringBuilder(MemberTable.header(recording.latest.values()));
        for (int member : recording.last().links().keySet()) {
            JsonNode latest =
                    recording.latest.get(recording.members().get(member).id());
            text.append(MemberTable.row(names.get(member), Objects.requireNonNull(latest)));
        }
        Files.writeString(directory.resolve(DELAYS + ".members.csv"), text);
    }

    /** A session begins and ends halfway between two samples. One that lasts to the end extends beyond it, so that it does not end in a run. */
    private static List<List<String>> sessions(Recording recording, List<String> names) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("node", "up_s", "down_s")));
        for (int member = 0; member < names.size(); member++) {
            long up = -1;
            long before = -1;
            for (Sample sample : recording.samples) {
                long between = before < 0 ? 0 : (before + sample.atMicros()) / 2;
                boolean present = sample.links().containsKey(member);
                if (present && up < 0) {
                    up = between;
                } else if (!present && up >= 0) {
                    rows.add(session(names.get(member), up, between));
                    up = -1;
                }
                before = sample.atMicros();
            }
            if (up >= 0) {
                rows.add(session(names.get(member), up, before + recording.sampleMicros));
            }
        }
        return rows;
    }

    private static List<String> session(String name, long upMicros, long downMicros) {
        return List.of(name, NumberText.text(upMicros / 1e6), NumberText.text(downMicros / 1e6));
    }

    private static void write(Path file, List<List<String>> rows) throws IOException {
        try (CsvWriter out = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(file)) {
            rows.forEach(out::writeRecord);
        }
    }
}
