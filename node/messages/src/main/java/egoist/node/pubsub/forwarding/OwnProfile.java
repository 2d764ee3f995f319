package egoist.node.pubsub.forwarding;

import egoist.node.transport.MessageLinks;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import java.util.function.LongSupplier;

/**
 * Announces to the other members which topics this node wants, how fast its uplink is, and whether it relays their
 * messages. These facts are part of the signed description that each node floods through the overlay, so the
 * description is reissued whenever they change. Thread-safe.
 */
final class OwnProfile {
    private static final double BITS_PER_MBIT = 1e6;

    private final MessageLinks links;
    private final boolean relays;
    private final LongSupplier uplinkBitsPerSecond;
    private volatile Acceptance accepted = Acceptance.NONE;

    /** @param uplinkBitsPerSecond must change rarely, because each change is flooded; 0 if it is unknown */
    OwnProfile(MessageLinks links, boolean relays, LongSupplier uplinkBitsPerSecond) {
        this.links = links;
        this.relays = relays;
        this.uplinkBitsPerSecond = uplinkBitsPerSecond;
    }

    Interest interest() {
        return accepted.interest();
    }

    void want(Acceptance next) {
        accepted = next;
        announce();
    }

    /** Reissues the node's record if the profile has changed. */
    synchronized void announce() {
        Acceptance stated = accepted;
        links.announce(
                MemberProfile.of(uplinkBitsPerSecond.getAsLong() / BITS_PER_MBIT, relays, stated.interest()),
                stated.sources());
    }
}
