package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.tcp.EntryStream;
import java.util.List;
import java.util.function.Predicate;

/**
 * Determines the route of a forwarded port for which the operator has prescribed one. If the port's setting ends with
 * {@code via RELAY}, the traffic must pass through that one relay. If the setting ends with {@code overlay}, the
 * traffic must take the shortest path along the overlay's links. The node never falls back from a prescribed route to
 * another one, so this class also explains to the operator why a route does not work.
 */
final class PinnedRelays {
    private final StreamContext context;
    private final MemberNames names;
    private final Predicate<GlobalId> excluded;
    private final MissingRoutes missing;

    PinnedRelays(StreamContext context, MemberNames names, Predicate<GlobalId> excluded, MissingRoutes missing) {
        this.missing = missing;
        this.context = context;
        this.names = names;
        this.excluded = excluded;
    }

    /**
     * Returns the route to an exit over the relay with that name or id prefix. It is the direct route if the relay is
     * one of the two ends, as it can be for a fallback or in a configuration that several machines share.
     */
    Route route(String via, GlobalId exit) throws StreamFailure {
        if (via.equals(Forward.OVERLAY)) {
            return exit.equals(context.self()) ? Route.DIRECT : Route.SHORTEST;
        }
        GlobalId relay;
        try {
            relay = context.unlessTooOld(names.find(via));
        } catch (StreamFailure e) {
            throw new StreamFailure(e.reason(), "via " + via + ": " + e.getMessage());
        }
        if (relay.equals(exit) || relay.equals(context.self()) || exit.equals(context.self())) {
            return Route.DIRECT;
        }
        String problem = "";
        if (excluded.test(relay)) {
            problem = "links.exclude rules it out";
        } else if (context.denies(relay)) {
            problem = "it is no longer admitted";
        } else if (context.hops().relayKbits(relay) == 0) {
            problem = "it does not relay, or is leaving; it needs 'relay: " + context.selfName() + "' or 'relay: all'";
        }
        if (!problem.isEmpty()) {
            throw new StreamFailure(StreamFailure.Reason.UNREACHABLE, "via " + via + ": " + problem);
        }
        return Route.via(relay);
    }

    /** Describes why a stream has found no route, with the last failure of an attempt. */
    String unreachable(EntryStream stream) {
        Route pinned = stream.request().pinned();
        GlobalId exit = stream.request().exit();
        String lastFailure = stream.dialFailure();
        List<GlobalId> ruledOut =
                stream.route().relays().stream().filter(excluded).toList();
        if (stream.isRefusedAtLimit()) {
            return context.label(exit) + ": " + lastFailure;
        }
        if (!ruledOut.isEmpty()) {
            return context.label(exit) + ": links.exclude rules out " + context.labels(ruledOut)
                    + ", and no other route " + (pinned == null ? "answers" : "is allowed");
        }
        if (Route.SHORTEST.equals(pinned) || (pinned == null && context.isApartThoughOpen(exit))) {
            return context.label(exit) + ": " + lastFailure + missing.clause(exit);
        }
        return pinned == null || pinned.isDirect()
                ? context.unreachable(exit, pinned != null, lastFailure)
                : context.label(exit) + " via " + context.labels(pinned.relays()) + ": " + lastFailure;
    }
}
