package egoist.sim.data;

import egoist.config.internal.Messages;
import egoist.sim.data.internal.HeapLimit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the comments of an adjacency list from names such as {@code #a}, which have no space after their sign. */
final class HashNames {
    static final String UNCLEAR = "may be a node or start a comment";

    private static final String NAME = "#{1,3}+(?!N/A)[\\p{L}\\p{N}_][^\\s,;|:\"'\\]}]*+";
    private static final Pattern WORD = Pattern.compile(NAME);
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");
    private static final Pattern ANY_COMMENT = Pattern.compile("(^|\\s)#|^(%|```|sep=)");
    private static final Pattern SURE_COMMENT = Pattern.compile("(^|\\s)(?!" + NAME + ")#|^(%|```|sep=)");

    /** @param title the line, if it stands above all data; otherwise empty */
    private record Use(String place, String title) {}

    /** The first use of each word that may be a name or start a comment. */
    private final Map<String, Use> unsure = new LinkedHashMap<>();

    /** NetworkX starts its three lines of comments with the command, and writes no other comments. */
    private final String command;

    private boolean areNames;
    private boolean onlyAboveData = true;

    HashNames(DataFile file) {
        areNames = AdjacencyList.isOfNetworkX(file);
        command = areNames ? file.beginning().lines().findFirst().orElseThrow().strip() : "";
        if (!areNames && !Records.isJson(file)) {
            findNames(file);
        }
    }

    /** A word is surely a name if it starts one line and is a neighbour in another. */
    private void findNames(DataFile file) {
        Set<String> nodes = new HashSet<>();
        Set<String> neighbours = new HashSet<>();
        boolean aboveData = true;
        try (FieldLines input = new FieldLines(file)) {
            while (input.next()) {
                aboveData = aboveData && input.text().startsWith("#");
                String text = input.text().contains("#") ? masked(before(SURE_COMMENT, input.text())) : "";
                for (Matcher word = WORD.matcher(text); word.find(); ) {
                    onlyAboveData &= aboveData && word.start() == 0;
                    (word.start() == 0 ? nodes : neighbours).add(word.group());
                    if (word.start() == 0 || Character.isWhitespace(text.charAt(word.start() - 1))) {
                        unsure.putIfAbsent(word.group(), new Use(input.place(), aboveData ? text : ""));
                    }
                    HeapLimit.require(file.path(), LinkFile.BYTES_PER_LINK * (nodes.size() + neighbours.size()));
                }
            }
        }
        nodes.retainAll(neighbours);
        areNames = unsure.keySet().removeAll(nodes);
    }

    static boolean isName(String cell) {
        return WORD.matcher(cell).lookingAt();
    }

    /** Returns false for the start of a link that is commented out, in which a number or a known node follows the sign. */
    static boolean mayBeNode(String word, Predicate<String> isNode) {
        return isName(word) && !UnusedColumns.isNodeNumber(word.substring(1)) && !isNode.test(word.substring(1));
    }

    String withoutComment(String line) {
        return line.strip().equals(command) ? "" : before(areNames ? SURE_COMMENT : ANY_COMMENT, line);
    }

    private static String before(Pattern comment, String line) {
        Matcher start = comment.matcher(masked(line));
        return start.find() ? line.substring(0, start.start()) : line;
    }

    private static String masked(String line) {
        return QUOTED.matcher(line)
                .replaceAll(quoted -> "\"".repeat(quoted.group().length()));
    }

    /** Returns why the list is refused. A word starts a comment if all nodes are numbers, or in a title without a node. */
    Optional<String> doubt(Set<String> nodes) {
        boolean numbers = !nodes.isEmpty() && nodes.stream().allMatch(UnusedColumns::isNodeNumber);
        return unsure.entrySet().stream()
                .filter(word -> areNames || nodes.isEmpty() || !(numbers || isTitle(word.getValue(), nodes)))
                .findFirst()
                .map(word -> word.getValue().place + ": " + describe(word.getKey(), UNCLEAR));
    }

    private boolean isTitle(Use use, Set<String> nodes) {
        return onlyAboveData
                && NameChecks.BETWEEN_NAMES.splitAsStream(use.title).noneMatch(nodes::contains);
    }

    Optional<String> warning() {
        return unsure.entrySet().stream()
                .findFirst()
                .map(word ->
                        word.getValue().place + ": " + describe(word.getKey(), "is read as the start of a comment"));
    }

    static String describe(String word, String what) {
        return "'" + Messages.excerpt(word) + "' " + what
                + "; put a name in double quotes, and a space after the # of a comment";
    }
}
