package egoist.node.transport;

import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.GlobalId;
import egoist.node.view.NodeEvent;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Watches the files of overlay keys, certificates and denied nodes, and applies their changes to the open connections.
 */
final class SecretFiles {
    private final LinkContext context;
    private final LinkTransport links;
    private final Outbound outbound;
    private final OwnRecord own;

    SecretFiles(LinkContext context, LinkTransport links, Outbound outbound, OwnRecord own) {
        this.context = context;
        this.links = links;
        this.outbound = outbound;
        this.own = own;
    }

    /**
     * Reloads the files that have changed and applies the changes.
     *
     * @param atOnce whether to read certificate files even if they changed a moment ago
     * @return a description of the changes, or an empty string
     * @throws IOException if a file cannot be used; the message names it, and the previous secrets stay in effect
     */
    synchronized String poll(boolean atOnce) throws IOException {
        Credentials credentials = context.settings().credentials();
        Credentials.Changes changes = credentials.reload(atOnce);
        if (changes.none()) {
            return "";
        }
        context.reporter().happened(new NodeEvent(NodeEvent.Kind.CREDENTIALS, "", "", changes.text()));
        outbound.resetBackoff();
        if (changes.keys() > 0 || !changes.certificates().isEmpty()) {
            own.renew();
        }
        if (changes.denied() >= 0) {
            DenyList denied = credentials.denyList();
            evict(node -> denied.denies(node.id()), "denied");
        }
        if (!changes.certificates().isEmpty()) {
            evict(node -> !context.verifier().isCertified(node.signed()), "certificate");
        }
        return changes.text();
    }

    /** Closes the connections to the matching nodes and removes their records. */
    private void evict(Predicate<KnownNode> which, String because) {
        List<KnownNode> out =
                context.directory().others().stream().filter(which).toList();
        Set<GlobalId> ids = out.stream().map(KnownNode::id).collect(Collectors.toSet());
        links.closeIf(link -> ids.contains(link.node().id()), because);
        ids.forEach(context.directory()::forget);
    }
}
