package egoist.sim.data;

import static egoist.sim.data.AdjacencyLines.IN_BRACKETS;
import static egoist.sim.data.NameChecks.BETWEEN_NAMES;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks on all rows of a table that each has one link. An adjacency list or matrix can be read as a list of links with
 * further fields, and would then lose most of its links.
 */
final class LinkRows {
    private static final Pattern ZERO_OR_ONE = Pattern.compile("[01](\\.0+(e\\+00)?)?");
    private static final Set<String> ATTRIBUTES = Set.of("weight", "cost", "degree", "length", "age");

    /** An adjacency list has one line for each node, but a crawl may have visited a few nodes twice. */
    private static final double MIN_DISTINCT_OWNERS = 0.8;

    private static final int MAX_ATTRIBUTES = 3;

    private final Records table;
    private final EndColumns ends;
    private final UnusedColumns unused;
    private final int owner;
    private final int neighbour;
    private final boolean headed;

    /** @param headed whether headings say which columns are the ends */
    LinkRows(Records table, EndColumns ends, boolean headed) {
        this.table = table;
        this.ends = ends;
        this.headed = headed;
        this.owner = ends.from().get(ends.from().size() - 1).index;
        this.neighbour = ends.to().get(ends.to().size() - 1).index;
        this.unused = table.unusedColumns(ends.all());
    }

    /** Returns why a row may have several links; empty if there is no such doubt. */
    String doubt() {
        if (isMatrix()) {
            return "looks like an adjacency matrix";
        }
        List<Integer> found = furtherNodes();
        return !found.isEmpty() ? unused.describe(found) : hasListsInCells() ? "a cell may list several nodes" : "";
    }

    /** Adds what the user can do to a message about {@link #doubt}. It names no columns that would drop most nodes. */
    String advised(String problem, LinkAdvice advice) {
        if (isMatrix()) {
            return problem + "; write one link in each row, as from,to";
        }
        String single = "; if each row is one link, " + asSingleLinks(advice.hasSettings());
        return mayBeAdjacencyList() && AdjacencyList.canRead(advice.file())
                ? advice.asAdjacencyList(problem, unused.filled(neighbour) == unused.filled(owner) ? single : "")
                : problem + "; if a row has several links, write each in a row of its own" + single;
    }

    boolean mayBeAdjacencyList() {
        boolean sideBySide = headed && unused.all().stream().map(unused::title).anyMatch(unused.title(owner)::equals);
        return !sideBySide && alike().equals(unused.all());
    }

    private String asSingleLinks(boolean hasSettings) {
        if (hasListsInCells()) {
            return headed ? "write its names without spaces and commas" : "use the header 'from,to'";
        }
        boolean unknownHeader = table.hasHeader()
                ? !headed
                : table.isNumberedHeader(table.preview().get(0));
        return !hasSettings || dropsMost() || isOwners(0) || unknownHeader
                ? "remove all columns but its two ends"
                : "set " + ends.settings();
    }

    /** Returns whether the reading may drop most links, if its {@link #doubt} is justified. */
    boolean dropsMost() {
        return !furtherNodes().isEmpty() && alike().size() > 1;
    }

    private List<Integer> alike() {
        return unused.all().stream()
                .filter(index -> unused.holdsNodes(index) || (unused.resemblesNodes(index) && !isAttribute(index)))
                .toList();
    }

    private boolean isMatrix() {
        List<Column> columns = table.columns();
        List<String> rowNames = columns.get(0).cells;
        // The first column may name the rows, and the first row the columns.
        return columns.size() > 2
                && Math.abs(unused.filled(1) - columns.size()) <= 1
                && (!headed || rowNames.containsAll(table.titles().subList(1, 3)))
                && columns.stream()
                        .skip(1)
                        .flatMap(column -> column.cells.stream().skip(1))
                        .allMatch(ZERO_OR_ONE.asMatchPredicate())
                && (columns.size() > 3 || rowNames.stream().allMatch(ZERO_OR_ONE.asMatchPredicate()));
    }

