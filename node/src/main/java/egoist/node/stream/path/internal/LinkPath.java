package egoist.node.stream.path.internal;

import egoist.node.identity.GlobalId;
import java.util.List;

/** A route with several relays, which the released record {@code Way} cannot hold. {@code Way.through} creates it. */
public record LinkPath(List<GlobalId> relays) implements StreamRoute {
    /** The pin of a port forward that ends with {@code overlay}. It stands for the path that is shortest at the time. */
    public static final LinkPath SHORTEST = new LinkPath(List.of());

    public LinkPath {
        relays = List.copyOf(relays);
    }

    @Override
    public boolean isDirect() {
        return false;
    }
}
