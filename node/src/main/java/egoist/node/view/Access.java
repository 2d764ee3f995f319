package egoist.node.view;

import java.util.List;

/**
 * The state of a node's admission of members.
 *
 * @param warnings the secret files that cannot be used, and whether this node's own certificate has ended
 * @param lists the numbers of the revocation lists that this node has stored
 * @param members what the other known nodes have stored, whether or not they are running
 */
public record Access(List<String> warnings, List<Long> lists, List<Confirmation> members) {
    public static final Access NONE = new Access(List.of(), List.of(), List.of());

    public Access {
        warnings = List.copyOf(warnings);
        lists = List.copyOf(lists);
        members = List.copyOf(members);
    }

    /**
     * The revocation lists that a node has stored, according to its latest signed record.
     *
     * @param supported false if the node's version knows no revocation lists
     */
    public record Confirmation(String id, String name, boolean supported, List<Long> lists) {
        public Confirmation {
            lists = List.copyOf(lists);
        }
    }
}
