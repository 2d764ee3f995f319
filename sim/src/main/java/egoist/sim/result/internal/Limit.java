package egoist.sim.result.internal;

import java.util.List;

/** The text, the axis and the points of a {@link Note}. It exists because the released {@code Sweep.limits()} returns it. */
public record Limit(String note, String axis, List<String> points) {}
