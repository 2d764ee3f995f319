package egoist.protocol.policy.internal;

/**
 * What a peer with a partial view must find out before its policy decides. The peer sends no other requests.
 *
 * @param measures whether the policy reads link costs. If not, all peers of the view are candidates, at equal costs
 * @param sampled the number of random peers measured in each epoch
 * @param kept the number of the nearest peers found so far that the peer remembers
 * @param foremost the number of those among which it picks one to exchange these lists with; 0 for no exchange
 * @param close if positive, the policy links to this many nearest peers and draws its other links at random. The other
 *     remembered peers are then no candidates, because they would bias that draw
 * @param links whether the policy reads the links of other peers
 * @param deliveries whether the policy takes {@link ObservedDeliveries}
 */
public record Discovery(
        boolean measures, int sampled, int kept, int foremost, int close, boolean links, boolean deliveries) {
    /** The number of random peers that a search measures in an epoch, as bounded best response does by default. */
    public static final int SAMPLED = 12;

    /** For a policy that only draws random peers. */
    public static final Discovery RANDOM = new Discovery(false, 0, 0, 0, 0, false, false);

    /** The near peers that a search remembers beyond those that the policy links to. */
    private static final int EXTRA_KEPT = 8;

    /** The number of nearest peers from which a search picks its partner for an exchange. */
    private static final int EXCHANGE_CANDIDATES = 3;

    /** Returns the needs of a policy that links to the {@code count} nearest peers, and otherwise to random ones. */
    public static Discovery nearest(int count) {
        return count == 0
                ? RANDOM
                : new Discovery(true, SAMPLED, count + EXTRA_KEPT, EXCHANGE_CANDIDATES, count, false, false);
    }

    /** Returns the needs of a policy that compares its links with {@code count} random peers in each epoch. */
    public static Discovery sampling(int count) {
        return new Discovery(true, count, 0, 0, 0, false, false);
    }

    /** Returns the needs of an unknown policy, which may read near and random peers, and their links. */
    public static Discovery everything(int degree) {
        return new Discovery(
                true, Math.max(SAMPLED, 2 * degree), degree + EXTRA_KEPT, EXCHANGE_CANDIDATES, 0, true, false);
    }

    /** Returns these needs for a policy that also scores its neighbours by their deliveries. */
    public Discovery withDeliveries() {
        return new Discovery(measures, sampled, kept, foremost, close, links, true);
    }
}
