package egoist.node.view;

import java.util.Map;

/**
 * The link costs that members have measured to each other.
 *
 * @param waiting the number of members that have neither replied nor timed out; {@code costs} is empty until this is 0
 * @param costs the costs by source and then by destination global id, in the unit of the metric
 */
public record Measurements(int waiting, Map<String, Map<String, Long>> costs) {
    /** No measurements and no pending replies. */
    public static final Measurements NONE = new Measurements(0, Map.of());

    public Measurements {
        costs = Map.copyOf(costs);
    }
}
