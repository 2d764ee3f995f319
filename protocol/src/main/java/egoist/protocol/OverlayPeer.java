package egoist.protocol;

import egoist.protocol.annotation.Internal;
import egoist.protocol.overlay.Wiring;

/**
 * What a driver may read from any peer, whether it knows all members or only a sample of them.
 *
 * @hidden
 */
@Internal
public interface OverlayPeer extends StateMachine {
    /** Returns the open links that this peer chose. */
    Wiring wiring();

    /** Returns the links that carry this peer's traffic: its open out-links, and the in-links that are used both ways. */
    Wiring carrying();

    /** Returns the most recently chosen wiring. Some of its links may not be open yet. */
    Wiring chosen();

    /** Returns whether the peer is about to leave, but still forwards traffic. */
    boolean leaving();

    /** Returns the number of letters that have arrived, and are lost if the peer ends now. */
    default int unhandledLetters() {
        return 0;
    }
}
