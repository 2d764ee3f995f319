package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.EventSink;
import egoist.node.transport.admission.SecretFiles;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.peer.OwnRecord;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Acts on changes in the files that hold a node's keys, certificates and revocation lists. It closes the connections to
 * nodes that are no longer members, and announces the node's own new credentials. It also reports a problem to the
 * operator if no member accepts this node any more.
 */
final class Enforcement implements SecretFiles.Effects {
    private final EventSink reporter;
    private final OwnRecord own;
    private final Outbound outbound;
    private final LinkTransport links;

    /**
     * The latest refusal of this node. It is kept until there is a link or a new credential, because a handshake can
     * end on this side before the other side refuses it.
     */
    private volatile Optional<NodeProblem> refused = Optional.empty();

    Enforcement(EventSink reporter, OwnRecord own, Outbound outbound, LinkTransport links) {
        this.reporter = reporter;
        this.own = own;
        this.outbound = outbound;
        this.links = links;
    }

    @Override
    public void report(NodeEvent event) {
        reporter.happened(event);
    }

    @Override
    public void renewRecord() {
        own.renew();
    }

    @Override
    public void resetBackoff() {
        refused = Optional.empty();
        outbound.resetBackoff();
    }

    @Override
    public void closeLinks(Predicate<GlobalId> to) {
        links.closeIf(link -> to.test(link.node().id()), "admission");
    }

    @Override
    public void membershipProblems(List<NodeProblem> current) {
        boolean explained = current.stream().anyMatch(NodeProblem::blocking);
        reporter.problems(
                "membership",
                explained
                        ? current
                        : Stream.concat(current.stream(), refusal().stream()).toList());
    }

    /** A removed member is not sent the list that removes it, and learns of its removal only from refusals. */
    private Optional<NodeProblem> refusal() {
        Optional<NodeProblem> known = refused;
        refused = !links.links().isEmpty()
                ? Optional.empty()
                : links.refusals().stream()
                        .filter(one -> List.of("refused-admission", "tls-alert").contains(one.reason()))
                        .findFirst()
                        .map(one -> NodeProblem.blocking(
                                NodeProblem.Cause.CERTIFICATE, "no member accepts this node: " + one.text()))
                        .or(() -> known);
        return refused;
    }
}
