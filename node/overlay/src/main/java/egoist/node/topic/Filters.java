package egoist.node.topic;

/**
 * Tests whether a topic matches an MQTT topic filter, and whether two filters overlap or one filter includes the other.
 * The wildcards {@code +} and {@code #} follow section 4.7 of MQTT 3.1.1. The arguments must already have been
 * validated.
 */
public final class Filters {
    private Filters() {}

    public static boolean matches(String filter, String topic) {
        return overlap(filter, topic);
    }

    /** Returns whether some topic matches both filters. */
    public static boolean overlap(String a, String b) {
        if (a.startsWith("$") != b.startsWith("$")) {
            return false;
        }
        int i = 0;
        int j = 0;
        while (!a.startsWith("#", i) && !b.startsWith("#", j)) {
            if (i > a.length() || j > b.length()) {
                return i > a.length() && j > b.length();
            }
            int lengthA = levelEnd(a, i) - i;
            int lengthB = levelEnd(b, j) - j;
            boolean equal = lengthA == lengthB && a.regionMatches(i, b, j, lengthA);
            if (!equal && !a.startsWith("+", i) && !b.startsWith("+", j)) {
                return false;
            }
            i += lengthA + 1;
            j += lengthB + 1;
        }
        return true;
    }

    /** Returns whether every topic that matches the second filter also matches the first. */
    public static boolean covers(String wide, String narrow) {
        String[] outer = wide.split("/", -1);
        String[] inner = (narrow.equals("#") ? "+/#" : narrow).split("/", -1);
        for (int i = 0; i < outer.length; i++) {
            if (outer[i].equals("#")) {
                return overlap(wide, narrow);
            }
            if (i == inner.length || inner[i].equals("#") || !(outer[i].equals("+") || outer[i].equals(inner[i]))) {
                return false;
            }
        }
        return outer.length == inner.length && overlap(wide, narrow);
    }

    public static boolean hasWildcard(String filter) {
        return filter.indexOf('+') >= 0 || filter.indexOf('#') >= 0;
    }

    /** Returns a text with which every matching topic starts. */
    public static String prefix(String filter) {
        int plus = filter.indexOf('+');
        if (plus >= 0) {
            return filter.substring(0, plus);
        }
        return filter.endsWith("#") ? filter.substring(0, Math.max(0, filter.length() - 2)) : filter;
    }

    static int levelEnd(String name, int from) {
        int slash = name.indexOf('/', from);
        return slash < 0 ? name.length() : slash;
    }
}
