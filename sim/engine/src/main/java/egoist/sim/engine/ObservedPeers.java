package egoist.sim.engine;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.sim.harness.Traffic;
import egoist.sim.measure.Measured;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Read-only access to a running overlay, for the code that measures it: which peers are online, which links they have,
 * and how much traffic they have sent. The {@link Simulator} implements this interface, and so do
 * runs on real sockets, so the same code measures both.
 *
 * <p>Peers are identified by their numbers in the scenario, from 0 to {@link ObservedPeers#peers} - 1.
 */
public interface ObservedPeers extends AutoCloseable {
    /** Returns the time since the start of the run. */
    long nowMicros();

    /** Returns the number of peer ids, online or not. */
    int peers();

    /** Returns whether the peer is online. */
    boolean present(int id);

    /** Returns the ids of the online peers, ascending. */
    default int[] presentIds() {
        int[] ids = new int[peers()];
        int count = 0;
        for (int id = 0; id < ids.length; id++) {
            if (present(id)) {
                ids[count++] = id;
            }
        }
        return Arrays.copyOf(ids, count);
    }

    /** Returns the open links that the peer chose, or {@link Wiring#EMPTY} if it is offline. */
    Wiring wiring(int id);

    /** Returns the links that carry traffic between online peers, at their true costs. */
    Overlay overlay();

    /**
     * Returns the links of {@link #overlay} at any costs, and perhaps further links to offline peers. A later call may
     * update them. Returns null if neither they nor the online peers can have changed since the last call.
     */
    default @Nullable Overlay linksIfChanged() {
        return overlay();
    }

    /** Returns the overlay as an online peer knows it: the links announced to it, and its own. */
    Overlay view(int id);

    /** Returns a digest, if one is cheap. While it and {@link #linksIfChanged} show no change, the peer's {@link #view} has none. */
    default OptionalLong viewDigest(int id) {
        return OptionalLong.empty();
    }

    /** Returns the number of peers that opened a link since the last sample. */
    int rewiredPeers();

    /** Returns the number of links that opened since the last sample. */
    long linksChanged();

    /** Returns the bits and messages sent so far, by message kind. */
    Traffic traffic();

    /** Returns the number of messages that have arrived. */
    long messages();

    /** Returns a fingerprint of the run so far, or 0 if the run cannot be repeated. */
    long traceHash();

    /** Returns the overlay for applications that send messages over it after the last sample. */
    Carriage carriage();

    /** Returns what the driver measured about itself. */
    default List<Measured> measures() {
        return List.of();
    }

    @Override
    default void close() {}
}
