package egoist.node.view;

import java.util.List;
import java.util.Locale;

/**
 * What this node knows about one member of the overlay, which may be this node itself: the member's name and address,
 * whether it is alive, its round-trip time, and how to connect to it.
 *
 * @param id the member's global id
 * @param name the member's name, or empty
 * @param address the member's address as {@code host:port}, or empty
 * @param state whether the member is alive
 * @param self whether the member is this node
 * @param cost the smoothed cost of a link from this node to the member, in the unit of the metric; -1 if unknown
 * @param rttMicros the latest round-trip time to the member; -1 if unknown
 * @param probedBy the transport of probes: {@code udp}, {@code tcp} if UDP is blocked, or {@code none}
 * @param hidden whether the member states that it accepts no incoming connections, as behind a NAT or firewall
 * @param vias for such a member, the global ids of the reachable members through which others ask it to connect
 * @param reach how this node gets a connection to the member
 * @param version the version of Egoist that the member runs, such as {@code 0.19.0}; empty if unknown
 */
public record Member(
        String id,
        String name,
        String address,
        State state,
        boolean self,
        long cost,
        long rttMicros,
        String probedBy,
        boolean hidden,
        List<String> vias,
        Reach reach,
        String version) {
    public Member {
        vias = List.copyOf(vias);
    }

    /** Creates a member of unknown version. */
    public Member(
            String id,
            String name,
            String address,
            State state,
            boolean self,
            long cost,
            long rttMicros,
            String probedBy,
            boolean hidden,
            List<String> vias,
            Reach reach) {
        this(id, name, address, state, self, cost, rttMicros, probedBy, hidden, vias, reach, "");
    }

    /** Creates a member that accepts incoming connections. */
    public Member(
            String id,
            String name,
            String address,
            State state,
            boolean self,
            long cost,
            long rttMicros,
            String probedBy) {
        this(id, name, address, state, self, cost, rttMicros, probedBy, false, List.of(), Reach.DIRECT);
    }

    /** How this node gets a connection to a member. */
    public enum Reach {
        /** This node dials the member. */
        DIRECT,
        /** This node cannot dial the member, which dials this node on request. */
        CALLS_BACK,
        /** Neither node can dial the other, and streams between them go through one or more relays. */
        BY_RELAY,
        /** Neither node can dial the other, and no route through members that relay is known. */
        NO_RELAY;

        /** Returns the words that users see, such as {@code calls back}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** The liveness of a member as this node sees it. */
    public enum State {
        /** The member responds, or has just joined. */
        ALIVE,
        /** The member stopped responding to this node. Other nodes may still reach it. */
        FAILED,
        /** The member announced its departure. */
        LEFT,
        /** This node no longer admits the member: it is denied, removed or expired. Others may still accept it. */
        DENIED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
