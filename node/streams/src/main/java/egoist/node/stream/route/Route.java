package egoist.node.stream.route;

import egoist.node.identity.GlobalId;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The route of a forwarded TCP connection or of forwarded UDP datagrams, from the client's node to the service's node.
 * A route is either direct, or leads through other members that act as relays.
 *
 * @param relays the relays in the order in which the client's data pass them; none for the direct route
 * @param isShortest true only for {@link #SHORTEST}, which names no relays
 */
public record Route(List<GlobalId> relays, boolean isShortest) {
    public static final Route DIRECT = through(List.of());

    /** The route of a port forward that ends with {@code overlay}. It stands for the path that is shortest at the time. */
    public static final Route SHORTEST = new Route(List.of(), true);

    public Route {
        relays = List.copyOf(relays);
    }

    public static Route through(List<GlobalId> relays) {
        return new Route(relays, false);
    }

    public static Route via(GlobalId relay) {
        return through(List.of(relay));
    }

    public boolean isDirect() {
        return relays.isEmpty() && !isShortest;
    }

    /** Returns whether the route is direct or has one relay. Only such routes carry datagrams, and are ranked. */
    public boolean hasAtMostOneRelay() {
        return relays.size() <= 1 && !isShortest;
    }

    /** Returns the first relay, or null if there is none. */
    public @Nullable GlobalId relay() {
        return relays.isEmpty() ? null : relays.get(0);
    }

    /** Returns the ids of the relays, separated by spaces. */
    public String relayIds() {
        return relays.stream().map(GlobalId::toString).collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        if (relays.isEmpty()) {
            return isShortest ? "overlay" : "direct";
        }
        return relays.stream().map(GlobalId::brief).collect(Collectors.joining(", ", "by ", ""));
    }
}
