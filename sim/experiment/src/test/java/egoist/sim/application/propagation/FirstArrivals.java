package egoist.sim.application.propagation;

import egoist.protocol.overlay.Overlay;
import egoist.sim.network.LinkCosts;

/**
 * Floods messages over fixed links and delays with the {@link PropagationEngine}. Not thread-safe.
 */
public final class FirstArrivals {
    private final PropagationEngine engine;

    /**
     * Creates a search on a fixed overlay.
     *
     * @param links the overlay, with delays as link costs
     * @param delays delays of all pairs, needed because requests travel against the direction of a link
     * @param atMicros virtual time at which delays are read
     */
    public FirstArrivals(Overlay links, LinkCosts delays, long atMicros, Relaying relaying, SendingOrder order) {
        this.engine = EveryCopy.engine(new FixedLinks(links, delays, atMicros), relaying, order);
    }

    /** Returns when a message from the given source reaches each peer, and how many copies of it are sent. */
    public PropagationResult from(int source) {
        return EveryCopy.onlyCopies(engine.from(source, 0));
    }
}
