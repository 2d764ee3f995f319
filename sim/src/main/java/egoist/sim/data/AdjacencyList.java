package egoist.sim.data;

import egoist.sim.data.LinkFile.Ends;
import egoist.sim.data.internal.HeapLimit;
import egoist.sim.data.internal.Numbers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads links from lines with a node and its neighbours, such as {@code a b c} or {@code a: b, c}. */
final class AdjacencyList {
    static final String FORMAT = "adjacency";

    private static final int MAX_TITLES = 3;
    private static final Pattern LABELLED = Pattern.compile("(.+?)\\s*+:(?=\\s|$)\\s*+\\[?(.*?)]?");
    private static final Pattern HEADER =
            Pattern.compile("(?i)\"?\\w++\"?[\\s,;:]++\"?(neighbou?rs|peers|links)\"?[\\s,;]*+");

    private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\s)#.*|^(%|```|sep=).*");

    /** The second line of NetworkX's {@code write_adjlist}. */
    private static final Pattern NETWORKX = Pattern.compile("#.*\\n# GMT ");

    /** @param isLabelled whether a colon separates the node from its neighbours */
    private record Line(String place, String node, List<String> neighbours, boolean isLabelled) {}

    private final DataFile file;
    private final List<Line> lines = new ArrayList<>();
    private final Set<String> owners = new HashSet<>();
    private final char separator;
    private boolean hasHeader;
    private long count;

    private AdjacencyList(DataFile file) {
        this.file = file;
        // Spaces separate names only if nothing else does.
        String data = COMMENT.matcher(file.beginning()).replaceAll("").replaceAll("\"[^\"\\n]*+\"", "");
        this.separator = (char) "\t;,"
                .chars()
                .filter(mark -> data.indexOf(mark) >= 0)
                .findFirst()
                .orElse(' ');
    }

    /** Returns null unless the file is an adjacency list, by its contents or by the setting {@code format}. */
    static @Nullable LinkFile read(DataFile file, Selection selection) {
        AdjacencyList list = new AdjacencyList(file);
        if (FORMAT.equals(selection.format())) {
            Forms.requireSupported(file, Wanted.LATENCY.with(selection), "an adjacency list", Set.of());
            list.parse(false);
            return list.links();
        }
        boolean possible = selection.format() == null && selection.sheet() == null && !selection.namesColumns();
        return possible && list.parse(true) && list.isUnmistakable() ? list.links() : null;
    }

    /** @param distinct whether to give up, and return false, at a node's second line, which an edge list soon has */
    private boolean parse(boolean distinct) {
        if (Records.isJson(file)) {
            return parseJson();
        }
        try (FieldLines input = new FieldLines(file)) {
            while (input.next()) {
                String text = COMMENT.matcher(input.text()).replaceFirst("").strip();
                if (lines.size() < MAX_TITLES && HEADER.matcher(text).matches()) {
                    lines.clear();
                    owners.clear();
                    hasHeader = true;
                    continue;
                }
                Matcher labelled = LABELLED.matcher(text);
                List<String> names =
                        names(labelled.matches() ? labelled.group(1) + separator + labelled.group(2) : text);
                if (names.isEmpty()) {
                    continue;
                }
                if (distinct && owners.contains(names.get(0))) {
                    return false;
                }
                add(new Line(input.place(), names.get(0), names.subList(1, names.size()), labelled.matches()));
            }
        }
        lines.replaceAll(line -> new Line(
                line.place,
                line.node,
                line.neighbours.stream().flatMap(this::nodesIn).toList(),
                line.isLabelled));
        return true;
    }

    /** Reads an object with a list for each node, as NetworkX's {@code to_dict_of_lists} returns it. */
    private boolean parseJson() {
        JsonInput input = new JsonInput(file);
        Collection<Object> lists = JsonInput.members(input.outline()).values();
        if (lists.isEmpty()
                || !lists.stream()
                        .allMatch(value ->
                                value instanceof List<?> list && list.stream().allMatch(String.class::isInstance))) {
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

    /** Splits a cell that lists several known nodes between spaces. */
    private Stream<String> nodesIn(String cell) {
        List<String> words = List.of(cell.split("\\s++", -1));
        return !owners.contains(cell) && owners.containsAll(words) ? words.stream() : Stream.of(cell);
    }

    /** Below a header, one cell may list all neighbours. */
    private List<String> names(String text) {
        return TableDialect.split(text, separator).stream()
                .flatMap(cell -> hasHeader ? Stream.of(cell.split("\\s*+[,;|]\\s*+", -1)) : Stream.of(cell))
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    /** Returns whether the lines cannot be single links with weights, or a table with a title or header. */
    private boolean isUnmistakable() {
        if (NETWORKX.matcher(file.beginning()).lookingAt() && !file.beginning().contains("{")) {
            return true;
        }
        Set<String> nodes = new HashSet<>(owners);
        lines.forEach(line -> line.neighbours.stream().limit(1).forEach(nodes::add));
        Set<String> listed =
                lines.stream().flatMap(line -> line.neighbours.stream()).collect(Collectors.toSet());
        boolean marked = hasHeader || lines.stream().allMatch(Line::isLabelled);
        if (lines.stream().noneMatch(line -> line.neighbours.size() > 1 || (marked && line.neighbours.size() == 1))
                || lines.stream().anyMatch(line -> isStray(line, listed))) {
            return false;
        }
        // Three numbers in every line may be a ring with weights.
        boolean weights = lines.stream()
                .allMatch(line -> line.neighbours.size() == 2
                        && Amount.of(line.neighbours.get(1)).isNumber());
        return marked || (nodes.containsAll(listed) && !weights);
    }

    private boolean isStray(Line line, Set<String> listed) {
        boolean apart = !line.neighbours.isEmpty()
                && !listed.contains(line.node)
                && line.neighbours.stream().noneMatch(owners::contains);
        return apart
                || line.neighbours.contains(line.node)
                || Set.copyOf(line.neighbours).size() < line.neighbours.size();
    }

    private LinkFile links() {
        List<Ends> links = lines.stream()
                .flatMap(line -> line.neighbours.stream().map(to -> new Ends(line.place, line.node, to, false)))
                .toList();
        return LinkFile.ofOneOverlay(file, links, Numbers.AUTO, FORMAT);
    }
}
