package egoist.sim.fault;

/**
 * The severity of a fault that is injected into a simulated overlay. It ranges from faults that hardly break any path
 * to faults that partition the overlay. When the simulator measures the overlay's recovery time, it uses the severity
 * to decide which of several faults caused an outage.
 */
public enum Harm {
    /** It hardly makes any peer give up a link. */
    SLIGHT,
    /** It cuts a path only if peers give up their links because of it, which may happen at any time. */
    GRADUAL,
    /** It removes peers or links when it starts, and other links may replace them. */
    SUDDEN,
    /** While it lasts, no choice of links connects all peers. */
    SEPARATING;

    /** The timeouts for keep-alives and pings are many times this long. */
    private static final long MAX_SLIGHT_DELAY_MICROS = 300_000;

    private static final double MAX_SLIGHT_LOSS = 0.01;

    static Harm ofDelay(long micros) {
        return micros <= MAX_SLIGHT_DELAY_MICROS ? SLIGHT : GRADUAL;
    }

    /** Returns the harm of losing a share of the messages, but not all. */
    static Harm ofLoss(double probability) {
        return probability <= MAX_SLIGHT_LOSS ? SLIGHT : GRADUAL;
    }
}
