package egoist.protocol;

import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.policy.WiringProblem;

/**
 * Receives a peer's reports, which its driver may count, log or ignore. The rules of {@link Environment} apply. No
 * method has a default, so that a listener which passes reports on cannot omit one.
 */
public interface PeerListener {
    /**
     * Reports that one of this peer's own links has opened, has closed or was refused. A peer that leaves does not report
     * its last links. It cannot tell why a far end has dropped a link, and calls that a timeout.
     */
    void linkChanged(OverlayEvent.Kind kind, int other, OverlayEvent.Cause cause);

    /**
     * Reports whether this peer's policy has refused or closed the link of another peer, which learns of it later. A request to
     * which the policy has no objection is reported too, because it outdates an earlier rejection.
     */
    void inLinkJudged(int opener, boolean rejected);

    /**
     * Reports that a letter has arrived, but will not reach the policy, because that is too slow, has failed or
     * exchanges no letters.
     */
    void letterDropped();

    /** Reports a number that this peer's policy has {@linkplain WiringProblem#record recorded} in a call that has succeeded. */
    void recorded(String name, double value);

    /** Reports that the links over which this peer can send, {@code Peer.carrying}, may have changed. */
    void carryingChanged();

    /**
     * Reports that {@code Peer.floodTargets}, the list of peers to which this peer forwards announcements, has
     * changed.
     */
    void floodTargetsChanged();
}
