package egoist.sim.result.internal;

import java.util.List;

/**
 * Something that limits what the results of a run can say. The manifest stores it, so that it stands beside every answer.
 *
 * @param axis the axis whose comparison it limits; empty if it limits every answer
 * @param points the points of the sweep at which it applies; empty for all. With an axis, the values at these points cannot differ
 */
public record Limit(String note, String axis, List<String> points) {
    /** The name of the manifest's field. */
    public static final String FIELD = "limits";

    public Limit(String note) {
        this(note, "", List.of());
    }
}
