package egoist.sim.report.html;

import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankingNotes;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.StoredNotes;
import egoist.sim.scenario.SpeedUp;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Builds the lists of caveats that the HTML report shows with the simulation results. Each caveat appears once.
 * Important caveats are shown beside the table that ranks the compared alternatives, and the others in a collapsed
 * section. The warnings about live simulations also stand at every number that comes from those.
 */
final class NoteData {
    private static final Pattern FAULT = Pattern.compile("(?<!['\\w])faults\\[(\\d{1,6})](?!\\.\\w)");

    private NoteData() {}

    static Map<String, List<String>> of(ResultFolder folder, Optional<ComparisonResult> result) {
        JsonNode manifest = folder.manifest();
        List<Note> stored = StoredNotes.in(manifest, List.of());
        Set<String> open = new LinkedHashSet<>();
        Set<String> folded = new LinkedHashSet<>();
        if (result.isPresent()) {
            RankingNotes notes = new RankingNotes(result.get());
            open.addAll(notes.texts(false));
            folded.addAll(Note.texts(notes.further()));
            // The charts also show the simulations that the comparison leaves out.
            folded.addAll(Note.texts(Note.merged(
                    stored.stream().filter(note -> !covers(result.get(), note)).toList())));
        } else {
            open.addAll(Note.texts(FolderComparisons.caveatsWithoutRanking(folder)));
        }
        SpeedUp speedUp = new SpeedUp(manifest.path("speed_up").asDouble(1));
        if (speedUp.shortens()) {
            open.add(speedUp.clockNote());
        }
        // The notes of a recording say what it has missed.
        (FolderModes.isRecording(folder) ? open : folded).addAll(background(manifest));
        folded.removeAll(open);
        List<Note> distortions = stored.stream()
                .filter(note -> note.kind() == NoteKind.DISTORTED || note.kind().isWarning())
                .toList();
        return new TreeMap<>(
                Map.of("open", inWords(open), "folded", inWords(folded), "live", Note.texts(Note.merged(distortions))));
    }

    /** Calls the faults by their number, because a reader of the page may not know the scenario. A key to set stays as it is. */
    static List<String> inWords(Collection<String> texts) {
        return texts.stream()
                .map(text -> FAULT.matcher(text).replaceAll(key -> "fault " + (Integer.parseInt(key.group(1)) + 1)))
                .toList();
    }

    private static boolean covers(ComparisonResult result, Note stored) {
        return result.limits().stream()
                .anyMatch(own -> own.text().equals(stored.text())
                        || (own.kind() == stored.kind() && own.kind().isRecomputed()));
    }

    /** Returns the manifest's explanatory notes, without those that repeat one of its caveats. */
    private static List<String> background(JsonNode manifest) {
        List<String> limits = manifest.path(StoredNotes.FIELD).findValuesAsString("note");
        return Stream.of("notes", "policy_notes")
                .flatMap(field -> manifest.path(field).valueStream())
                .map(note -> note.asString(""))
                .filter(note -> !limits.contains(note))
                .toList();
    }
}
