package egoist.node.stream.tcp;

import org.jspecify.annotations.Nullable;

/**
 * Tells the thread that reads frames from another node what to do with a frame after the forwarding protocol has
 * processed it. The thread must either write the frame's data to a local application, wait and submit the same frame
 * again, or go on to the next frame. {@link CircuitEnd#receive} returns this result.
 *
 * @param blocked whether the thread must pass the same frame again after {@link CircuitEnd.Io#inputReady}
 * @param deliverTo the stream whose application gets the frame's data or end, or null; the thread then calls
 *     {@link StreamEnd#delivered}
 * @param skip the number of leading bytes of the body that the application already has
 */
public record Input(boolean blocked, @Nullable StreamEnd deliverTo, int skip) {
    static final Input CONSUMED = new Input(false, null, 0);
    static final Input BLOCKED = new Input(true, null, 0);
}
