package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Route;
import egoist.node.view.NodeEvent;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Creates the event that tells a node's operator when forwarded UDP traffic has moved to another route, and why. */
final class RouteEvents {
    private RouteEvents() {}

    /** Returns the event for an association that has left a route, or the carrier if {@code before} is null. */
    static NodeEvent moved(EntryAssociation association, @Nullable FlowRoute before) {
        String exit = association.peer.toString();
        FlowRoute current = association.routes().current();
        if (current == null) {
            return new NodeEvent(
                    NodeEvent.Kind.WAY,
                    exit,
                    "udp-stream",
                    "no route carries datagrams, so UDP flows travel in a stream");
        }
        FlowNetwork network = association.network;
        Choice.Reason reason = association.routes().reason();
        String text = "UDP flows take " + name(network, current.route()) + ", " + millis(current) + " there and back";
        if (reason == Choice.Reason.PINNED) {
            text += "; their forward allows no other";
        } else if (before != null) {
            text += "; " + name(network, before.route())
                    + switch (reason) {
                        case LOSS ->
                            String.format(Locale.ROOT, " loses %.1f %% of the datagrams", 100 * before.backoff.loss());
                        case ROUND_TRIP -> " takes " + millis(before);
                        default -> " no longer works";
                    };
        }
        return new NodeEvent(NodeEvent.Kind.WAY, exit, current.route().isDirect() ? "udp-direct" : "udp-relayed", text);
    }

    private static String name(FlowNetwork network, Route route) {
        GlobalId relay = route.relay();
        return relay == null ? "the direct route" : "the route over " + network.label(relay);
    }

    private static String millis(FlowRoute route) {
        return String.format(Locale.ROOT, "%.1f ms", route.roundTripNanos() / 1e6);
    }
}
