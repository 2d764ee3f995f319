package egoist.protocol.message;

/**
 * A message between peers. Messages are immutable, so one object may be delivered to any number of peers and threads.
 * Arrays inside messages must not be modified.
 *
 * <p>Messages refer to peers by local ids, which {@link MessageCodec} maps to global ids.
 */
public sealed interface Message
        permits Announcement,
                Chirp,
                ChirpReport,
                DatabaseSummary,
                DatabaseSync,
                JoinReply,
                JoinRequest,
                KeepAlive,
                Leave,
                LinkAccept,
                LinkClose,
                LinkOpen,
                Nack,
                PathEcho,
                PathProbe,
                Ping,
                Pong,
                ProbeReply,
                ProbeRequest,
                RttVector,
                RttVectorRequest,
                SyncRequest {

    /**
     * Calls the handler's method for this kind of message. It is a visitor, so a new kind breaks the build until every handler
     * has a method for it.
     */
    void deliver(int from, MessageHandler handler);

    /** Returns the kind of this message, for counters. */
    Kind kind();

    /** The kinds of messages. The corresponding packet of the original client is in parentheses. */
    enum Kind {
        /** Asks the roster or a member for the member list (REG). */
        JOIN_REQUEST,
        /** Answers a join request with member ids (OVER). */
        JOIN_REPLY,
        /** Requests a pong, to measure the round-trip time (the PingProtocol line). */
        PING,
        /** Answers a ping and reports the sender's load. */
        PONG,
        /** A train of probes. Their spacing on arrival shows the available bandwidth. */
        CHIRP,
        /** Answers a chirp with the bandwidth estimated on arrival. */
        CHIRP_REPORT,
        /** Asks the receiver to become an out-neighbour (connecting a NEIGHBOR_CONNECTOR). */
        LINK_OPEN,
        /** Accepts a link request. */
        LINK_ACCEPT,
        /** Closes a link (TRD). */
        LINK_CLOSE,
        /** Shows a partner that the sender is alive, and reports the state of their link. */
        KEEP_ALIVE,
        /** A peer's own links and their costs, flooded. (UPT) */
        ANNOUNCEMENT,
        /** Lists the epochs and sequence numbers of the sender's announcements. */
        DATABASE_SUMMARY,
        /** Requests the announcements of some or all origins. */
        SYNC_REQUEST,
        /** Carries a batch of announcements (NET, in parts like SEG). */
        DATABASE_SYNC,
        /** Removes the sender from the roster (RMV, which could also name another peer). */
        LEAVE,
        /** Asks the receiver to ping a peer that does not answer the sender. */
        PROBE_REQUEST,
        /** Reports that the target of a probe request answered. */
        PROBE_REPLY,
        /** Requests the receiver's link costs to some peers. */
        RTT_VECTOR_REQUEST,
        /** Answers with the sender's link costs. */
        RTT_VECTOR,
        /** Refuses a request and gives the reason (NACK). */
        NACK,
        /** Travels along a path and asks each peer on it to reply to the origin. */
        PATH_PROBE,
        /** Reports to its origin that a path probe arrived. */
        PATH_ECHO
    }
}
