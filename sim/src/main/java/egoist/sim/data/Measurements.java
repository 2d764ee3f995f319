package egoist.sim.data;

import egoist.protocol.annotation.Internal;
import egoist.protocol.metric.PathAlgebra;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A measured network, independent of its file format. The arrays are not copied and must not be modified.
 *
 * @param nodes one for each row
 * @param values from row to column, in one-way microseconds or kbit/s and at least 1; {@link PathAlgebra#NO_LINK} for
 *     unmeasured pairs and on the diagonal
 * @param diagonal for each row, the value from its node to itself, such as the delay within a region; 0 if there is
 *     none
 * @hidden
 */
@Internal
public record Measurements(List<Node> nodes, int[][] values, Understood understood, int[] diagonal) {
    /** The most nodes in one network. Their matrix takes 100 MB. */
    public static final int MAX_NODES = 5_000;

    public Measurements {
        nodes = List.copyOf(nodes);
        if (nodes.size() != values.length) {
            throw new IllegalArgumentException(nodes.size() + " nodes for " + values.length + " rows");
        }
    }

    /** Creates a network that has no measurements from a node to itself. */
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
