package egoist.node.pubsub;

import egoist.node.transport.MessageLinks;
import egoist.node.view.NodeProblem;
import java.util.List;

/**
 * Adds two kinds of warning about published messages to this node's status. The first says that this node has been
 * unable for over two minutes to fetch missed messages from a publisher, although the publisher is running. The second
 * names a slow receiver, which is another node or a local subscriber. This node keeps messages on disk until their
 * receivers have fetched them, and warns when the backlog of one receiver fills at least half of the available space.
 */
final class TopicProblems {
    private TopicProblems() {}

    static void report(SourceLag.Reporter topics, MessageLinks links) {
        List<NodeProblem> stuck = topics.lags().stream()
                .filter(lag -> lag.state() == SourceLag.State.STUCK)
                .map(lag -> NodeProblem.warning(
                        NodeProblem.Cause.MESSAGES,
                        lag.name()
                                + " is running, but this node has been unable to fetch its durable messages for over two minutes;"
                                + " check 'egoist node status' there, and the TCP connections between the two"))
                .toList();
        links.problems("sources", stuck);
        links.problems(
                "holders",
                topics.holders().stream()
                        .map(holder -> NodeProblem.warning(NodeProblem.Cause.MESSAGES, holder.text()))
                        .toList());
    }
}
