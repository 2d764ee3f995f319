package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.sim.engine.Carriage;
import egoist.sim.network.transfer.SendingSettings;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides to which peers each peer forwards a broadcast message, while the {@link PropagationEngine} simulates how the
 * message spreads.
 */
interface Forwarder {
    /** Returns what a peer with the given neighbours does with a message. The result may also name other peers. */
    Forwarding forward(int peer, int source, int sender, int[] neighbours);

    /** See {@link ForwardingRule#waitMicros}. */
    default long waitMicros() {
        return 0;
    }

    /** See {@link ForwardingRule#forwardsChunks}. */
    default boolean forwardsChunks() {
        return false;
    }

    /**
     * Returns what is needed to spread messages in pieces on the given links, or null if messages are forwarded whole.
     */
    default PiecedMessage.@Nullable Setup pieced(Carriage links, SendingSettings settings, Relaying relaying) {
        return null;
    }

    /** Returns true only if no peer ever sends a notice. */
    default boolean onlyPushes() {
        return false;
    }

    /**
     * Appends to {@code targets} the extra receivers of a message's source ({@code outburst}) that are not its
     * neighbours.
     */
    static int[] withOutburst(int[] targets, int[] outburst, int[] neighbours) {
        IntStream others =
                Arrays.stream(outburst).filter(peer -> Arrays.stream(neighbours).noneMatch(id -> id == peer));
        return IntStream.concat(Arrays.stream(targets), others).toArray();
    }
}
