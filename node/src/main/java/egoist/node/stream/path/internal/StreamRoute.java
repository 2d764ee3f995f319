package egoist.node.stream.path.internal;

import egoist.node.identity.GlobalId;
import java.util.List;
import java.util.stream.Collectors;

/** The list of relays that a stream passes between its two ends. An empty list is the direct route. */
public interface StreamRoute {
    /** Returns the relays in the order in which the entry's data pass them. */
    List<GlobalId> relays();

    boolean isDirect();

    /** Returns the ids of the relays, separated by spaces. */
    default String relayIds() {
        return relays().stream().map(GlobalId::toString).collect(Collectors.joining(" "));
    }
}
