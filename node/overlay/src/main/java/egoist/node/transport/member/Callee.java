package egoist.node.transport.member;

import egoist.node.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The target of a connection that this node tries to open: either a particular node, or whichever node listens at a
 * given host and port.
 *
 * @param endpoint the endpoint that identifies the target in the log
 * @param node the expected node; null for any
 * @param quiet whether a failure is expected, and so is counted but not logged
 */
public record Callee(Endpoint endpoint, @Nullable KnownNode node, boolean quiet) {
    public static Callee of(KnownNode node) {
        return new Callee(node.endpoint(), node, false);
    }

    public static Callee at(Endpoint endpoint) {
        return new Callee(endpoint, null, false);
    }

    public Callee quietly() {
        return new Callee(endpoint, node, true);
    }

    /**
     * Returns whether the dial is to a node behind a NAT or firewall that is normally reached in another way. It is
     * expected to fail, and may reach an unrelated machine that has the same private address.
     */
    public boolean isSpeculative(KnownNode self) {
        return node != null
                && (DiallablePairs.areHidden(self, node) || !node.reach().vias().isEmpty());
    }

    /** Returns the addresses to dial, in order of preference. */
    public List<InetSocketAddress> addresses(AddressBook book, KnownNode self) throws InterruptedException {
        return node == null ? book.toCall(endpoint) : book.toCall(self, node);
    }
}
