package egoist.sim.data;

import egoist.sim.data.AdjacencyLines.Line;
import egoist.sim.data.LinkFile.Ends;
import egoist.sim.data.internal.Numbers;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads links from lines with a node and its neighbours, such as {@code a b c} or {@code a: b, c}. */
final class AdjacencyList {
    static final String FORMAT = "adjacency";

    /** A JSON object with more lists than this is hardly a table with a list for each column. */
    private static final int MAX_COLUMNS = 4;

    /** The second line of NetworkX's {@code write_adjlist}. */
    private static final Pattern NETWORKX = Pattern.compile("#.*\\n# GMT ");

    private final DataFile file;
    private final AdjacencyLines parsed;

    private AdjacencyList(DataFile file) {
        this.file = file;
        this.parsed = new AdjacencyLines(file);
    }

    /** Returns whether the setting {@code format: adjacency} is worth advising for a file. */
    static boolean canRead(DataFile file) {
        return Records.isJson(file)
                ? AdjacencyLines.isObjectOfLists(new JsonInput(file))
                : !new MarkdownFormat().recognises(file) && !AdjacencyLines.hasMixedHeader(file);
    }

    /** Returns why a file that {@link #canRead} would be refused even if it were marked as an adjacency list. */
    static Optional<String> doubt(DataFile file) {
        AdjacencyLines parsed = new AdjacencyLines(file);
        return !Records.isJson(file) && parsed.parseText(true, false) ? parsed.doubt : Optional.empty();
    }

    static boolean isOfNetworkX(DataFile file) {
        return NETWORKX.matcher(file.beginning()).lookingAt();
    }

    /** Returns null unless the file is an adjacency list, by its contents or by the setting {@code format}. */
    static @Nullable LinkFile read(DataFile file, Selection selection) {
        boolean given = FORMAT.equals(selection.format());
        if (given) {
            Forms.requireSupported(file, Wanted.LATENCY.with(selection), "an adjacency list", Set.of());
            if (AdjacencyLines.hasMixedHeader(file)) {
                throw DataException.in(
                        file.path(),
                        "an adjacency list has the node in its first column, and only neighbours in the others;"
                                + " reorder or remove the columns, or start a title with '# '");
            }
        } else if (selection.format() != null || selection.sheet() != null || selection.namesColumns()) {
            return null;
        }
        AdjacencyList list = new AdjacencyList(file);
        boolean split = Records.isJson(file) ? list.parsed.parseJson() : list.parsed.parseText(given, given);
        return given || (split && list.isUnmistakable()) ? list.links() : null;
    }

    /** Returns whether the lines cannot be single links with weights, or a table with a title or header. */
    private boolean isUnmistakable() {
        if (isOfNetworkX(file)) {
            return true;
        }
        Set<String> listed = parsed.neighbours().collect(Collectors.toSet());
        long strays =
                parsed.lines.stream().filter(line -> isStray(line, listed)).count();
        if (Records.isJson(file)) {
            return 2 * strays < parsed.lines.size()
                    || (parsed.lines.size() > MAX_COLUMNS
                            && !LinkTable.isHeader(List.copyOf(parsed.owners), Selection.AUTO));
        }
        if (parsed.isMarked()) {
            return parsed.hasHeader || !listed.isEmpty();
        }
        if (parsed.mayHaveHeader && parsed.titles.isEmpty() && strays == 0 && !listed.isEmpty()) {
            return true;
        }
        if (parsed.isOneCellEach()
                || strays > 0
                || parsed.titles.stream().anyMatch(line -> !line.neighbours().isEmpty())) {
            return false;
        }
        Set<String> nodes = new HashSet<>(parsed.owners);
        parsed.lines.forEach(line -> line.neighbours().stream().limit(1).forEach(nodes::add));
        // Three numbers in every line may be a ring with weights.
        boolean weights = parsed.lines.stream()
                .allMatch(line -> line.neighbours().size() == 2
                        && Amount.of(line.neighbours().get(1)).isNumber());
        return nodes.containsAll(listed) && !weights;
    }

    private boolean isStray(Line line, Set<String> listed) {
        boolean apart = !line.neighbours().isEmpty()
                && !listed.contains(line.node())
                && line.neighbours().stream().noneMatch(parsed.owners::contains);
        return apart
                || line.neighbours().contains(line.node())
                || Set.copyOf(line.neighbours()).size() < line.neighbours().size();
    }

    private LinkFile links() {
        if (parsed.doubt.isPresent()) {
            throw new DataException(parsed.doubt.get());
        }
        List<Ends> links = parsed.lines.stream()
                .flatMap(line -> line.neighbours().stream().map(to -> new Ends(line.place(), line.node(), to, false)))
                .toList();
        LinkFile read = LinkFile.ofOneOverlay(file, links, Numbers.AUTO, FORMAT);
        Understood summary =
                parsed.hashNames.warning().map(read.understood()::warned).orElse(read.understood());
        if (!parsed.titles.isEmpty()) {
            summary = summary.withChoices(summary.choices()
                    .withLeftOut(List.of(parsed.titles.size() + " with a title or header"), List.of()));
        }
        if (!parsed.isMarked()
                && !links.isEmpty()
                && !parsed.lines.get(0).neighbours().isEmpty()
                && !parsed.occursBelow(0, parsed.lines.get(0).names())) {
            summary = summary.warned(
                    "no node of the first line occurs in another; if it is a title or header, start it with '# '");
        }
        return new LinkFile(read.file(), read.links(), read.columns(), read.axes(), read.numbers(), summary);
    }
}
