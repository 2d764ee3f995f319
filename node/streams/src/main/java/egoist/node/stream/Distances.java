package egoist.node.stream;

import egoist.node.identity.GlobalId;
import java.util.List;
import java.util.Map;

/**
 * Supplies the round-trip times by which a node chooses relays for application traffic. It returns the times that this
 * node has measured, and can ask other members for the times that they have measured.
 */
public interface Distances {
    /**
     * Receives a member's answer to a request for its round-trip times.
     */
    interface Answer {
        /** Receives the round trips that the member knows, in microseconds. Must not block. */
        void told(Map<GlobalId, Long> roundTripMicros);
    }

    /** Returns the latest round-trip time to a member in microseconds, or -1 if it is unknown. */
    long roundTripMicros(GlobalId member);

    /** Asks a member for its round-trip times to at most 256 other members. The member may never answer. */
    void ask(GlobalId member, List<GlobalId> about, Answer answer);
}
