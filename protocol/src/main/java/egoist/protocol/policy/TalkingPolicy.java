package egoist.protocol.policy;

import egoist.protocol.overlay.Wiring;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A neighbour selection policy that exchanges its own messages with the same policy on other peers. Implement this
 * interface to model a gossip protocol. The policy sends such a message, called a <em>letter</em>, with
 * {@link WiringProblem#tell}, handles it in {@link #receive}, and sets timers with {@link WiringProblem#tellSelf}.
 *
 * <p>On each peer, calls of the policy run one at a time, and each call gets the {@linkplain Memory state} that the
 * previous call returned. Peer ids remain valid between calls. The policy may therefore link to, send to or mention any
 * peer that it has learned of, even one that the current input does not list. If that peer has left, the link fails or
 * the letter is lost.
 */
public interface TalkingPolicy extends WiringPolicy {
    /** The links that the peer is to have from now on, and the memory for its next call. */
    record Choice(Wiring links, Memory memory) {
        public Choice {
            Objects.requireNonNull(links, "links");
            Objects.requireNonNull(memory, "memory");
        }
    }

    /** Makes a decision. It is called when the peer has joined, and then once in each epoch. */
    Choice decide(WiringProblem problem);

    /**
     * Handles a letter on its arrival, which may precede the peer's first decision.
     *
     * @param problem has the neighbours, the sender and the named peers as its candidates, and the inputs of an {@link InLinkRule}
     * @param sender the peer itself, if the letter is a timer
     * @param value null, or a Boolean, Long, Double, String, List or Map
     * @param peers the peers that the letter names, under the receiver's ids
     */
    Choice receive(WiringProblem problem, int sender, @Nullable Object value, int[] peers);

    /** Returns the links of {@link #decide}, and discards its letters. Egoist itself does not call this method. */
    @Override
    default Wiring choose(WiringProblem problem) {
        return decide(problem.with(problem.observations().withOutbox(problem.newOutbox())))
                .links();
    }

    /** Declares no inputs, unless it is overridden. */
    @Override
    default Reads reads(int degree) {
        return Reads.of();
    }
}
