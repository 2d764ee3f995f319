package egoist.protocol.forwarding;

import java.util.Arrays;

/**
 * What a peer does with one message. It sends the message first, and the notices once it has the whole message.
 * Callers must not modify the arrays.
 *
 * @param push the partners that get the message, in sending order
 * @param notice the partners that get a notice and may then request the message, in sending order
 */
public record Forwarding(int[] push, int[] notice) {
    /** Sends nothing. */
    public static final Forwarding NONE = new Forwarding(new int[0], new int[0]);

    /** Sends the message to the given partners, and no notices. */
    public static Forwarding pushTo(int... partners) {
        return new Forwarding(partners, NONE.notice);
    }

    /** Sends the message to the first {@code count} partners, or to all if there are fewer, and a notice to the rest. */
    public static Forwarding split(int[] partners, int count) {
        int pushed = Math.min(count, partners.length);
        return new Forwarding(Arrays.copyOf(partners, pushed), Arrays.copyOfRange(partners, pushed, partners.length));
    }

    /**
     * Returns this result if it is valid for the problem.
     *
     * @throws IllegalArgumentException if it names a peer that is not a partner, or names a partner twice
     */
    public Forwarding checked(ForwardingProblem problem) {
        boolean[] named = new boolean[problem.partners().length];
        for (int[] peers : new int[][] {push, notice}) {
            for (int peer : peers) {
                int index = problem.indexOf(peer);
                if (index < 0) {
                    throw new IllegalArgumentException("peer " + problem.self() + " cannot forward to " + peer
                            + ", which is not one of its partners " + Arrays.toString(problem.partners()));
                }
                if (named[index]) {
                    throw new IllegalArgumentException(
                            "peer " + problem.self() + " names partner " + peer + " twice for one message");
                }
                named[index] = true;
            }
        }
        return this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Forwarding that && Arrays.equals(push, that.push) && Arrays.equals(notice, that.notice);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(push) + Arrays.hashCode(notice);
    }

    @Override
    public String toString() {
        return "push " + Arrays.toString(push) + ", notice " + Arrays.toString(notice);
    }
}
