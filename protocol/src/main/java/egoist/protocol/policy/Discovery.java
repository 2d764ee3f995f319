package egoist.protocol.policy;

import egoist.protocol.policy.Reads.Input;

/**
 * Specifies what a peer must measure or request from other peers before it runs its neighbour selection policy. It
 * applies to peers that know only a sample of the overlay ({@code view: partial}) and therefore have no link-state
 * database. {@link #of} derives the specification from the {@linkplain Reads inputs that the policy declares}. The peer
 * requests nothing else, so a simple policy causes little traffic.
 *
 * @param measures whether the policy reads link costs. If not, all peers in the sample are candidates, at equal costs
 * @param sampled the number of random peers measured before each periodic choice of links
 * @param kept the number of the nearest peers found so far that the peer remembers
 * @param foremost the number of those among which it picks one to exchange these lists with; 0 for no exchange
 * @param close if positive, the policy links to this many nearest peers and draws its other links at random. The other
 *     remembered peers are then no candidates, because they would bias that draw
 * @param links whether the policy reads the links of other peers
 * @param deliveries whether the policy scores neighbours by the arrival times of messages
 */
public record Discovery(
        boolean measures, int sampled, int kept, int foremost, int close, boolean links, boolean deliveries) {
    /** The number of random peers that a search measures in an epoch, as bounded best response does by default. */
    public static final int SAMPLED = Reads.UNDECLARED.count(Input.SAMPLE);

    /** The near peers that a search remembers beyond those that the policy links to. */
    private static final int EXTRA_KEPT = 8;

    /** Returns the search for the declaration of a policy that opens {@code degree} links. */
    public static Discovery of(Reads reads, int degree) {
        int close = reads.count(Input.NEAREST);
        boolean all = close == 0 && reads.hasAny(Input.COSTS, Input.LINKS) && !reads.hasAny(Input.SAMPLE, Input.VIEW);
        int kept = reads.has(Input.VIEW)
                ? Math.max(reads.count(Input.VIEW), degree)
                : close > 0 ? close + EXTRA_KEPT : reads.has(Input.COSTS) || all ? degree + EXTRA_KEPT : 0;
        boolean measures = kept > 0 || reads.hasAny(Input.SAMPLE, Input.LINK_COUNTS, Input.UPTIME);
        return new Discovery(
                measures,
                all ? Math.max(SAMPLED, 2 * degree) : measures ? reads.count(Input.SAMPLE) : 0,
                kept,
                kept > 0 ? reads.count(Input.FOREMOST) : 0,
                close,
                reads.has(Input.LINKS),
                reads.scoresDeliveries());
    }
}
