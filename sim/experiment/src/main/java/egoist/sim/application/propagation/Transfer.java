package egoist.sim.application.propagation;

/**
 * One simulated transmission of a piece of a broadcast message from one peer to another.
 *
 * @param hops the number of links that the piece will have crossed on arrival
 * @param requested whether it answers a request
 * @param rank the number of pieces that its sender had when it left; network coding combines them all
 */
record Transfer(int from, int to, int index, int hops, int tag, boolean requested, int rank) {
    /** Hops are counted up to this number. */
    static final int MAX_HOPS = (1 << 15) - 1;

    /** Packs a waiting copy, because millions wait at once. {@link PieceLimits} keeps peer ids within 24 bits. */
    static long pack(int to, int index, int hops, int tag, boolean requested) {
        return (long) to << 40 | (long) index << 24 | (long) hops << 9 | (long) tag << 1 | (requested ? 1 : 0);
    }

    static int receiver(long packed) {
        return (int) (packed >>> 40);
    }

    static Transfer unpack(int from, long packed, int rank) {
        int low = (int) packed;
        return new Transfer(
                from,
                receiver(packed),
                (char) (packed >>> 24),
                (low >>> 9) & MAX_HOPS,
                (low >>> 1) & 0xFF,
                (low & 1) == 1,
                rank);
    }
}
