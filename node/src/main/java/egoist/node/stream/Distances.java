package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.protocol.annotation.Internal;
import java.util.List;
import java.util.Map;

/**
 * The round trips that a node has measured, and those that it can request from members.
 *
 * @hidden
 */
@Internal
public interface Distances {
    /** For a node that measures no delays. */
    Distances NONE = new Distances() {
        @Override
        public long roundTripMicros(GlobalId member) {
            return -1;
        }

        @Override
        public void ask(GlobalId member, List<GlobalId> about, Answer answer) {}
    };

    /** Receives a member's answer. */
    interface Answer {
        /** Receives the round trips that the member knows, in microseconds. Must not block. */
        void told(Map<GlobalId, Long> roundTripMicros);
    }

    /** Returns the latest round trip to a member, or -1. */
    long roundTripMicros(GlobalId member);

    /** Asks a member for its round trips to others, at most 256; it may never answer. */
    void ask(GlobalId member, List<GlobalId> about, Answer answer);
}
