package egoist.sim.report.compare;

import egoist.sim.network.HostDelays;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.FolderNames;
import egoist.sim.report.results.InvalidResultsException;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import egoist.sim.scenario.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses which results to use when the user compares two experiments that ran in different modes of the simulator
 * ({@code game}, {@code protocol} or {@code live}). If one experiment ran in several modes and the other in only one,
 * this class chooses the mode that they have in common, with the exceptions listed at {@link #of}. This class also
 * warns the user if the two experiments ran under different conditions.
 */
final class ModeChoice {
    private ModeChoice() {}

    /**
     * Returns the mode of {@code own} that is compared with {@code other}: the same mode, or for a recording the most
     * realistic simulated one. If a run on several hosts is compared with a simulation of those hosts, its live results
     * are chosen, because its simulated results would only repeat that simulation. Empty if both folders or neither
     * have an axis of modes.
     *
     * @throws InvalidResultsException if there is no such mode
     */
    static String of(ResultFolder own, ResultFolder other) {
        List<String> modes = FolderModes.swept(own);
        if (modes.isEmpty() || !FolderModes.swept(other).isEmpty()) {
            return "";
        }
        String single = FolderModes.single(other);
        if (single.equals(Mode.PROTOCOL.toString())
                && modes.contains(Mode.LIVE.toString())
                && hasHostDelays(own)
                && hasHostDelays(other)) {
            return Mode.LIVE.toString();
        }
        List<String> wanted = single.equals(FolderModes.RECORDED)
                ? List.of(Mode.PROTOCOL.toString(), Mode.GAME.toString(), Mode.LIVE.toString())
                : modes.size() == 1 ? modes : List.of(single);
        return wanted.stream()
                .filter(modes::contains)
                .findFirst()
                .orElseThrow(() -> new InvalidResultsException(FolderNames.shown(other) + " is in mode " + single
                        + ", but " + FolderNames.shown(own) + " has only " + String.join(" and ", modes)));
    }

    /** Returns the modes in which two runs are compared; empty if each row has its own mode. */
    static String described(ResultFolder a, ResultFolder b) {
        return Stream.of(describedBeside(a, b), describedBeside(b, a))
                .distinct()
                .collect(Collectors.joining(" and in "));
    }

    private static String describedBeside(ResultFolder own, ResultFolder other) {
        String chosen = of(own, other);
        return chosen.isEmpty() ? FolderModes.described(own) : FolderModes.described(chosen);
    }

    static List<Note> notes(ResultFolder a, ResultFolder b) {
        List<Note> notes = new ArrayList<>();
        String chosen = of(a, b) + of(b, a);
        if (!chosen.isEmpty()) {
            notes.add(NoteKind.DIFFERENT_RUNS.note(
                    "of " + FolderNames.shown(of(a, b).isEmpty() ? b : a) + ", only mode " + chosen + " is compared"));
        } else if (FolderModes.swept(a).isEmpty() && !FolderModes.single(a).equals(FolderModes.single(b))) {
            notes.add(NoteKind.DIFFERENT_RUNS.note(FolderNames.shown(a) + " is " + described(a) + ", and "
                    + FolderNames.shown(b) + " " + described(b)));
        }
        if (a.manifest().path("speed_up").asDouble(1)
                != b.manifest().path("speed_up").asDouble(1)) {
            notes.add(NoteKind.DIFFERENT_RUNS.note(
                    "the runs differ in 'speed-up', which multiplies traffic and other rates per second"));
        }
        if (!defaults(a).equals(defaults(b))) {
            notes.add(NoteKind.DIFFERENT_RUNS
                    .note("only one run has a node's defaults")
                    .advising(Remedy.set("protocol.defaults", "node").followedBy(" in the other")));
        }
        return notes;
    }

    private static boolean hasHostDelays(ResultFolder folder) {
        return !folder.manifest()
                .path("network")
                .path(HostDelays.KEY)
                .asString("")
                .isBlank();
    }

    private static String described(ResultFolder folder) {
        return FolderModes.isRecording(folder) ? "a recording of real nodes" : "in mode " + FolderModes.single(folder);
    }

    private static String defaults(ResultFolder folder) {
        return folder.manifest().path("protocol_defaults").asString("simulator");
    }

    /** Returns the candidates of one mode without that axis, or all of them if the mode is empty. */
    static Stream<Candidate> only(String mode, List<Candidate> candidates) {
        return mode.isEmpty()
                ? candidates.stream()
                : candidates.stream()
                        .filter(each -> FolderModes.of(each.treatment()).equals(mode))
                        .map(each -> each.at(new ComparedAxis(Mode.KEY).with("", each.treatment())));
    }
}
