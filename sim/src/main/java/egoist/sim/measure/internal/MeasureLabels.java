package egoist.sim.measure.internal;

/** Names the measures and charts of an application that has a label, as in {@code large/propagation-p90-ms}. */
public final class MeasureLabels {
    private static final char SEPARATOR = '/';

    private MeasureLabels() {}

    /** Returns a name with a label, or the name itself if the label is empty. */
    public static String labelled(String label, String name) {
        return label.isEmpty() ? name : label + SEPARATOR + name;
    }

    /** Returns the label of a name; empty if it has none. */
    public static String label(String name) {
        return name.substring(0, Math.max(0, name.indexOf(SEPARATOR)));
    }

    /** Returns a name without its label. */
    public static String plain(String name) {
        return name.substring(name.indexOf(SEPARATOR) + 1);
    }
}
