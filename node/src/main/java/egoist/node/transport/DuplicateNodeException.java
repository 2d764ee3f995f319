package egoist.node.transport;

import java.io.IOException;

/** Thrown when a node connects while another running instance with the same key is still connected. */
final class DuplicateNodeException extends IOException {
    private final String id;

    DuplicateNodeException(KnownNode node) {
        super("two nodes run with the same key; the second was refused");
        this.id = node.id().toString();
    }

    String id() {
        return id;
    }
}
