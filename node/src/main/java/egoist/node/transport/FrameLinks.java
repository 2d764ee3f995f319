package egoist.node.transport;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds and dials connections. It separates the senders of frames from sockets and threads. */
interface FrameLinks {
    /** Receives the result of a dial. */
    interface DialResult {
        /** @param link the new connection, which {@link FrameLinks#link} already knows; null after a failure */
        void done(@Nullable FrameLink link);
    }

    /** Returns the open connection to that node, or null. */
    @Nullable
    FrameLink link(int local);

    /** Returns one open connection for each connected node. */
    List<? extends FrameLink> links();

    /**
     * Starts to dial. Returns false, and never reports a result, if no connection or thread is left.
     *
     * @param ofLink whether an overlay link depends on the connection, which gives it priority
     */
    boolean dial(Callee callee, boolean ofLink, DialResult result);

    /** Allows immediate dials to nodes that refused, because credentials or the network changed. */
    void beginAgain();
}
