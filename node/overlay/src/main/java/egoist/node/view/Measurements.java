package egoist.node.view;

import java.util.Map;

/**
 * The matrix of link costs, such as delays, that the overlay's members have measured to each other. A node assembles it
 * on request, by asking each member for its measurements.
 *
 * @param waiting the number of members that have neither replied nor timed out; {@code costs} is empty until this is 0
 * @param costs the costs by the global id of the measuring member and then of the measured member, in the unit of the
 *     metric
 */
public record Measurements(int waiting, Map<String, Map<String, Long>> costs) {
    /** No measurements and no pending replies. */
    public static final Measurements NONE = new Measurements(0, Map.of());

    public Measurements {
        costs = Map.copyOf(costs);
    }
}
