package egoist.node;

import egoist.node.address.NameMatching;
import egoist.node.runtime.NodeThreads;
import egoist.node.stream.Distances;
import egoist.node.stream.StreamContext;
import egoist.node.stream.Streams;
import egoist.node.transport.NodeTransport;
import egoist.node.view.Member;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates the component that carries the TCP and UDP traffic of applications over the overlay ({@link Streams}), and
 * connects it to the other parts of a node.
 *
 * <p>A node's settings can grant access to a member by name. When that name is first used, the node pins it to the
 * member's public key, so that no impostor can take over the name. This class removes the pin when the operator runs
 * {@code egoist node members --forget}, for example after the member's machine has been replaced.
 */
final class NodeStreams {
    private NodeStreams() {}

    static Streams open(
            NodeSettings settings,
            NodeTransport transport,
            NodeThreads threads,
            Supplier<NodeSnapshot> snapshot,
            Distances distances,
            RuleBook rules,
            EventDispatcher dispatcher) {
        return new Streams(
                new StreamContext(
                        settings,
                        transport.hops(),
                        threads,
                        () -> transport.withSighted(snapshot.get().members()),
                        distances,
                        dispatcher,
                        dispatcher::streamOpened),
                rules::excludes,
                dispatcher.problems()::rejection,
                new LatestLinks(snapshot, settings.peer()));
    }

    /** Releases a name or the names that a pattern has matched, and returns whether anything was forgotten. */
    static boolean forget(Streams streams, String name, List<String> forgotten, List<Member> members)
            throws IOException {
        for (String match : name.contains("*") ? forgotten : List.<String>of()) {
            // A name that a live member has stays pinned. Otherwise a pattern could give that member rights by
            // accident.
            if (members.stream()
                    .noneMatch(one -> one.state() == Member.State.ALIVE && NameMatching.same(one.name(), match))) {
                streams.forgetName(match);
            }
        }
        return streams.forgetName(name) || !forgotten.isEmpty();
    }
}
