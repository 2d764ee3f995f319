package egoist.protocol.policy;

/**
 * The state that a {@linkplain WiringPolicy neighbour selection policy} keeps from one choice of links to the next,
 * such as the scores of a peer's neighbours. A policy object must be immutable, so it returns its state from
 * {@link WiringPolicy#remember}, and reads it back from {@link WiringProblem#memory} the next time.
 *
 * <p>Implement this interface with an immutable type, such as a record. The peer stores the value without looking at
 * it, and loses it when the peer stops.
 */
public interface Memory {
    /** The empty memory, for a peer's first decision and for stateless policies. */
    Memory NONE = new Memory() {
        @Override
        public String toString() {
            return "nothing";
        }
    };
}
