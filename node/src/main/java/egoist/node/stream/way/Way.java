package egoist.node.stream.way;

import egoist.node.identity.GlobalId;
import egoist.protocol.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The route of a circuit from entry to exit: direct, or over one relay.
 *
 * @param relay the member between them, or null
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
