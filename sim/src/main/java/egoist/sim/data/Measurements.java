package egoist.sim.data;

import egoist.protocol.metric.PathAlgebra;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A measured network, whatever form it was written in. Immutable once made; the values are not copied.
 *
 * @param nodes one for each row
 * @param values from row to column, one-way microseconds or kbit/s, 1 to {@link Quantity#max}; {@link
 *     PathAlgebra#NO_LINK} for what was not measured and on the diagonal
 * @param diagonal for each row the value from its node to itself, such as the delay within a region; 0 where there is none
 */
public record Measurements(List<Node> nodes, int[][] values, Understood understood, int[] diagonal) {
    /** Most nodes of one network: 100 MB as integers. */
    public static final int MAX_NODES = 5_000;

    public Measurements {
        nodes = List.copyOf(nodes);
        if (nodes.size() != values.length) {
            throw new IllegalArgumentException(nodes.size() + " nodes for " + values.length + " rows");
        }
    }

    /** A network without values on its diagonal. */
    public Measurements(List<Node> nodes, int[][] values, Understood understood) {
        this(nodes, values, understood, new int[values.length]);
    }

    static void requireSupportedSize(DataFile file, int nodes) {
        if (nodes > MAX_NODES) {
            throw DataException.in(
                    file.path(), "has more than " + MAX_NODES + " nodes; larger networks are not supported");
        }
    }

    Measurements with(Understood summary) {
        return new Measurements(nodes, values, summary, diagonal);
    }

    Measurements withChoices(UnaryOperator<ReadChoices> change) {
        return with(understood.withChoices(change.apply(understood.choices())));
    }

    public int size() {
        return values.length;
    }
}
