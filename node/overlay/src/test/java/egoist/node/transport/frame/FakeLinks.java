package egoist.node.transport.frame;

import egoist.node.transport.member.Callee;
import egoist.node.transport.member.KnownNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Connections without sockets. The test decides when and how each dial ends. */
public final class FakeLinks implements FrameLinks {
    public record Dial(Callee callee, DialResult result) {}

    /** A connection that records its frames and their kinds. */
    public record Link(int local, KnownNode node, List<String> sent, List<OutgoingFrame> frames) implements FrameLink {
        @Override
        public void send(OutgoingFrame frame) {
            sent.add(frame.kind());
            frames.add(frame);
        }

        @Override
        public boolean owesRecord(int id) {
            return true;
        }
    }

    public final Deque<Dial> dials = new ArrayDeque<>();
    public final Map<Integer, Link> open = new TreeMap<>();
    /** The number of connection attempts that may still be started before this fake refuses new ones. */
    int room = Integer.MAX_VALUE;

    public Link connect(int local, KnownNode node) {
        return open.computeIfAbsent(local, id -> new Link(local, node, new ArrayList<>(), new ArrayList<>()));
    }

    @Override
    public @Nullable FrameLink link(int local) {
        return open.get(local);
    }

    @Override
    public List<Link> links() {
        return List.copyOf(open.values());
    }

    @Override
    public boolean dial(Callee callee, boolean ofLink, DialResult result) {
        if (room == 0) {
            return false;
        }
        room--;
        return dials.add(new Dial(callee, result));
    }

    @Override
    public void resetBackoff() {}
}
