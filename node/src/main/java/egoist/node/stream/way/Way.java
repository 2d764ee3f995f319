package egoist.node.stream.way;

import egoist.node.identity.GlobalId;
import egoist.node.stream.path.internal.LinkPath;
import egoist.node.stream.path.internal.StreamRoute;
import egoist.protocol.annotation.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The route of a stream from the client's node to the service's node: direct, or through one relay.
 *
 * @param relay the relaying member, or null for the direct route
 * @hidden
 */
@Internal
public record Way(@Nullable GlobalId relay) implements StreamRoute {
    public static final Way DIRECT = new Way(null);

    /** Returns the route through those relays. Routes with the same relays are equal. */
    public static StreamRoute through(List<GlobalId> relays) {
        return relays.size() > 1 ? new LinkPath(relays) : relays.isEmpty() ? DIRECT : new Way(relays.get(0));
    }

    @Override
    public List<GlobalId> relays() {
        return relay == null ? List.of() : List.of(relay);
    }

    @Override
    public boolean isDirect() {
        return relay == null;
    }

    @Override
    public String toString() {
        return relay == null ? "direct" : "by " + relay.brief();
    }
}
