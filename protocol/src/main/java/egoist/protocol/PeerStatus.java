package egoist.protocol;

import egoist.protocol.overlay.Wiring;

/**
 * A snapshot of one peer's state, for monitoring: its links, the members that it considers alive, and its event
 * counters. The command line and the live map of the overlay display these values. The arrays are copies, which the
 * caller may modify.
 *
 * @param id the peer's id
 * @param phase its lifecycle phase
 * @param wiring its open outgoing links; those that exist only to keep the overlay connected are marked as donated
 * @param chosen the links that it chose last; some of them may not be open yet
 * @param linkCosts the smoothed cost of each link in {@code wiring}, in the same order; -1 where unknown
 * @param inLinks the peers that link to it, ascending
 * @param members the members it considers alive, including itself, ascending
 * @param measured number of those members with a measured link cost
 * @param announced number of peers that have an entry in its link-state database
 * @param digest digest of its link-state database; equal on peers with equal databases
 * @param loadThousandths its smoothed load
 * @param patience multiplier for its timeouts; above 1 only while the peer itself is slow
 * @param doubted number of other peers' links that its path tests found worse than announced
 * @param counts event counts since it started
 */
public record PeerStatus(
        int id,
        Phase phase,
        Wiring wiring,
        Wiring chosen,
        int[] linkCosts,
        int[] inLinks,
        int[] members,
        int measured,
        int announced,
        long digest,
        int loadThousandths,
        int patience,
        int doubted,
        Counts counts) {

    /** A peer's lifecycle phase. */
    public enum Phase {
        /** The peer has no open out-links. */
        JOINING,
        /** The peer has open out-links. */
        MEMBER,
        /** The peer is draining: it will leave once others have had time to find new paths. */
        LEAVING,
        /** The peer has left. */
        GONE
    }

    /**
     * Counts of events since the peer's start.
     *
     * @param announcementsOriginated its own announcements
     * @param announcementsForwarded announcements of others it forwarded
     * @param duplicates repeated announcements it received
     * @param stale outdated announcements it received
     * @param expired origins it forgot because they stopped announcing
     * @param pingsSent pings and chirps
     * @param pingsLost pings and chirps not answered in time
     * @param deaths members it considered dead
     * @param rewirings decisions that changed its wiring
     * @param linksChanged new links in these wirings
     * @param linksOpened links it opened
     * @param linksLost open links it lost
     * @param refusals links that others refused
     * @param joins join requests it sent
     */
    public record Counts(
            long announcementsOriginated,
            long announcementsForwarded,
            long duplicates,
            long stale,
            long expired,
            long pingsSent,
            long pingsLost,
            long deaths,
            long rewirings,
            long linksChanged,
            long linksOpened,
            long linksLost,
            long refusals,
            long joins) {}
}