    private List<Integer> furtherNodes() {
        List<Integer> possible =
                unused.all().stream().filter(this::mayHoldNodes).toList();
        // One further number in each of a node's rows is the weight of a link.
        boolean weights = !hasRowForEachNode()
                && possible.size() == 1
                && unused.filled(possible.get(0)) == unused.filled(neighbour);
        return unused.all().stream()
                .filter(index -> unused.holdsNodes(index) || isOwners(index) || (!weights && mayHoldNodes(index)))
                .toList();
    }

    /** Returns whether a first column that was taken for row numbers or ids may be the nodes that own the links. */
    private boolean isOwners(int index) {
        Column first = table.columns().get(0);
        // In a sparse crawl, few neighbours have a line. Read as links, its rows are then too few to connect their
        // ends.
        boolean scattered = unused.nodeCount() > unused.filled(owner) + 1;
        return index == 0
                && !headed
                && !ends.all().contains(first)
                && first.distinct().size() >= MIN_DISTINCT_OWNERS * first.cells.size()
                && ((table.hasHeader() && unused.hasKnownNodes(0))
                        || ((!table.hasHeader() || scattered) && unused.resemblesNodes(0)));
    }

    /** An incomplete crawl names many nodes only once, so a column counts even if its nodes occur in no other. */
    private boolean mayHoldNodes(int index) {
        if (index < Math.max(owner, neighbour) || isAttribute(index) || !unused.resemblesNodes(index)) {
            return false;
        }
        if (headed && !unused.title(index).isEmpty()) {
            return hasRowForEachNode() && unused.hasKnownNodes(index);
        }
        // Beyond the header of a list of links, a single cell that is no known node is a remark.
        if (headed && unused.filled(index) < 2 && !unused.hasKnownNodes(index)) {
            return false;
        }
        boolean varied = 2 * unused.distinct(index).size()
                >= Math.min(unused.filled(index), unused.distinct(neighbour).size());
        // Sorted neighbours can be far larger than the first ones, but a link rarely has this many unnamed attributes.
        boolean wide = hasRowForEachNode() && unused.all().size() > MAX_ATTRIBUTES;
        return (wide || unused.isInRange(index)) && (varied || hasRowForEachNode());
    }

    private boolean isAttribute(int index) {
        Heading heading = Heading.of(unused.title(index));
        return heading.hasAny(ATTRIBUTES) || (ValueColumn.namesNumbers(heading) && !heading.hasAny(Set.of("id")));
    }

    private boolean hasRowForEachNode() {
        return unused.distinct(owner).size() >= MIN_DISTINCT_OWNERS * unused.filled(owner);
    }

    private boolean hasListsInCells() {
        Set<String> owners = unused.distinct(owner);
        if (unused.mostly(neighbour, IN_BRACKETS.asMatchPredicate())) {
            return owners.stream().noneMatch(IN_BRACKETS.asMatchPredicate());
        }
        // In lines such as "a b,c" or "a,b c,kubo", the first cell holds the node and a neighbour.
        if (!headed && hasRowForEachNode() && unused.mostly(owner, BETWEEN_NAMES.asPredicate())) {
            return unused.count(neighbour, owners::contains) == 0
                    && (table.file().dialect().separator() == ' '
                            || unused.count(neighbour, BETWEEN_NAMES.asPredicate()) == 0);
        }
        // A heading in the plural, such as "neighbours", suggests lists even if none of their nodes has a row.
        return owners.stream().noneMatch(BETWEEN_NAMES.asPredicate())
                && 4 * unused.count(neighbour, BETWEEN_NAMES.asPredicate()) > unused.filled(neighbour)
                && (((!headed || unused.title(neighbour).matches("(?i).*(rs|ids)")) && hasRowForEachNode())
                        || unused.distinct(neighbour).stream()
                                .filter(BETWEEN_NAMES.asPredicate())
                                .flatMap(cell -> Stream.of(BETWEEN_NAMES.split(cell, -1)))
                                .anyMatch(owners::contains));
    }
}
