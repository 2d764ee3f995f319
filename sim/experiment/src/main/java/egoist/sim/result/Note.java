package egoist.sim.result;

import egoist.sim.measure.MeasureLabels;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A caveat that the simulator shows with its results, for example that some pairs of peers had no path. A note has a
 * statement, advice for the user, and a scope that lists the results which it concerns. Code selects and merges notes
 * by their kind and scope, so that a change of wording breaks nothing.
 *
 * @param detail further sentences, which the short form leaves out
 */
public record Note(NoteKind kind, Statement statement, Remedy remedy, String detail, Scope scope) {
    /**
     * Stands for the note's policies in its statement. The note of a simulation needs it, because a stored simulation
     * is reused under other labels.
     */
    public static final String POLICY = "\uFFFC";

    /**
     * The fact that a note states, as two texts with numbers between them.
     *
     * @param numbers the numbers in ascending order; several after a merge
     */
    public record Statement(String before, List<Integer> numbers, String after) {}

    /**
     * The results and simulations that a note concerns. An empty component stands for all.
     *
     * @param figures names of outcomes, their first words, or the applications that produce them
     * @param points the combinations of swept values. If {@code axis} is set, the results at these points cannot differ
     * @param axis the parameter whose comparison the note limits
     */
    public record Scope(
            List<String> figures, List<String> policies, List<Integer> degrees, List<String> points, String axis) {
        static final Scope ALL = new Scope(List.of(), List.of(), List.of(), List.of(), "");

        /** Returns whether the results include an outcome. */
        public boolean includes(String outcome) {
            String source = Outcomes.find(outcome)
                    .map(declared -> declared.source().split(" ", 2)[0])
                    .orElse("");
            String plain = MeasureLabels.plain(outcome);
            return figures.isEmpty()
                    || figures.contains(source)
                    || figures.stream().anyMatch(figure -> plain.matches(Pattern.quote(figure) + "([-.:].*)?"));
        }
    }

    /** Returns the short form: the statement and the remedy. */
    public String summary() {
        return named(statement.before + numbers() + statement.after)
                + (remedy.text().isEmpty() ? "" : "; " + remedy.text());
    }

    /** Returns the whole note. */
    public String text() {
        return summary() + (detail.isEmpty() ? "" : ". " + detail);
    }

    public static List<String> texts(Collection<Note> notes) {
        return notes.stream().map(Note::text).toList();
    }

    private String named(String words) {
        return words.replace(POLICY, (scope.policies.size() > 1 ? "each of " : "") + String.join(", ", scope.policies));
    }

    /** Lists values of k, and gives other numbers as a range. */
    private String numbers() {
        List<Integer> numbers = statement.numbers;
        return numbers.size() < 2 || numbers.equals(scope.degrees)
                ? numbers.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : numbers.get(0) + " to " + numbers.get(numbers.size() - 1);
    }

    /** Returns a copy with a remedy. */
    public Note advising(Remedy advice) {
        if (!advice.settings().isEmpty() && !NoteKind.WITH_SETTINGS.contains(kind)) {
            throw new IllegalArgumentException(kind + " is not in NoteKind.WITH_SETTINGS");
        }
        return new Note(kind, statement, advice, detail, scope);
    }

    /** Returns a copy with a remedy that has no settings. */
    public Note advising(String words) {
        return advising(Remedy.inWords(words));
    }

    public Note withDetail(String sentences) {
        return new Note(kind, statement, remedy, sentences, scope);
    }

    /** Returns a copy that starts with some words. */
    public Note prefixed(String words) {
        return new Note(
                kind,
                new Statement(words + statement.before, statement.numbers, statement.after),
                remedy,
                detail,
                scope);
    }

    public Note onFigures(Collection<String> figures) {
        return in(new Scope(sorted(figures), scope.policies, scope.degrees, scope.points, scope.axis));
    }

    public Note onPolicies(Collection<String> labels) {
        return in(new Scope(scope.figures, sorted(labels), scope.degrees, scope.points, scope.axis));
    }

    public Note atDegrees(Collection<Integer> degrees) {
        return in(new Scope(scope.figures, scope.policies, sorted(degrees), scope.points, scope.axis));
    }

