package egoist.sim.data;

import egoist.config.internal.Messages;
import egoist.sim.data.AdjacencyLines.Line;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks that each cell of an adjacency list is one whole name. Each check returns the message of a refusal. */
final class NameChecks {
    static final Pattern BETWEEN_NAMES = Pattern.compile("[\\s,;|]++");

    private static final Predicate<String> CAPITALIZED =
            Pattern.compile("\\p{Lu}\\p{L}++").asMatchPredicate();
    private static final String REMEDY =
            "; separate all names with tabs, or write one link in each row below the header 'from,to'";

    private NameChecks() {}

    /** Finds a piece of a tuple such as {@code (0, 1)}, of a list, or of a link's attributes. */
    static Optional<String> openBracket(AdjacencyLines list) {
        return first(
                list, name -> name.equals("{}") || count(name, "([{") != count(name, ")]}"), "is not a whole name");
    }

    private static long count(String name, String marks) {
        return name.chars().filter(mark -> marks.indexOf(mark) >= 0).count();
    }

    /** Finds cells with a second separator in most lines, unless nodes and neighbours both have such names. */
    static Optional<String> secondSeparator(AdjacencyLines list) {
        Predicate<String> joined = BETWEEN_NAMES.asPredicate();
        Set<String> nodes = list.owners.stream().filter(joined).collect(Collectors.toSet());
        Set<String> neighbours = list.neighbours().filter(joined).collect(Collectors.toSet());
        boolean alike = list.separator == ' '
                ? nodes.stream().anyMatch(neighbours::contains)
                : !nodes.isEmpty() && !neighbours.isEmpty();
        long filled = list.lines.stream()
                .filter(line -> !line.neighbours().isEmpty() || joined.test(line.node()))
                .count();
        if (list.hasJoinedFirstCells()) {
            return first(list, joined.or(name -> name.contains(":")), "may be several names");
        }
        return !alike && 2L * (nodes.size() + neighbours.size()) > filled
                ? first(list, joined, "may be several names")
                : Optional.empty();
    }

    /** NetworkX writes a line for every node, so a neighbour without one is part of a name with a space. */
    static Optional<String> withoutLine(AdjacencyLines list) {
        return first(
                list,
                name -> list.separator == ' ' && !list.owners.contains(name),
                "has no line, and may be part of a name");
    }

    /** Finds a name such as "New York": its second word has no line, and occurs several times, always after the first. */
    static Optional<String> twoWords(AdjacencyLines list) {
        Map<String, String> before = new HashMap<>();
        Map<String, Line> repeated = new LinkedHashMap<>();
        for (Line line : list.separator == ' ' ? list.lines : List.<Line>of()) {
            String previous = line.node();
            for (String word : line.neighbours()) {
                if (CAPITALIZED.test(word) && !list.owners.contains(word)) {
                    if (before.containsKey(word)) {
                        repeated.putIfAbsent(word, line);
                    }
                    before.merge(word, previous, (one, other) -> one.equals(other) ? one : "");
                }
                previous = word;
            }
        }
        return repeated.entrySet().stream()
                .filter(word -> CAPITALIZED.test(before.getOrDefault(word.getKey(), "")))
                .findFirst()
                .map(word ->
                        describe(word.getValue(), before.get(word.getKey()) + " " + word.getKey(), "may be one name"));
    }

    private static Optional<String> first(AdjacencyLines list, Predicate<String> wrong, String what) {
        return list.lines.stream()
                .flatMap(line -> line.names().filter(wrong).map(name -> describe(line, name, what)))
                .findFirst();
    }

    private static String describe(Line line, String name, String what) {
        return line.place() + ": '" + Messages.excerpt(name) + "' " + what + REMEDY;
    }
}
