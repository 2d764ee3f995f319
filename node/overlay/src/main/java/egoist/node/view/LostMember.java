package egoist.node.view;

import egoist.io.Labels;
import java.time.Instant;

/**
 * A member that this node can no longer reach over the overlay's links, although the member has neither left nor been
 * removed. The node's status lists such members with the cause, because they may need the operator's attention.
 *
 * @param id the member's global id
 * @param name the member's name
 * @param address the member's last known address as {@code host:port}
 * @param since when this node noticed the loss
 * @param cause what fails now
 * @param text a sentence about the cause
 */
public record LostMember(String id, String name, String address, Instant since, Cause cause, String text) {
    /** Why the member cannot be reached. Later versions may add more causes. */
    public enum Cause {
        /** The member does not answer at all. */
        NO_ANSWER,
        /** The member answers pings over UDP, but this node cannot connect to it. */
        NO_TCP,
        /** The member is alive, but no path of links leads to it. */
        NO_PATH,
        /** One of the two nodes refuses the other. */
        REFUSED,
        /** Another member has taken the member's address. */
        REPLACED,
        /** This node itself has the member's address now. */
        OWN_ADDRESS,
        /** A node that is no member answers at the member's address. */
        STRANGER;

        /** Returns the name that users see, such as {@code no-answer}. */
        public String label() {
            return Labels.of(this);
        }
    }
}
