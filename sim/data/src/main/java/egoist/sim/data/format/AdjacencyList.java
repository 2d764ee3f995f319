package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.MissingValues;
import egoist.sim.data.NodeRule;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import egoist.sim.input.NumberMeaning;
import egoist.sim.input.ReadChoices;
import egoist.sim.input.ReadSummary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the links of an overlay network from an adjacency list. Each line names a node and then its neighbours, as in
 * {@code a b c} or {@code a: b, c}. The file may also be a JSON object that maps each node to a list of its neighbours.
 */
final class AdjacencyList {
    static final String FORMAT = "adjacency";
    static final String HASH_ADVICE =
            " may be a node or start a comment; put a name in double quotes, and a space after the # of a comment";

    /** The number of lines at the top that may hold titles and the header. */
    private static final int TOP_LINES = 3;

    private static final String NODE = "(node|peer|host)([ _]?id)?";
    private static final String NEIGHBOURS = "(neighbou?rs|peers|links|(neighbou?r|peer)[ _]?ids)";
    private static final Pattern HEADER = Pattern.compile("(?i)(\\w++ *+[\\t,;]\\s*+" + NEIGHBOURS + "|" + NODE
            + "([\\s:]++" + NEIGHBOURS + "|([\\s,;]++(neighbou?r|peer)[ _]?\\d++)++))[\\s,;]*+");

    private static final Pattern NEIGHBOUR_HEADING =
            Pattern.compile("(?i)" + NEIGHBOURS + "|(neighbou?r|peer)[ _]?\\d*+|to|target");

    /** The second line of NetworkX's {@code write_adjlist}. */
    private static final Pattern NETWORKX = Pattern.compile("#.*\\n# GMT ");

    private static final Pattern LABELLED = Pattern.compile("(.+?)\\s*+:(?=\\s|$)\\s*+\\[?(.*?)]?");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#++(?![\\p{L}\\p{N}_])|^(%|```|sep=)");
    private static final Pattern HASH_WORD = Pattern.compile("(?<!\\S)#(?!N/A)[^\\s,;|:\\]}]++");
    private static final Pattern PUNCTUATION = Pattern.compile("\\s*+[,;|]\\s*+");
    private static final Pattern SPACES = Pattern.compile("\\s++");

    private record Line(String place, String node, List<String> neighbours) {
        Stream<String> names() {
            return Stream.concat(Stream.of(node), neighbours.stream());
        }
    }

    private final DataFile file;
    private final Selection selection;
    private final List<Line> lines = new ArrayList<>();

    /** For each word that starts with an unquoted {@code #}, the file and line where it first occurs. */
    private final Map<String, String> hashWords = new LinkedHashMap<>();

    private boolean hasHeader;
    private long count;

    private AdjacencyList(DataFile file, Selection selection) {
        this.file = file;
        this.selection = selection;
    }

    static boolean isOfNetworkX(DataFile file) {
        return NETWORKX.matcher(file.beginning()).lookingAt();
    }

    /** Returns whether a file says that it is an adjacency list. */
    static boolean isMarked(DataFile file) {
        if (Records.isJson(file)) {
            // In a table with a list for each column, no key is also a value.
            Map<String, Object> lists = objectOfLists(new JsonInput(file));
            return !LinkTable.isHeader(List.copyOf(lists.keySet()), Selection.AUTO)
                    && lists.values().stream()
                            .flatMap(list -> JsonInput.elements(list).stream())
                            .anyMatch(lists::containsKey);
        }
        List<String> top = top(file);
        return isOfNetworkX(file) || top.stream().limit(TOP_LINES).anyMatch(AdjacencyList::isHeader) || hasColons(top);
    }

