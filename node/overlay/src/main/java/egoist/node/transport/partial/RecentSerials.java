package egoist.node.transport.partial;

import java.util.Arrays;

/**
 * Rejects the replayed datagrams of one run of one sender. It keeps the highest serial numbers that have arrived, and
 * accepts a number only if it is above the lowest of them and not among them. A datagram that so many others have
 * overtaken is therefore lost. Not thread-safe.
 */
final class RecentSerials {
    static final int KEPT = 16;

    private final long[] ascending = new long[KEPT];

    /** Records the number of an authentic datagram, and returns whether it is certainly new. Numbers begin with 1. */
    boolean add(long serial) {
        int above = -Arrays.binarySearch(ascending, serial) - 1;
        if (above <= 0) {
            return false;
        }
        System.arraycopy(ascending, 1, ascending, 0, above - 1);
        ascending[above - 1] = serial;
        return true;
    }
}
