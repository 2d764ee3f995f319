package egoist.node.stream.udp;

/**
 * Detects replayed DTLS records, because the JDK's DTLS implementation accepts the same record repeatedly. It remembers
 * which of the latest 8,192 sequence numbers have been received, in a ring of bits as in RFC 6479. The window is wide
 * because datagrams on a new, shorter route overtake many datagrams that are still on the old route.
 */
final class ReplayWindow {
    static final int SIZE = 8192;

    /** One block more than the window needs, so that advancing clears only whole blocks. */
    private final long[] blocks = new long[SIZE / Long.SIZE + 1];

    private long highest = -1;

    /** Returns whether a sequence number has not been received and is not too old to tell. */
    boolean isNew(long sequence) {
        return sequence > highest
                || (highest - sequence < SIZE && (blocks[index(sequence / Long.SIZE)] & bit(sequence)) == 0);
    }

    /** Records a new sequence number. Call it only for an authenticated record: a forged one could move the window. */
    void add(long sequence) {
        if (sequence > highest) {
            long first = Math.floorDiv(highest, Long.SIZE) + 1;
            long last = Math.min(sequence / Long.SIZE, first + blocks.length - 1);
            for (long block = first; block <= last; block++) {
                blocks[index(block)] = 0;
            }
            highest = sequence;
        }
        blocks[index(sequence / Long.SIZE)] |= bit(sequence);
    }

    private int index(long block) {
        return (int) (block % blocks.length);
    }

    private static long bit(long sequence) {
        return 1L << (sequence % Long.SIZE);
    }
}