    /** Returns the first lines that are not comments. The last line of a long file's beginning is incomplete. */
    private static List<String> top(DataFile file) {
        String text = file.beginning();
        return text.substring(0, text.length() < DataFile.BEGINNING ? text.length() : text.lastIndexOf('\n') + 1)
                .lines()
                .skip(isOfNetworkX(file) ? 1 : 0)
                .map(AdjacencyList::withoutComment)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Returns whether every line has a colon after its node, except for a title. */
    private static boolean hasColons(List<String> top) {
        return !top.isEmpty() && top.stream().skip(top.size() > 1 ? 1 : 0).allMatch(LABELLED.asMatchPredicate());
    }

    private static boolean isHeader(String line) {
        return HEADER.matcher(line.replace("\"", "")).matches();
    }

    /** Recognizes a header such as {@code node,neighbours,country}, below which not every cell is a node. */
    private static boolean isMixedHeader(String line) {
        List<String> cells =
                List.of(line.replace("\"", "").split(line.matches(".*[\t,;].*") ? " *+[\t,;]++ *+" : " ++"));
        return cells.stream().anyMatch(cell -> cell.matches("(?i)" + NODE + "|id|name|from|source"))
                && cells.stream()
                                .skip(1)
                                .map(NEIGHBOUR_HEADING.asMatchPredicate()::test)
                                .distinct()
                                .count()
                        > 1;
    }

    private static String withoutComment(String line) {
        Matcher comment = COMMENT.matcher(masked(line));
        return (comment.find() ? line.substring(0, comment.start()) : line).strip();
    }

    private static String masked(String line) {
        return QUOTED.matcher(line).replaceAll(name -> "\"".repeat(name.group().length()));
    }

    /**
     * Returns the members of a JSON object that has a list for each node, as NetworkX's {@code to_dict_of_lists}
     * produces. The map is empty for any other JSON.
     */
    private static Map<String, Object> objectOfLists(JsonInput input) {
        Map<String, Object> members = JsonInput.members(input.outline());
        boolean lists = members.values().stream()
                .allMatch(
                        value -> value instanceof List<?> list && list.stream().allMatch(String.class::isInstance));
        return lists ? members : Map.of();
    }

    static LinkFile read(DataFile file, Selection selection) {
        FileFormats.requireSupported(file, ReadOptions.LATENCY.with(selection), "an adjacency list", Set.of());
        AdjacencyList list = new AdjacencyList(file, selection);
        Map<List<String>, List<Ends>> links =
                LinkFile.oneOverlay(Records.isJson(file) ? list.readJson() : list.readText());
        ReadSummary summary = LinkFile.summary(
                        links, list.lines.stream().map(Line::node).toList())
                .withChoices(ReadChoices.NONE.withFormat(FORMAT));
        return new LinkFile(
                file.path(), links, List.of(), List.of(), NumberMeaning.AUTO, List.of(), false, "", summary);
    }

    private List<Ends> readJson() {
        JsonInput input = new JsonInput(file);
        if (!objectOfLists(input).isEmpty()) {
            input.forEach((node, list) -> add(new Line(
                    file.path().toString(),
                    node,
                    JsonInput.elements(list).stream()
                            .map(String::valueOf)
                            .filter(name -> !name.isEmpty())
                            .toList())));
        }
        return links();
    }

    private List<Ends> readText() {
        List<String> top = top(file);
        if (new MarkdownFormat().recognises(file) || top.stream().limit(1).anyMatch(AdjacencyList::isMixedHeader)) {
            throw DataException.in(
                    file.path(),
                    "an adjacency list has only a node and its neighbours in each line; " + UnclearLinks.REWRITE);
        }
        char separator = separator(top);
        boolean colons = hasColons(top);
        parse(separator, colons);
        boolean unsure = !hasHeader && !colons && !isOfNetworkX(file) && selection.header() == null;
        if (!hasHeader && (unsure ? hasWordsAboveNumbers() : Boolean.TRUE.equals(selection.header()))) {
            lines.stream()
                    .filter(line -> !line.neighbours.isEmpty())
                    .findFirst()
                    .ifPresent(lines::remove);
            unsure = false;
        }
        splitCells();
        List<Ends> links = links();
        if (unsure && !links.isEmpty()) {
            UnclearLinks.requireLinkInFirstRow(links, selection);
        }
        requireWholeNames(links, separator);
        return links;
    }

    /** Returns a tab if there is one, or else the first comma or semicolon, or else a space. */
    private static char separator(List<String> top) {
        // The header is skipped, because the one that error messages recommend has a comma, whatever separates the
        // names below it.
        String text = top.stream()
                .skip(
                        top.stream().limit(TOP_LINES).anyMatch(AdjacencyList::isHeader)
                                ? top.stream()
                                                .takeWhile(line -> !isHeader(line))
                                                .count()
                                        + 1
                                : 0)
                .map(AdjacencyList::masked)
                .collect(Collectors.joining());
        return text.contains("\t")
                ? '\t'
                : (char) text.chars()
                        .filter(mark -> mark == ',' || mark == ';')
                        .findFirst()
                        .orElse(' ');
    }

    private void parse(char separator, boolean colons) {
        try (FieldLines input = new FieldLines(file)) {
            // NetworkX's first comment is a command, with no space after the #.
            boolean command = isOfNetworkX(file);
            boolean corner = LinkTable.hasEmptyCorner(file);
            while (input.next()) {
                String text = command ? "" : withoutComment(input.text());
                command = false;
                Matcher labelled = LABELLED.matcher(text);
                boolean atTop = !hasHeader && lines.size() < TOP_LINES;
                if (atTop && (isHeader(text) || corner)) {
                    lines.clear();
                    hashWords.clear();
                    hasHeader = true;
                    corner = false;
                } else if (labelled.matches()) {
                    add(input.place(), labelled.group(1) + separator + labelled.group(2), separator);
                } else if (!colons || count > 0) {
                    add(input.place(), text, separator);
                }
            }
        }
    }

    private void add(String place, String text, char separator) {
        HASH_WORD.matcher(masked(text)).results().forEach(word -> hashWords.putIfAbsent(word.group(), place));
        // Unlike in CSV, quotes may enclose one of several names in a cell.
        List<String> cells = new ArrayList<>();
        String masked = masked(text) + separator;
        for (int from = 0; from < masked.length(); from = masked.indexOf(separator, from) + 1) {
            cells.add(text.substring(from, masked.indexOf(separator, from))
                    .replace("\"", "")
                    .strip());
        }
        List<String> names = cells.stream().filter(cell -> !cell.isEmpty()).toList();
        if (!names.isEmpty() && cells.get(0).isEmpty()) {
            throw new DataException(place + ": the name of the node is empty");
        }
        if (!names.isEmpty()) {
            add(new Line(place, name(names.get(0)), names.subList(1, names.size())));
        }
    }

    /** pandas writes the numbers of a column with empty cells as 12.0, and Python puts names in quotes. */
    private static String name(String cell) {
        return UnusedColumns.isNodeNumber(cell) ? cell.replace(".0", "") : cell.replaceFirst("^'(.+)'$", "$1");
    }

    private void add(Line line) {
        count += 1 + line.neighbours.size();
        HeapLimit.require(file.path(), LinkFile.BYTES_PER_LINK * count);
        lines.add(line);
    }

    private boolean hasWordsAboveNumbers() {
        return lines.size() > 1
                && lines.get(0).names().noneMatch(UnusedColumns::isNodeNumber)
                && lines.stream()
                        .skip(1)
                        .flatMap(Line::names)
                        .allMatch(name -> UnusedColumns.isNodeNumber(name) || MissingValues.contains(name));
    }

    /** Splits a cell that lists all neighbours of a line, and removes the marks with which short rows are padded. */
    private void splitCells() {
        Set<String> nodes = nodes();
        if (isOneCellEach(PUNCTUATION)) {
            // Python and PostgreSQL put a list in brackets.
            boolean named = nodes.stream().anyMatch(node -> node.matches("[\\[{].*"));
            replaceCells(cell -> PUNCTUATION.splitAsStream(named ? cell : cell.replaceFirst("^[\\[{](.*)[]}]$", "$1")));
        }
        // A cell such as "New York" may as well be one node that has no line of its own.
        if (isOneCellEach(SPACES)
                && neighbours()
                        .filter(SPACES.asPredicate())
                        .flatMap(SPACES::splitAsStream)
                        .anyMatch(nodes::contains)) {
            replaceCells(SPACES::splitAsStream);
        }
        replaceCells(cell -> !NodeRule.isEmptyCell(cell.equals("-1") ? "" : cell, any -> nodes.contains(cell))
                ? Stream.of(name(cell))
                : Stream.of());
    }

    private boolean isOneCellEach(Pattern between) {
        return lines.stream()
                .allMatch(line -> line.neighbours.size() <= 1
                        && !between.matcher(line.node).find());
    }

    private void replaceCells(Function<String, Stream<String>> names) {
        lines.replaceAll(line -> new Line(
                line.place, line.node, line.neighbours.stream().flatMap(names).toList()));
    }

    private void requireWholeNames(Collection<Ends> links, char separator) {
        Set<String> nodes = nodes();
        Set<String> neighbours = neighbours().collect(Collectors.toSet());
        boolean networkX = isOfNetworkX(file);
        hashWords.forEach((word, place) -> {
            if (!networkX && !(nodes.contains(word) && neighbours.contains(word))) {
                throw new DataException(place + ": " + LinkFile.quoted(word) + HASH_ADVICE);
            }
        });
        String remedy = "; separate all names with tabs, or " + UnclearLinks.REWRITE;
        // NetworkX writes a line for every node.
        Predicate<String> piece = name -> name.equals("{}")
                || name.replaceAll("[^(\\[{]", "").length()
                        != name.replaceAll("[^)\\]}]", "").length()
                || (networkX && !nodes.contains(name));
        for (Line line : lines) {
            line.names().filter(piece).findFirst().ifPresent(name -> {
                throw new DataException(line.place + ": " + LinkFile.quoted(name) + " is not a whole name" + remedy);
            });
        }
        boolean split = lines.stream().anyMatch(line -> line.neighbours.size() > 1);
        if (separator != '\t' || !split) {
            UnclearLinks.joinedNames(links, split ? String.valueOf(separator) : "")
                    .ifPresent(problem -> {
                        throw new DataException(problem + remedy);
                    });
        }
    }

    private Set<String> nodes() {
        return lines.stream().map(Line::node).collect(Collectors.toSet());
    }

    private Stream<String> neighbours() {
        return lines.stream().flatMap(line -> line.neighbours.stream());
    }

    private List<Ends> links() {
        return lines.stream()
                .flatMap(line -> line.neighbours.stream().map(to -> new Ends(line.place, line.node, to, false)))
                .toList();
    }
}
