package egoist.protocol;

/**
 * The kinds of timer that a peer uses for its periodic work, such as sending pings and keep-alives. The peer sets a
 * timer with {@link Environment#wake}, and the simulator or node calls {@code Peer.expire} when it fires. At most one
 * timer of each kind is pending. Only a {@link #POLICY} timer may be set again while it is pending, which replaces the
 * earlier one.
 */
public enum Timer {
    /** Ask for members, open the first links, and later renew the entry in the bootstrap server's member list. */
    JOIN,
    /** Ping the next few members and detect pings that timed out. */
    PROBE,
    /** Send keep-alives to neighbours and check for missing ones. */
    KEEP_ALIVE,
    /** Announce this peer's links, if something changed or it is time to repeat them. */
    ANNOUNCE,
    /** Forward announcements that were held back to be sent together. */
    FLOOD,
    /** Start an epoch and choose the wiring again. */
    REWIRE,
    /** Forget peers that stopped announcing their links. */
    EXPIRE,
    /** Deliver the timers that the neighbour selection policy has set. */
    POLICY,
    /** Maintain the list of members that a real node keeps beside a partial view. */
    MEMBER_LIST
}
