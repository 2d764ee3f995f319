package egoist.sim.application.propagation;

/**
 * Estimates how many linearly independent pieces of a message each peer holds (the peer's rank) under random linear
 * network coding over a large field. It does so without computing any coefficients.
 *
 * <p>The model treats each independent piece as a distinct label, and a peer's rank as the number of labels that it
 * holds. A sender that has the whole message gives the receiver a new label with each piece. Any other sender can only
 * pass on one of its own labels, and only one that the receiver lacks. Information that reaches a peer twice, for
 * example around a cycle, therefore counts only once.
 *
 * <p>The estimate never exceeds the true rank. The true rank is the greatest number of paths from the message's source
 * to the peer such that no two paths use the same transmitted piece. Each label follows one such path. The model picks
 * these paths greedily, so it may find fewer than the maximum.
 */
final class RankModel {
    /** Labels are reused after this many for each piece. More of them would hardly bring the count closer. */
    private static final int LABELS_PER_PIECE = 8;

    /** The number of useful labels among which a piece chooses. */
    private static final int MAX_CANDIDATES = 16;

    private final int needed;
    private final int words;
    final int[] ranks;
    /** The labels of each peer, in the order of their arrival. */
    private final char[] labels;
    /** The same as a bit set of {@link #words} for each peer. */
    private final long[] sets;
    /** The number of peers that have each label. */
    private final int[] holders;

    private int lastLabel;

    RankModel(int peers, int needed, int source) {
        this.needed = needed;
        this.words = Math.max(8, needed * LABELS_PER_PIECE / Long.SIZE);
        this.ranks = new int[peers];
        this.labels = new char[peers * needed];
        this.sets = new long[peers * words];
        this.holders = new int[words * Long.SIZE];
        ranks[source] = needed;
    }

    /** Delivers a combination of the first {@code rank} pieces of a sender, and returns whether it is innovative. */
    boolean receive(int from, int rank, int to) {
        if (ranks[to] == needed) {
            return false;
        }
        if (rank == needed) {
            do {
                lastLabel = (lastLabel + 1) % (words * Long.SIZE);
            } while (has(to, lastLabel));
            add(to, lastLabel);
            return true;
        }
        // The rarest label is the one that the receiver is least likely to get from others.
        int rarest = -1;
        for (int i = rank - 1, found = 0; i >= 0 && found < MAX_CANDIDATES; i--) {
            int label = labels[from * needed + i];
            if (!has(to, label)) {
                found++;
                rarest = rarest < 0 || holders[label] < holders[rarest] ? label : rarest;
            }
        }
        if (rarest >= 0) {
            add(to, rarest);
        }
        return rarest >= 0;
    }

    private boolean has(int peer, int label) {
        return (sets[peer * words + label / Long.SIZE] & 1L << (label % Long.SIZE)) != 0;
    }

    private void add(int peer, int label) {
        sets[peer * words + label / Long.SIZE] |= 1L << (label % Long.SIZE);
        labels[peer * needed + ranks[peer]++] = (char) label;
        holders[label]++;
    }
}
