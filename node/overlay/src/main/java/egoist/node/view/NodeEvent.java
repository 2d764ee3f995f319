package egoist.node.view;

import egoist.io.Labels;

/**
 * Describes something that happened in a running node, such as a link being opened, a member joining, or input being
 * rejected. The node passes these events to its log and to each {@link NodeListener}.
 *
 * @param kind what happened
 * @param peer the global id or address of the other node, or empty
 * @param reason a hyphenated code from a small fixed set, suitable for counting, or empty
 * @param detail a human-readable sentence, or empty; never contains a secret
 */
public record NodeEvent(Kind kind, String peer, String reason, String detail) {
    /** The kinds of events. Users see the name in lower case with dashes. */
    public enum Kind {
        /** The node started. */
        STARTED,
        /** The node became ready: it has joined, has its links and has measured the members. */
        READY,
        /** The node is no longer ready. */
        NOT_READY,
        /** The node notified its neighbours and left the overlay. */
        LEFT,
        /** A member joined or came back. */
        MEMBER_JOINED,
        /** A member left or stopped responding. */
        MEMBER_GONE,
        /** This node opened a link. */
        LINK_OPENED,
        /** This node closed one of its links. */
        LINK_CLOSED,
        /** A link of this node was lost. */
        LINK_LOST,
        /** Another node opened a link to this one. */
        IN_LINK_OPENED,
        /** The link of another node to this one ended. */
        IN_LINK_CLOSED,
        /** The node's policy changed the set of neighbours that this node links to. */
        REWIRED,
        /** Overlay keys, certificates, the deny list or the revocation list changed. */
        CREDENTIALS,
        /** This node's advertised addresses changed. */
        ADDRESS,
        /** The machine was suspended, or its clock was set. */
        CLOCK,
        /** The route of new streams to a member changed. */
        WAY,
        /** Input was rejected. */
        REJECTED,
        /** A connection attempt failed. */
        CONNECT_FAILED,
        /** Something needs the operator's attention. */
        WARNING,
        /** A {@link NodeProblem} has passed. */
        RESOLVED;

        /** Returns the name that users see, such as {@code link-opened}. */
        public String label() {
            return Labels.of(this);
        }
    }
}
