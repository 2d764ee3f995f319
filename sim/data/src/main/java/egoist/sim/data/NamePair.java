package egoist.sim.data;

import egoist.protocol.random.SplitMix64;

/**
 * The names of the two nodes of a directed link or measurement. Its hash code is mixed so that large hash tables of
 * pairs with similar names have few collisions.
 */
public record NamePair(String from, String to) {
    public NamePair reverse() {
        return new NamePair(to, from);
    }

    /**
     * Mixes the names' hashes. The hash of a list or of a plain record is linear in them, so the million pairs of
     * {@code host0} to {@code host999} would share about 40,000 values.
     */
    @Override
    public int hashCode() {
        return (int) SplitMix64.mix(((long) from.hashCode() << Integer.SIZE) + to.hashCode());
    }
}
