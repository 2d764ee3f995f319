package egoist.sim.sweep;

import java.io.Serializable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One combination of values in a parameter sweep, such as {@code loss = 0.1, epochs = 30}. It has one value for each
 * setting that the experiment varies. A varied setting is also called an <em>axis</em>.
 *
 * @param values the value of each axis as written in the scenario, by name and in the order of the axes
 */
public record Point(Map<String, String> values) implements Serializable {
    /** The empty combination of swept values, which is used for an experiment that sweeps no setting. */
    public static final Point NONE = new Point(Map.of());

    public Point {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** Returns a text such as {@code loss = 0.1, epochs = 30}, which is empty if there are no axes. */
    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(value -> value.getKey() + " = " + value.getValue())
                .collect(Collectors.joining(", "));
    }
}
