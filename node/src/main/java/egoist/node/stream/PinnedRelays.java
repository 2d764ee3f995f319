package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.internal.EntryStream;
import egoist.node.stream.way.Way;
import java.util.function.Predicate;

/** Resolves the relay that {@code via} names. A pinned route is never replaced by another, so failures must be clear. */
final class PinnedRelays {
    private final StreamGround ground;
    private final MemberNames names;
    private final Predicate<GlobalId> excluded;

    PinnedRelays(StreamGround ground, MemberNames names, Predicate<GlobalId> excluded) {
        this.ground = ground;
        this.names = names;
        this.excluded = excluded;
    }

    /**
     * Returns the route to an exit over the relay with that name or id prefix. It is the direct route if the relay is
     * one of the two ends, as it can be for a fallback or in a configuration that several machines share.
     */
    Way route(String via, GlobalId exit) throws StreamFailure {
        GlobalId relay;
        try {
            relay = names.find(via);
        } catch (StreamFailure e) {
            throw new StreamFailure(e.reason(), "via " + via + ": " + e.getMessage());
        }
        if (relay.equals(exit) || relay.equals(ground.self()) || exit.equals(ground.self())) {
            return Way.DIRECT;
        }
        String problem = "";
        if (excluded.test(relay)) {
            problem = "links.exclude rules it out";
        } else if (ground.denies(relay)) {
            problem = "it is no longer admitted";
        } else if (ground.legs().relayKbits(relay) == 0) {
            problem = "it does not relay, or is leaving; it needs 'relay: " + ground.selfName() + "' or 'relay: all'";
        }
        if (!problem.isEmpty()) {
            throw new StreamFailure(StreamFailure.Reason.UNREACHABLE, "via " + via + ": " + problem);
        }
        return new Way(relay);
    }

    /** Describes why a stream has found no route, with the last failure of an attempt. */
    static String unreachable(StreamGround ground, EntryStream.Request request, String lastFailure) {
        Way pinned = request.pinned();
        GlobalId relay = pinned == null ? null : pinned.relay();
        return relay == null
                ? ground.unreachable(request.exit(), request.directOnly(), lastFailure)
                : ground.label(request.exit()) + " via " + ground.label(relay) + ": " + lastFailure;
    }
}
