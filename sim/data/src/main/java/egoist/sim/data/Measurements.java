package egoist.sim.data;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadChoices;
import egoist.sim.input.ReadSummary;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The measured delays or bandwidths between all pairs of a network's nodes, as a matrix. Every supported file format is
 * converted to this record. The arrays are not copied and must not be modified.
 *
 * @param nodes the node of each row, which is also the node of the column with the same index
 * @param values the value from each row's node to each column's node, in one-way microseconds or kbit/s and at least 1;
 *     {@link PathAlgebra#NO_LINK} for unmeasured pairs and on the diagonal
 * @param diagonal for each row, the value from its node to itself, such as the delay within a region; 0 if there is
 *     none
 */
public record Measurements(List<Node> nodes, int[][] values, ReadSummary summary, int[] diagonal) {
    /** The most nodes in one network. Their matrix takes 100 MB. */
    public static final int MAX_NODES = 5_000;

    public Measurements {
        nodes = List.copyOf(nodes);
        if (nodes.size() != values.length) {
            throw new IllegalArgumentException(nodes.size() + " nodes for " + values.length + " rows");
        }
    }

    /** Creates a network that has no measurements from a node to itself. */
    Measurements(List<Node> nodes, int[][] values, ReadSummary summary) {
        this(nodes, values, summary, new int[values.length]);
    }

    public static void requireSupportedSize(DataFile file, int nodes) {
        if (nodes > MAX_NODES) {
            throw DataException.in(
                    file.path(), "has more than " + MAX_NODES + " nodes; larger networks are not supported");
        }
    }

    public Measurements with(ReadSummary summary) {
        return new Measurements(nodes, values, summary, diagonal);
    }

    public Measurements withChoices(UnaryOperator<ReadChoices> change) {
        return with(summary.withChoices(change.apply(summary.choices())));
    }

    /**
     * Returns a copy of this delay matrix without the given nodes and pairs. A list of one name identifies a node, and
     * a list of two names a pair.
     */
    public Measurements without(List<List<String>> faulty) {
        if (faulty.isEmpty()) {
            return this;
        }
        int[] kept = IntStream.range(0, size())
                .filter(row -> !faulty.contains(List.of(nodes.get(row).name())))
                .toArray();
        Measurements selected = select(kept);
        List<String> names = selected.nodes.stream().map(Node::name).toList();
        int[][] rest = selected.values;
        faulty.stream().filter(pair -> pair.size() == 2).forEach(pair -> {
            int from = names.indexOf(pair.get(0));
            int to = names.indexOf(pair.get(1));
            rest[from][to] = PathAlgebra.NO_LINK;
            rest[to][from] = PathAlgebra.NO_LINK;
        });
        MatrixStatistics statistics = new MatrixStatistics(rest);
        ReadSummary read = new ReadSummary(
                summary.format(),
                kept.length,
                summary.names(),
                summary.unit(),
                statistics.range(Quantity.LATENCY),
                statistics.missingShare(),
                summary.notes(),
                summary.warnings(),
                summary.choices()
                        .withoutNodes(nodes.stream()
                                .filter(node -> faulty.contains(List.of(node.name())))
                                .toList()));
        return selected.with(read.noted("left out for impossible delays: "
                + String.join(
                        ", ",
                        faulty.stream().map(ends -> String.join(" to ", ends)).toList())));
    }

    /** Returns a copy whose row and column i are those with the number {@code rows[i]} in this matrix. */
    public Measurements select(int[] rows) {
        return new Measurements(
                IntStream.of(rows).mapToObj(nodes::get).toList(),
                Topology.select(values, rows),
                summary,
                IntStream.of(rows).map(row -> diagonal[row]).toArray());
    }

    public int size() {
        return values.length;
    }
}
