package egoist.sim.churn;

/**
 * An event in which one peer joins or leaves the simulated overlay, at a given simulated time. A join of a peer that is
 * already present has no effect, and neither has the departure of an absent peer.
 */
public record ChurnEvent(long atMicros, int peer, Kind kind) {
    /** The type of event. */
    public enum Kind {
        /** An absent peer joins: it starts with fresh state under its previous id. */
        JOIN,
        /** A present peer announces its departure and leaves. */
        LEAVE,
        /** A present peer stops without notifying the others. */
        CRASH
    }
}