    public Note atPoints(Collection<String> points) {
        return in(new Scope(
                scope.figures,
                scope.policies,
                scope.degrees,
                points.stream().distinct().toList(),
                scope.axis));
    }

    /** Returns a copy that limits only comparisons along an axis. */
    public Note along(String axis) {
        return in(new Scope(scope.figures, scope.policies, scope.degrees, scope.points, axis));
    }

    private Note in(Scope other) {
        return new Note(kind, statement, remedy, detail, other);
    }

    /**
     * Merges the notes that state the same of different policies, simulations or results, or with different numbers.
     */
    public static List<Note> merged(Collection<Note> notes) {
        List<Note> ofEachPolicy = groups(notes, note -> List.of(note.template(), note.subjects(), note.remedy))
                .map(Note::asOne)
                .toList();
        return groups(ofEachPolicy, note -> note.subjects().isEmpty() ? note : note.template())
                .map(Note::ofAllPolicies)
                .toList();
    }

    private List<Object> template() {
        return List.of(kind, statement.before, statement.after, scope.axis);
    }

    /** Returns the policies that {@link #POLICY} stands for; empty if the statement lacks it. */
    private String subjects() {
        return (statement.before + statement.after).contains(POLICY) ? String.join(", ", scope.policies) : "";
    }

    private static Stream<List<Note>> groups(Collection<Note> notes, Function<Note, Object> key) {
        return notes.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream();
    }

    /** Merges the notes on several policies. The detail keeps what differs between them. */
    private static Note ofAllPolicies(List<Note> alike) {
        Note all = asOne(alike);
        String differences = groups(alike, note -> List.of(note.numbers(), note.detail))
                .map(same ->
                        same.size() == alike.size() ? all.detail : asOne(same).ownPart())
                .collect(Collectors.joining(" "));
        return new Note(all.kind, all.statement, commonRemedy(alike), differences, all.scope);
    }

    private String ownPart() {
        String amount =
                (scope.degrees.isEmpty() ? "" : "k = ") + numbers() + (statement.after.startsWith(" %") ? " %" : "");
        return ("For " + subjects() + ": " + (statement.numbers.isEmpty() ? "" : amount + ". ") + detail).strip();
    }

    /** Returns the k that suits all policies, or else each remedy with its policies. */
    private static Remedy commonRemedy(List<Note> alike) {
        List<Remedy> remedies = alike.stream().map(Note::remedy).distinct().toList();
        if (remedies.stream()
                .allMatch(each -> each.settings().getOrDefault("k", "").matches("\\d{1,9}"))) {
            Comparator<Remedy> byDegree =
                    Comparator.comparing(each -> Integer.valueOf(each.settings().get("k")));
            return Collections.max(remedies, alike.get(0).kind == NoteKind.FULL_PEERS ? byDegree.reversed() : byDegree);
        }
        return remedies.size() == 1
                ? remedies.get(0)
                : groups(alike, Note::remedy)
                        .map(Note::asOne)
                        .map(same -> same.remedy.followedBy(" (" + same.subjects() + ")"))
                        .reduce(Remedy::and)
                        .orElseThrow();
    }

    private static Note asOne(List<Note> alike) {
        Note first = alike.get(0);
        List<Integer> numbers = union(alike, note -> note.statement.numbers);
        String details = alike.stream().map(Note::detail).distinct().collect(Collectors.joining(" "));
        Scope scope = new Scope(
                union(alike, note -> note.scope.figures),
                union(alike, note -> note.scope.policies),
                union(alike, note -> note.scope.degrees),
                union(alike, note -> note.scope.points),
                first.scope.axis);
        return new Note(
                first.kind,
                new Statement(first.statement.before, numbers, first.statement.after),
                first.remedy,
                details.strip(),
                scope);
    }

    /** An empty list stands for all values, and so absorbs the others. */
    private static <T extends Comparable<T>> List<T> union(List<Note> notes, Function<Note, List<T>> part) {
        return notes.stream().map(part).anyMatch(List::isEmpty)
                ? List.of()
                : sorted(notes.stream().map(part).flatMap(List::stream).toList());
    }

    private static <T extends Comparable<T>> List<T> sorted(Collection<T> values) {
        return List.copyOf(new TreeSet<>(values));
    }
}
