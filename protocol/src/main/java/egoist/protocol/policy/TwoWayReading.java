package egoist.protocol.policy;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import org.jspecify.annotations.Nullable;

/**
 * Surroundings whose links can also be read as bidirectional. Some policies treat links as one-way and others as
 * bidirectional, and {@link WiringProblemBuilder} does not know which kind will receive its problem. The overlay of these
 * surroundings therefore has one-way links, and {@link WiringProblem#forLinks} can switch to the other reading.
 */
final class TwoWayReading extends Surroundings.Derived {
    private final Surroundings oneWay;
    private final Overlay carrying;
    private final Wiring leaving;
    private final Wiring opened;

    /**
     * @param carrying all links in both directions
     * @param leaving the links of the deciding peer in the one-way reading
     * @param opened the links that it has opened in the two-way reading
     */
    TwoWayReading(Surroundings oneWay, Overlay carrying, Wiring leaving, Wiring opened) {
        this.oneWay = oneWay;
        this.carrying = carrying;
        this.leaving = leaving;
        this.opened = opened;
    }

    @Override
    Surroundings source() {
        return oneWay;
    }

    Overlay carrying() {
        return carrying;
    }

    /** Returns the deciding peer's own links in the two-way reading. Links that were chosen later are all its own. */
    Wiring opened(Wiring current) {
        return current.equals(leaving) ? opened : current;
    }

    @Override
    public Surroundings withCandidates(int @Nullable [] others) {
        return new TwoWayReading(oneWay.withCandidates(others), carrying, leaving, opened);
    }

    @Override
    public Surroundings onRing(int[] order) {
        return new TwoWayReading(oneWay.onRing(order), carrying, leaving, opened);
    }
}
