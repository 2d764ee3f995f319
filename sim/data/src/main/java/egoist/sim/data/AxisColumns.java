package egoist.sim.data;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Prevents duplicate column names in result tables. When an experiment varies a setting, its tables get an extra column
 * that is named after that setting (an <em>axis</em>). If a table already has a column with that name, the extra column
 * gets the suffix {@code _axis}.
 */
public final class AxisColumns {
    /** No other column has a name that ends in this. */
    private static final String SUFFIX = "_axis";

    private AxisColumns() {}

    /** Returns the name that an axis has beside another column of its name. */
    public static String renamed(String axis, Collection<String> taken) {
        String name = axis + SUFFIX;
        return taken.contains(name) ? renamed(name, taken) : name;
    }

    /** Returns the column of an axis in a header without repeated names. */
    public static String find(String axis, Collection<String> axes, List<String> header) {
        String renamed = renamed(axis, axes);
        return !axis.endsWith(SUFFIX) && header.contains(renamed) ? renamed : axis;
    }

    /**
     * Returns a header in which each axis that repeats a name is renamed. Versions up to 0.10 wrote such repetitions.
     *
     * @param axesAfter the column that the axes follow; empty if they come last
     */
    public static List<String> distinct(List<String> header, String axesAfter) {
        List<String> names = new ArrayList<>(header);
        int boundary = axesAfter.isEmpty() ? header.size() : header.indexOf(axesAfter);
        for (int first = 0; first < header.size(); first++) {
            String name = header.get(first);
            int last = header.lastIndexOf(name);
            if (last > first && !name.isEmpty()) {
                names.set(first > boundary ? first : last, renamed(name, header));
            }
        }
        return names;
    }
}
