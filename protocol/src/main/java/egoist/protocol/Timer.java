package egoist.protocol;

/** The timers of a peer. Each is pending at most once at a time, and none but {@link #POLICY} is ever replaced. */
public enum Timer {
    /** Ask for members, open the first links, and later renew the entry in the bootstrap server's member list. */
    JOIN,
    /** Ping the next few members and detect pings that timed out. */
    PROBE,
    /** Send keep-alives to link partners and check for missing ones. */
    KEEP_ALIVE,
    /** Announce this peer's links, if something changed or it is time to repeat them. */
    ANNOUNCE,
    /** Forward announcements that were held back to be sent together. */
    FLOOD,
    /** Start an epoch and choose the wiring again. */
    REWIRE,
    /** Forget peers that stopped announcing their links. */
    EXPIRE,
    /** Deliver the timers that a talking policy has set. */
    POLICY
}
