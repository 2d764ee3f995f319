package egoist.node.stream.way;

import egoist.node.identity.GlobalId;
import egoist.protocol.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The route of a stream from the client's node to the service's node: direct, or through one relay.
 *
 * @param relay the relaying member, or null for the direct route
 * @hidden
 */
@Internal
public record Way(@Nullable GlobalId relay) {
    public static final Way DIRECT = new Way(null);

    public boolean isDirect() {
        return relay == null;
    }

    @Override
    public String toString() {
        return relay == null ? "direct" : "by " + relay.brief();
    }
}
