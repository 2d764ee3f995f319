package egoist.sim.measure;

/**
 * Adds and removes the prefix in the name of a result or chart, such as {@code large/} in {@code
 * large/propagation-p90-ms}. The prefix is a label that the user gave in the scenario, for example to tell apart the
 * results for two message sizes.
 */
public final class MeasureLabels {
    private static final char SEPARATOR = '/';

    private MeasureLabels() {}

    /** Returns a name with a label, or the name itself if the label is empty. */
    public static String labelled(String label, String name) {
        return label.isEmpty() ? name : label + SEPARATOR + name;
    }

    /** Returns the label of a name; empty if it has none. */
    public static String label(String name) {
        return name.substring(0, Math.max(0, separator(name)));
    }

    /** Returns a name without its label. */
    public static String plain(String name) {
        return name.substring(separator(name) + 1);
    }

    /**
     * Returns the index of the separator, or -1. Text after a colon is ignored, because it may be a policy's label,
     * which can contain the separator too.
     */
    private static int separator(String name) {
        int colon = name.indexOf(':');
        return (colon < 0 ? name : name.substring(0, colon)).indexOf(SEPARATOR);
    }
}
