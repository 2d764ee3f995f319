package egoist.protocol.policy.internal;

import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicy;
import org.jspecify.annotations.Nullable;

/** A policy that needs neither link state nor a list of all members, and so runs on a peer with a partial view. */
public interface Discovering {
    /** Returns what a peer that opens {@code degree} links must find out for a decision. */
    Discovery discovery(int degree);

    /** Returns the memory for a decision, given the nearest peers that the peer has found, nearest first. */
    default Memory recall(Memory memory, int[] nearest) {
        return memory;
    }

    /** Returns the innermost policy or wrapper that has this trait, or null if none has. */
    static @Nullable Discovering in(WiringPolicy policy) {
        Discovering inner = policy instanceof ForwardingPolicy wrapper ? in(wrapper.policy()) : null;
        return inner == null && policy instanceof Discovering own ? own : inner;
    }
}
