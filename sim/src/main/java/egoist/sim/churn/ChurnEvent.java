package egoist.sim.churn;

/**
 * A peer joining or departing at a moment of virtual time. A join of a peer that is already present, or a departure of
 * an absent peer, has no effect.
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
