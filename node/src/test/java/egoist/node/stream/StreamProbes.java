package egoist.node.stream;

import egoist.node.Node;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteChoice;
import egoist.node.transport.HopConnections;
import java.util.List;

/** Reads the state of a node's streams. */
public final class StreamProbes {
    private StreamProbes() {}

    /** Returns whether the node has learnt that the member exposes services. */
    public static boolean isCarriedBy(Node node, GlobalId member) {
        return (node.streams().context.hops().carriedBy(member) & HopConnections.EXITS) != 0;
    }

    /** Returns the route of new streams to that member: {@code direct}, or {@code by n7}. */
    public static String routeTo(Node node, GlobalId member) {
        Streams streams = node.streams();
        Route detour = streams.core.call(streams.entries::detours).get(member);
        if (detour != null) {
            return "by " + streams.context.labels(detour.relays());
        }
        RouteChoice choice = streams.core.call(streams.entries::choices).get(member);
        GlobalId relay = choice == null ? null : choice.current().relay();
        return relay == null ? "direct" : "by " + streams.context.label(relay);
    }

    /** Returns the number of circuits that the node has opened for streams and still holds. */
    static int circuits(Node node) {
        return node.streams().core.call(node.streams().entries::circuits);
    }

    /** Returns the latest failures as text, oldest first. */
    public static List<String> failures(Node node) {
        return node.streams().registry.failures().stream()
                .map(one -> one.reason() + ": " + one.text())
                .toList();
    }
}
