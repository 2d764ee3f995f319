package egoist.node.transport.frame;

import egoist.node.Endpoint;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.transport.member.Callee;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the open connection to another node, or dials a new one. Classes that send to other nodes use this interface,
 * so that they can be tested without sockets or threads.
 */
public interface FrameLinks {
    /** Receives the result of a dial. */
    interface DialResult {
        /**
         * Called when the dial has finished.
         *
         * @param link the new connection, already available from {@link FrameLinks#link}; null after a failure
         */
        void done(@Nullable FrameLink link);

        /** Called before {@link #done} if a dial has failed, with the node that has answered it, if any. */
        default void failed(AnsweringNode answer) {}
    }

    /** Returns the open connection to that node, or null. */
    @Nullable
    FrameLink link(int local);

    /** Returns one open connection for each connected node. */
    List<? extends FrameLink> links();

    /** Returns the open connection to a node that advertises an endpoint, or null. */
    default @Nullable FrameLink linkTo(Endpoint endpoint) {
        for (FrameLink link : links()) {
            if (link.node().endpoints().contains(endpoint)) {
                return link;
            }
        }
        return null;
    }

    /**
     * Starts a dial. Returns false, and never reports a result, if the connection limit is reached or no thread is
     * available.
     *
     * @param ofLink whether an overlay link depends on the connection, which gives it priority
     */
    boolean dial(Callee callee, boolean ofLink, DialResult result);

    /** Ends the back-off for nodes that refused, because the credentials or the network have changed. */
    void resetBackoff();
}
