package egoist.node.transport.link;

import egoist.node.transport.member.KnownNode;
import java.io.IOException;

/**
 * Thrown when a node connects while another running node with the same private key is still connected. The second node
 * is refused.
 */
public final class DuplicateNodeException extends IOException {
    private final String id;

    public DuplicateNodeException(KnownNode node) {
        super("two nodes run with the same key; the second was refused");
        this.id = node.id().toString();
    }

    public String id() {
        return id;
    }
}
