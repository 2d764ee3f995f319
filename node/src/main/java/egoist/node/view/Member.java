package egoist.node.view;

import java.util.Locale;

/**
 * A member of the overlay as this node knows it.
 *
 * @param id the member's global id
 * @param name the member's name, or empty
 * @param address the member's address as {@code host:port}, or empty
 * @param state whether the member is alive
 * @param self whether the member is this node
 * @param cost the smoothed cost of a link from this node to the member, in the unit of the metric; -1 if unknown
 * @param rttMicros the latest round-trip time to the member; -1 if unknown
 * @param probedBy the transport of probes: {@code udp}, {@code tcp} if UDP is blocked, or {@code none}
 */
public record Member(
        String id, String name, String address, State state, boolean self, long cost, long rttMicros, String probedBy) {
    /** The liveness of a member as this node sees it. */
    public enum State {
        /** The member responds, or has just joined. */
        ALIVE,
        /** The member stopped responding to this node. Other nodes may still reach it. */
        FAILED,
        /** The member announced its departure. */
        LEFT,
        /** The member is on this node's deny list. Other nodes may still accept it. */
        DENIED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
