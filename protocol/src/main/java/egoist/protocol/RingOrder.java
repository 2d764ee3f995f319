package egoist.protocol;

import java.util.Arrays;
import java.util.Comparator;

/**
 * The order of peers on the ring that k-regular wirings and donated links use. All peers must use the same order. Live nodes
 * therefore order by global ids, because small ids differ between processes.
 */
@FunctionalInterface
public interface RingOrder {
    /** The order of small ids, for peers of one process. */
    RingOrder BY_ID = id -> id;

    /** The position of a peer, different for each; the ring ascends. */
    long place(int id);

    /** Ascending ids in this order; the same array if that is {@link #BY_ID}. */
    default int[] sorted(int[] ids) {
        return this == BY_ID
                ? ids
                : Arrays.stream(ids)
                        .boxed()
                        .sorted(Comparator.comparingLong(this::place))
                        .mapToInt(Integer::intValue)
                        .toArray();
    }

    /** The number by which the peer of that id orders equals ({@link egoist.protocol.policy.WiringProblem#tieOrder}). */
    default long ties(int self) {
        return place(self);
    }

    /** Whether this order also says whose turn it is to link to an orphan. If not, small ids do. */
    default boolean ordersOrphanTurns() {
        return true;
    }
}
