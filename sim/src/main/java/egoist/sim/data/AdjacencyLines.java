package egoist.sim.data;

import egoist.sim.data.internal.HeapLimit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Splits a file that may be an {@link AdjacencyList} into its titles and its lines, each with a node and its neighbours. */
final class AdjacencyLines {
    static final Pattern IN_BRACKETS = Pattern.compile("\\[.*]|\\{.*}");

    private static final int MAX_TITLES = 3;
    private static final String SEPARATORS = "\t;,";
    private static final Pattern LABELLED = Pattern.compile("(.+?)\\s*+:(?=\\s|$)\\s*+\\[?(.*?)]?");
    private static final Pattern HEADER = Pattern.compile("(?i)(\\w++[\\s,;:]++(neighbou?rs|peers|links)"
            + "|(node|peer)([ _]?id)?([\\s,;]++(neighbou?r|peer)[ _]?\\d++)++)[\\s,;]*+");

    private static final Pattern NEIGHBOUR_HEADING =
            Pattern.compile("(?i)(neighbou?r|peer)s?[ _]?(\\d++|ids?)?|links|connections|to|target");
    private static final Pattern FIRST_HEADING =
            Pattern.compile("(?i)(node|peer|host)?[ _]?(id|name|index)?|from|source|src");

    /** pandas and R write no heading above the names of the rows. */
    private static final Pattern EMPTY_CORNER = Pattern.compile("(\"\")?[,;\t]\"?\\w");

    private static final Pattern PUNCTUATION = Pattern.compile("\\s*+[,;|]\\s*+");
    private static final Pattern SPACES = Pattern.compile("\\s++");
    private static final Pattern AFTER_NODE = Pattern.compile("[\\s:]++");
    private static final Pattern QUOTED = Pattern.compile("^'(.+)'$");

    /** A line such as {@code a,b;c;d}, in which the only comma ends the node and semicolons belong to one cell. */
    private static final Pattern ONE_COMMA = Pattern.compile("[^\t;,]*+(,(?! )[^\t,]*+)?");

    /** @param isLabelled whether a colon separates the node from its neighbours */
    record Line(String place, String node, List<String> neighbours, boolean isLabelled) {
        Stream<String> names() {
            return Stream.concat(Stream.of(node), neighbours.stream());
        }

        Line with(Stream<String> others) {
            return new Line(place, node, others.toList(), isLabelled);
        }
    }

    private final DataFile file;
    final List<Line> lines = new ArrayList<>();
    final List<Line> titles = new ArrayList<>();
    final Set<String> owners = new HashSet<>();
    final char separator;
    final HashNames hashNames;

    /** Why the cells may not be the names of the nodes, as the message of a refusal. */
    Optional<String> doubt = Optional.empty();

    /** Whether a line may be a header, as "Overlay links" may, and whether it surely is one. */
    boolean mayHaveHeader;

    boolean hasHeader;
    private long count;

    AdjacencyLines(DataFile file) {
        this.file = file;
        this.hashNames = new HashNames(file);
        // The header that a refusal advises has a comma, whatever separates the names below it.
        List<String> data = file.beginning()
                .lines()
                .map(hashNames::withoutComment)
                .filter(line -> !isHeader(line))
                .map(line -> line.replaceAll("\"[^\"]*+\"", ""))
                .toList();
        ToLongFunction<Integer> uses =
                mark -> data.stream().filter(line -> line.indexOf(mark) >= 0).count();
        long most = SEPARATORS.chars().boxed().mapToLong(uses).max().orElseThrow();
        // Spaces separate names only if nothing else does.
        this.separator = (char) (data.stream().allMatch(ONE_COMMA.asMatchPredicate()) ? "," : SEPARATORS)
                .chars()
                .filter(mark -> most > 0 && 2 * uses.applyAsLong(mark) > most)
                .findFirst()
                .orElse(' ');
    }

    private static boolean isHeader(String line) {
        return HEADER.matcher(line.replace("\"", "").strip()).matches();
    }

