package egoist.protocol.overlay;

import java.util.Arrays;

/** Operations on sets of peer ids that are stored as ascending arrays. */
public final class SortedIds {
    private SortedIds() {}

    /** Returns the distinct numbers of two arrays, ascending. It is fastest if they are ascending already. */
    public static int[] union(int[] some, int... more) {
        int[] first = asSet(some);
        int[] all = new int[first.length + more.length];
        int count = 0;
        int at = 0;
        for (int value : asSet(more)) {
            while (at < first.length && first[at] < value) {
                all[count++] = first[at++];
            }
            if (at == first.length || first[at] != value) {
                all[count++] = value;
            }
        }
        System.arraycopy(first, at, all, count, first.length - at);
        count += first.length - at;
        return count == all.length ? all : Arrays.copyOf(all, count);
    }

    /** Returns the distinct numbers of an array, ascending, which may be that array. */
    private static int[] asSet(int[] values) {
        int ordered = 1;
        while (ordered < values.length && values[ordered - 1] < values[ordered]) {
            ordered++;
        }
        if (ordered >= values.length) {
            return values;
        }
        int[] all = values.clone();
        Arrays.sort(all);
        int count = 0;
        for (int value : all) {
            if (count == 0 || all[count - 1] != value) {
                all[count++] = value;
            }
        }
        return count == all.length ? all : Arrays.copyOf(all, count);
    }
}
