package egoist.node.stream.internal;

import org.jspecify.annotations.Nullable;

/**
 * What the reader of a circuit must do with the frame that it passed to {@link CircuitEnd#receive}.
 *
 * @param blocked whether it must pass the same frame again after {@link CircuitEnd.Io#inputReady}
 * @param deliverTo the stream whose application gets the frame's data or end, or null; the reader then calls {@link
 *     StreamEnd#delivered}
 * @param skip leading bytes of the body that the application already has
 */
public record Input(boolean blocked, @Nullable StreamEnd deliverTo, int skip) {
    static final Input CONSUMED = new Input(false, null, 0);
    static final Input BLOCKED = new Input(true, null, 0);
}
