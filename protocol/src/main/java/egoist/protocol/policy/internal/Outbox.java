package egoist.protocol.policy.internal;

import egoist.protocol.message.Letter;
import java.util.ArrayList;
import java.util.List;

/** Checks and collects what one call of a policy emits. Nothing takes effect before the call has succeeded. */
public final class Outbox {
    private final int self;
    private final Call call;
    final List<Mail> letters = new ArrayList<>();

    public Outbox(int self, Call call) {
        this.self = self;
        this.call = call;
    }

    /**
     * Adds a letter.
     *
     * @throws IllegalArgumentException if the peer may not send it
     */
    public void tell(int to, Letter letter) {
        if (to == self) {
            throw new IllegalArgumentException("a peer cannot send a letter to itself");
        }
        requireKnown(to);
        requireKnown(letter.peers());
        if (letters.size() >= call.allowance()) {
            throw new IllegalArgumentException(
                    "too many letters; does each one cause another without end? A peer may send " + Call.BURST
                            + " at once and " + Call.PER_SECOND + " a second, and a turn of a game may cause "
                            + Call.PER_TURN
                            + " plus " + Call.PER_TURN_AND_PEER + " for each peer");
        }
        letters.add(new Mail(to, letter));
    }

    private void requireKnown(int... peers) {
        for (int peer : peers) {
            if (!call.isKnown(peer)) {
                throw new IllegalArgumentException(peer + " is not a peer that it has heard of");
            }
        }
    }
}
