package egoist.protocol.policy;

/**
 * State that a {@link WiringPolicy} carries from one decision to the next: an immutable value that only the policy
 * interprets. The peer stores it, and loses it when it stops.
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
