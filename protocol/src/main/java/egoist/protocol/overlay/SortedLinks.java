package egoist.protocol.overlay;

import java.util.Arrays;

/** Sets of links as arrays of target ids, ascending. They are small, so each operation returns a new array. */
public final class SortedLinks {
    private SortedLinks() {}

    /** Returns {@code links} with {@code entering} added. */
    public static int[] with(int[] links, int entering) {
        int[] more = Arrays.copyOf(links, links.length + 1);
        more[links.length] = entering;
        Arrays.sort(more);
        return more;
    }

    /** Returns {@code links} without {@code leaving}. */
    public static int[] without(int[] links, int leaving) {
        int count = 0;
        for (int link : links) {
            count += link == leaving ? 0 : 1;
        }
        int[] fewer = new int[count];
        int next = 0;
        for (int link : links) {
            if (link != leaving) {
                fewer[next++] = link;
            }
        }
        return fewer;
    }
}
