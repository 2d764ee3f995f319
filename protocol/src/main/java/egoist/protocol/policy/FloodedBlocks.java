package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;

/**
 * The times at which some imaginary messages, called <em>blocks</em>, reached every peer of an overlay. The simulator
 * floods them once for all peers, and {@link Deliveries} derives from them what each peer has observed.
 *
 * @param sources the peer that published each block
 * @param costs for each peer and block, the cost of the best path from the source, or {@link PathAlgebra#NO_LINK}
 * @param pulled whether the blocks flow against the direction of the overlay's links, to the peers that chose them
 */
public record FloodedBlocks(int[] sources, int[][] costs, boolean pulled) {
    /**
     * Returns the indexes of {@code count} blocks for a peer to score. A peer learns nothing from a block that it has
     * published, so the next block of another peer takes that place, if there is one.
     */
    int[] scoredBy(int peer, int count) {
        int[] blocks = new int[Math.min(count, sources.length)];
        for (int place = 0; place < blocks.length; place++) {
            int block = place;
            for (int skipped = 0; sources[block] == peer && skipped < sources.length; skipped++) {
                block = (block + 1) % sources.length;
            }
            blocks[place] = block;
        }
        return blocks;
    }
}
