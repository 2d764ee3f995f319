package egoist.node.view;

import java.util.List;

/**
 * Describes a live member to which this node cannot forward application connections, because neither a direct
 * connection nor a suitable chain of relays is available. The node's status shows it to the operator, with advice on
 * how to fix it.
 *
 * @param pinned whether only the {@code forward} settings that end with {@code overlay}, and so must follow the
 *     overlay's links, lack a route
 * @param relays the ids of the members that would have to relay, or be upgraded
 * @param advice what the operator can do
 */
public record MissingRoute(String id, String name, boolean pinned, List<String> relays, String advice) {}
