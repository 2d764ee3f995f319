package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.view.NodeProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Warns the operator about other nodes that run a version of Egoist too old to work with this node. The warning names
 * only nodes that are running, or whose connection this node has recently refused. Any other known node may have been
 * shut down permanently. Thread-safe.
 */
final class OldNodes {
    private static final int MAX_NAMED = 5;

    private final Directory directory;
    private final LongSupplier nanoClock;
    private final Map<GlobalId, Latest> refused = new ConcurrentHashMap<>();

    private record Latest(KnownNode node, long nanos) {}

    OldNodes(Directory directory, LongSupplier nanoClock) {
        this.directory = directory;
        this.nanoClock = nanoClock;
    }

    void refused(KnownNode node) {
        refused.put(node.id(), new Latest(node, nanoClock.getAsLong()));
    }

    /** @param isAlive whether a member runs, which other members may tell although this node has not met it */
    List<NodeProblem> problems(Predicate<GlobalId> isAlive) {
        refused.values().removeIf(this::hasPassed);
        Map<GlobalId, KnownNode> old = new HashMap<>();
        directory.others().stream()
                .filter(node -> node.isTooOld() && isAlive.test(node.id()))
                .forEach(node -> old.put(node.id(), node));
        refused.forEach((id, latest) -> old.put(id, latest.node));
        List<NodeProblem> problems = new ArrayList<>();
        old.values().stream()
                .sorted(Comparator.comparing(KnownNode::name))
                .limit(MAX_NAMED)
                .forEach(node -> problems.add(warning(node.name() + ", which " + node.upgradeAdvice())));
        if (old.size() > MAX_NAMED) {
            problems.add(warning(old.size() + " nodes in all for their version; see 'egoist node members'"));
        }
        return problems;
    }

    private boolean hasPassed(Latest latest) {
        KnownNode known = directory.record(latest.node.id());
        return (known != null && !known.isTooOld() && known.issuedMicros() > latest.node.issuedMicros())
                || nanoClock.getAsLong() - latest.nanos > RefusedCallers.FORGET_NANOS;
    }

    private static NodeProblem warning(String whom) {
        return NodeProblem.warning(NodeProblem.Cause.CONFIGURATION, "this node refuses " + whom);
    }
}