    /**
     * Returns whether a header has neighbours among other columns, as in {@code node,neighbours,country}. Reading
     * every cell after the first as a neighbour would then invent links.
     */
    static boolean hasMixedHeader(DataFile file) {
        Predicate<String> neighbours = NEIGHBOUR_HEADING.asMatchPredicate();
        return file.beginning()
                .lines()
                .limit(MAX_TITLES)
                .filter(line -> !line.startsWith("#"))
                .map(line -> Stream.of(
                                line.replace("\"", "").strip().split(line.matches(".*[\t,;].*") ? "[\t,;]++" : " ++"))
                        .map(String::strip)
                        .toList())
                .anyMatch(cells -> cells.stream().skip(1).anyMatch(neighbours)
                        && cells.stream()
                                .anyMatch(cell -> !cell.isEmpty()
                                        && FIRST_HEADING.matcher(cell).matches())
                        && !cells.stream().skip(1).allMatch(neighbours));
    }

    /**
     * Reads a file that is not JSON.
     *
     * @param marked whether a setting or a header says that it is an adjacency list
     * @param given whether the setting does
     * @return false if the lines were given up as those of an edge list
     */
    boolean parseText(boolean marked, boolean given) {
        if (!parse(!marked)) {
            return false;
        }
        removeTitles();
        if (given && hasJoinedFirstCells()) {
            splitFirstCells();
        }
        splitLists();
        doubt = hashNames
                .doubt(lines.stream()
                        .flatMap(Line::names)
                        .filter(name -> !MissingValues.contains(name))
                        .collect(Collectors.toSet()))
                .or(() -> NameChecks.openBracket(this))
                .or(() -> NameChecks.secondSeparator(this))
                .or(() -> NameChecks.twoWords(this))
                .or(() -> AdjacencyList.isOfNetworkX(file) ? NameChecks.withoutLine(this) : Optional.empty());
        cleanCells();
        return true;
    }

    /** @param distinct whether to give up, and return false, at a node's second line, which an edge list soon has */
    private boolean parse(boolean distinct) {
        try (FieldLines input = new FieldLines(file)) {
            while (input.next()) {
                String text = hashNames.withoutComment(input.text()).strip();
                if (lines.size() < MAX_TITLES && isHeader(text)) {
                    lines.clear();
                    owners.clear();
                    mayHaveHeader = true;
                    hasHeader = PUNCTUATION.matcher(text).find()
                            || FIRST_HEADING
                                    .matcher(text.replace("\"", "").split("\\s", -1)[0])
                                    .matches();
                    continue;
                }
                Matcher labelled = LABELLED.matcher(text);
                List<String> names =
                        names(labelled.matches() ? labelled.group(1) + separator + labelled.group(2) : text);
                if (names.isEmpty()) {
                    continue;
                }
                if (distinct && !hasHeader && !labelled.matches() && owners.contains(names.get(0))) {
                    return false;
                }
                if (hasHeader && separator != ' ' && text.charAt(0) == separator) {
                    throw input.error("the name of the node is empty");
                }
                add(new Line(input.place(), names.get(0), names.subList(1, names.size()), labelled.matches()));
            }
        }
        return true;
    }

    static boolean isObjectOfLists(JsonInput input) {
        Collection<Object> lists = JsonInput.members(input.outline()).values();
        return !lists.isEmpty()
                && lists.stream()
                        .allMatch(value ->
                                value instanceof List<?> list && list.stream().allMatch(String.class::isInstance));
    }

    /** Reads an object with a list for each node, as NetworkX's {@code to_dict_of_lists} returns it. */
    boolean parseJson() {
        JsonInput input = new JsonInput(file);
        if (!isObjectOfLists(input)) {
            return false;
        }
        input.forEach((node, value) -> add(new Line(
                file.path().toString(),
                node,
                JsonInput.elements(value).stream().map(String::valueOf).toList(),
                true)));
        return true;
    }

    private void add(Line line) {
        count += 1 + line.neighbours.size();
        HeapLimit.require(file.path(), LinkFile.BYTES_PER_LINK * count);
        owners.add(line.node);
        lines.add(line);
    }

    private List<String> names(String text) {
        return TableDialect.split(text, separator).stream()
                .filter(cell -> !cell.isEmpty())
                // pandas writes the numbers of a column with empty cells as 12.0.
                .map(cell -> UnusedColumns.isNodeNumber(cell) ? cell.replace(".0", "") : cell)
                .toList();
    }

