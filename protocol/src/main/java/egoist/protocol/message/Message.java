package egoist.protocol.message;

/**
 * The common type of all control messages that peers exchange to maintain the overlay, such as pings and link-state
 * announcements. Messages are immutable, so one object may be delivered to any number of peers and threads. Arrays
 * inside messages must not be modified.
 *
 * <p>A message object names each peer by a small integer that is valid only within this process. {@link MessageCodec}
 * converts these integers to the global ids that are used on the wire.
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
                Letter,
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
                SyncRequest,
                ViewMessage {

    /**
     * Calls the handler's method for this kind of message. It is a visitor, so a new kind breaks the build until every handler
     * has a method for it.
     */
    void deliver(int from, MessageHandler handler);

    /** Returns the kind of this message, for counters. */
    Kind kind();

    /** The kinds of messages. Where the original EGOIST client had an equivalent, the comment of the kind names it. */
    enum Kind {
        /**
         * Asks the bootstrap server or a member for the member list. The original EGOIST client called this packet
         * {@code REG}.
         */
        JOIN_REQUEST,
        /** Answers a join request with member ids. The original EGOIST client called this packet {@code OVER}. */
        JOIN_REPLY,
        /**
         * Requests a pong, to measure the round-trip time. The original EGOIST client did this in its class
         * {@code PingProtocol}.
         */
        PING,
        /** Answers a ping and reports the sender's load. */
        PONG,
        /** A train of probe packets, whose spacing on arrival shows the available bandwidth. */
        CHIRP,
        /** Answers a chirp (a train of probe packets) with the bandwidth estimated on arrival. */
        CHIRP_REPORT,
        /**
         * Asks the receiver to accept a link from the sender. The original EGOIST client opened a connection
         * ({@code NEIGHBOR_CONNECTOR}) instead.
         */
        LINK_OPEN,
        /** Accepts a link request. */
        LINK_ACCEPT,
        /** Closes a link. The original EGOIST client called this packet {@code TRD}. */
        LINK_CLOSE,
        /** Shows a neighbour that the sender is alive, and reports the state of their link. */
        KEEP_ALIVE,
        /**
         * Announces a peer's own links and their costs to all members by flooding. The original EGOIST client called
         * this packet {@code UPT}.
         */
        ANNOUNCEMENT,
        /** Lists the version (epoch and sequence number) of the announcements in the sender's database. */
        DATABASE_SUMMARY,
        /** Requests the announcements of some or all peers. */
        SYNC_REQUEST,
        /**
         * Carries a batch of announcements. The original EGOIST client sent the whole graph in a packet called
         * {@code NET}, and split long packets into segments called {@code SEG}.
         */
        DATABASE_SYNC,
        /**
         * Removes the sender from the bootstrap server's member list. The original EGOIST client called this packet
         * {@code RMV}, and allowed it to name another peer.
         */
        LEAVE,
        /** Asks the receiver to ping a peer that does not answer the sender. */
        PROBE_REQUEST,
        /** Reports that a peer answered the ping that the receiver had asked the sender to send. */
        PROBE_REPLY,
        /** Requests the receiver's link costs to some peers. */
        RTT_VECTOR_REQUEST,
        /** Answers with the sender's link costs. */
        RTT_VECTOR,
        /** Refuses a request and gives the reason. The original EGOIST client called this packet {@code NACK}. */
        NACK,
        /** Travels along a path and asks each peer on the path to reply to the peer that started the probe. */
        PATH_PROBE,
        /** Reports the arrival of a path probe to the peer that started the probe. */
        PATH_ECHO,
        /** Exchanges entries of partial views. */
        SHUFFLE,
        /** Measures a candidate for a link of a peer with a partial view, and asks about it. */
        SURVEY,
        /** Answers a request of the previous kind. */
        SURVEY_REPLY,
        /** Reports distances to landmarks to a neighbour. */
        DISTANCES,
        /** Carries a value from one peer's policy to another's. */
        LETTER
    }
}
