package egoist.protocol.policy.internal;

import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;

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
 * @param deliveries whether the policy scores deliveries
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
        boolean measures = kept > 0 || reads.hasAny(Input.SAMPLE, Input.LINK_COUNTS);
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