    /** Removes the titles and a header of any wording from the first lines. */
    private void removeTitles() {
        int end = 0;
        for (int at = 0; at < Math.min(MAX_TITLES, lines.size() - 1); at++) {
            if (at == 0 && !hasHeader && EMPTY_CORNER.matcher(file.beginning()).lookingAt()) {
                end = 1;
            } else if (occursBelow(at, Stream.of(lines.get(at).node))) {
                break;
            } else if (isTitle(at)) {
                end = at + 1;
            }
        }
        titles.addAll(lines.subList(0, end));
        lines.subList(0, end).clear();
        owners.clear();
        lines.forEach(line -> owners.add(line.node));
    }

    private boolean isTitle(int at) {
        Line line = lines.get(at);
        List<Line> body = lines.subList(Math.min(MAX_TITLES, lines.size() - 1), lines.size());
        if (!line.isLabelled && body.stream().allMatch(Line::isLabelled)) {
            return true;
        }
        if (line.names().noneMatch(UnusedColumns::isNodeNumber)
                && body.stream().flatMap(Line::names).allMatch(UnusedColumns::isNodeNumber)) {
            return true;
        }
        boolean counted = IntStream.range(0, line.neighbours.size())
                .allMatch(index -> line.neighbours.get(index).equals(Integer.toString(index)));
        return FIRST_HEADING.matcher(line.node).matches() && (counted || !occursBelow(at, line.names()));
    }

    boolean occursBelow(int at, Stream<String> names) {
        Set<String> wanted = names.collect(Collectors.toSet());
        return lines.stream().skip(at + 1L).flatMap(Line::names).anyMatch(wanted::contains);
    }

    /** Returns whether all lines are like {@code a b,c} or {@code a:b,c}, and no other cell looks like the first. */
    boolean hasJoinedFirstCells() {
        Predicate<String> joined = AFTER_NODE.asPredicate();
        return lines.stream()
                        .allMatch(line -> line.neighbours.isEmpty() || (!line.isLabelled && joined.test(line.node)))
                && lines.stream().flatMap(line -> line.neighbours.stream()).noneMatch(joined)
                && lines.stream().anyMatch(line -> !line.neighbours.isEmpty());
    }

    private void splitFirstCells() {
        List<Line> before = List.copyOf(lines);
        lines.clear();
        owners.clear();
        for (Line line : before) {
            List<String> first = AFTER_NODE.splitAsStream(line.node).toList();
            add(new Line(line.place, first.get(0), List.of(), false)
                    .with(Stream.concat(first.stream().skip(1), line.neighbours.stream())));
        }
    }

    /** Splits the cells of a file in which one cell lists all neighbours, perhaps in the brackets of Python or PostgreSQL. */
    private void splitLists() {
        if (isOneCellEach() && owners.stream().noneMatch(PUNCTUATION.asPredicate())) {
            boolean named = owners.stream().anyMatch(IN_BRACKETS.asMatchPredicate());
            replaceCells(cell -> PUNCTUATION.splitAsStream(
                    !named && IN_BRACKETS.matcher(cell).matches() ? cell.substring(1, cell.length() - 1) : cell));
        }
        // A cell such as "New York" may as well be one node that has no line of its own.
        boolean lists = isOneCellEach()
                && owners.stream().noneMatch(SPACES.asPredicate())
                && 4 * neighbours().filter(SPACES.asPredicate()).count()
                        > neighbours().count();
        if (lists) {
            replaceCells(SPACES::splitAsStream);
        }
    }

    /** Splits the remaining cells that list known nodes, and removes quotes and the marks with which rows are padded. */
    private void cleanCells() {
        replaceCells(
                cell -> !owners.contains(cell) && SPACES.splitAsStream(cell).allMatch(owners::contains)
                        ? SPACES.splitAsStream(cell)
                        : Stream.of(cell));
        replaceCells(cell -> owners.contains(cell)
                ? Stream.of(cell)
                : MissingValues.contains(cell) || cell.equals("-1")
                        ? Stream.of()
                        : Stream.of(QUOTED.matcher(cell).replaceFirst("$1")));
    }

    boolean isOneCellEach() {
        return lines.stream().allMatch(line -> line.neighbours.size() <= 1);
    }

    Stream<String> neighbours() {
        return lines.stream().flatMap(line -> line.neighbours.stream());
    }

    private void replaceCells(Function<String, Stream<String>> names) {
        lines.replaceAll(line -> line.with(line.neighbours.stream().flatMap(names)));
    }

    boolean isMarked() {
        return hasHeader || lines.stream().allMatch(Line::isLabelled);
    }
}
