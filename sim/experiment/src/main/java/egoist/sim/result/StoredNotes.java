package egoist.sim.result;

import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Writes the caveats on simulation results as JSON for {@code manifest.json}, and reads them back. Versions up to 0.10
 * stored only the text of a caveat, so this class infers the kind of an old caveat from its wording. No other class may
 * depend on the wording.
 */
public final class StoredNotes {
    /** The manifest's field with the notes that qualify the run's rankings. */
    public static final String FIELD = "limits";

    /** The manifest's field with what its timed faults did, in the format of notes. Results of 0.13 and earlier lack it. */
    public static final String FAULTS = "fault_effects";

    /** How the notes of 0.10 and earlier start. These patterns must not follow later changes of the wording. */
    private static final Map<NoteKind, String> OLD_STARTS = new EnumMap<>(Map.of(
            NoteKind.RING, "some peers were unreachable, so a ring|the ring holds up to|a ring that keeps",
            NoteKind.FEWER_LINKS, "The policies differ in links|there are over 5 % fewer links",
            NoteKind.KNOWLEDGE, "The policies differ in what|[Aa] peer knows|.* at no cost in traffic(?!; it also)",
            NoteKind.TWO_WAY_LINKS, "The policies differ in direction|links carry(?!.*cannot at k = 1)",
            NoteKind.FIRST_LINKS, "peers choose their first links",
            NoteKind.LOST_LINKS, ".* loses .* of its links",
            NoteKind.JOIN_ORDER, ".* lead to peers that joined earlier.*part of this study",
            NoteKind.SAMPLED_SOURCES, ".* are measured from sampled sources"));

    private static final Pattern OLD_DEGREE = Pattern.compile("((?:at )?k = )(\\d{1,9})( .*)");

    private static final Pattern OLD_SHARE =
            Pattern.compile("(|.* loses )(\\d{1,3}(?: to \\d{1,3})?)( % of (?:the|its) links.*)");

    private StoredNotes() {}

    /** Returns the fields that programs read. They are a map, because Jackson cannot inspect a record beside the annotations that Spark loads. */
    public static Map<String, Object> fields(Note note) {
        Map<String, Object> fields = new TreeMap<>();
        fields.put("note", note.text());
        fields.put("kind", note.kind().id());
        fields.put("figures", note.scope().figures());
        fields.put("policies", note.scope().policies());
        fields.put("k", note.scope().degrees());
        fields.put("points", note.scope().points());
        fields.put("axis", note.scope().axis());
        fields.put("settings", new TreeMap<>(note.remedy().settings()));
        return fields;
    }

    /** Returns the {@link #fields} and the parts of the text, from which {@link #read} restores the note. */
    public static Map<String, Object> entry(Note note) {
        Note.Statement statement = note.statement();
        Map<String, Object> entry = fields(note);
        entry.put("statement", List.of(statement.before(), statement.numbers(), statement.after()));
        entry.put("remedy", note.remedy().text());
        entry.put("detail", note.detail());
        return entry;
    }

    /** Reads the notes in the manifest of any version, given the labels of the run's policies. */
    public static List<Note> in(JsonNode manifest, Collection<String> labels) {
        return manifest.path(FIELD)
                .valueStream()
                .map(entry -> entry.has("kind")
                        ? read(entry)
                        : ofOldText(entry.path("note").asString(""), labels)
                                .along(entry.path("axis").asString(""))
                                .atPoints(strings(entry.path("points"))))
                .toList();
    }

    /** Reads an {@link #entry}. */
    public static Note read(JsonNode entry) {
        NoteKind kind = Stream.of(NoteKind.values())
                .filter(each -> each.id().equals(entry.path("kind").asString("")))
                .findFirst()
                .orElse(NoteKind.OTHER);
        JsonNode parts = entry.path("statement");
        Map<String, String> settings = new TreeMap<>();
        entry.path("settings").forEachEntry((key, value) -> settings.put(key, value.asString("")));
        return new Note(
                kind,
                new Note.Statement(
                        parts.path(0).asString(""),
                        numbers(parts.path(1)),
                        parts.path(2).asString("")),
                new Remedy(entry.path("remedy").asString(""), settings),
                entry.path("detail").asString(""),
                new Note.Scope(
                        strings(entry.path("figures")),
                        strings(entry.path("policies")),
                        numbers(entry.path("k")),
                        strings(entry.path("points")),
                        entry.path("axis").asString("")));
    }

    /** Reads a note of 0.10 or earlier, given the labels that it may name. */
    public static Note ofOldText(String stored, Collection<String> labels) {
        String text = stored.replaceFirst("^Warning: ", "");
        NoteKind kind = OLD_STARTS.entrySet().stream()
                .filter(start -> Pattern.compile(start.getValue()).matcher(text).lookingAt())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(NoteKind.OTHER);
        List<String> named = labels.stream()
                .filter(label -> text.matches("(?s)(.* )?" + Pattern.quote(label) + "[,.:;]?( .*)?"))
                .toList();
        String masked = text;
        for (String label : named) {
            masked = masked.replace(label, label.replace('.', '_'));
        }
        int end = masked.indexOf(". ");
        return ofOldSummary(kind, end < 0 ? text : text.substring(0, end))
                .withDetail(end < 0 ? "" : text.substring(end + 2))
                .onPolicies(named);
    }

    private static Note ofOldSummary(NoteKind kind, String summary) {
        for (Pattern pattern : List.of(OLD_DEGREE, OLD_SHARE)) {
            Matcher parts = pattern.matcher(summary);
            if (parts.matches()) {
                List<Integer> numbers = Stream.of(parts.group(2).split(" to ", -1))
                        .map(Integer::valueOf)
                        .toList();
                return kind.note(new Note.Statement(parts.group(1), numbers, parts.group(3)))
                        .atDegrees(pattern.equals(OLD_DEGREE) ? numbers : List.of());
            }
        }
        return kind.note(summary);
    }

    private static List<String> strings(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }

    private static List<Integer> numbers(JsonNode array) {
        return array.valueStream().map(each -> each.asInt(0)).toList();
    }
}
