package egoist.sim.engine;

import egoist.protocol.message.JoinReply;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.Message;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The roster of peers with partial views. It answers a join request with a few random peers that have asked before and
 * are still online, like a DNS seed that tests the addresses it hands out. A request takes constant time.
 */
final class OnlineRoster {
    private static final int CONTACTS = 3;
    private static final int ABSENT = -1;

    private final RandomGenerator random;
    private final int[] members;

    /** For each peer, its index in {@link #members}. */
    private final int[] indexes;

    private int size;

    OnlineRoster(int peers, RandomGenerator random) {
        this.random = random;
        this.members = new int[peers];
        this.indexes = new int[peers];
        Arrays.fill(indexes, ABSENT);
    }

    /** Returns the reply to a message, or null if it has none. */
    @Nullable
    Message reply(int from, Message message) {
        if (!(message instanceof JoinRequest)) {
            return null;
        }
        remove(from);
        int[] contacts = new int[Math.min(CONTACTS, size)];
        for (int i = 0; i < contacts.length; i++) {
            int drawn = members[i + random.nextInt(size - i)];
            put(members[i], indexes[drawn]);
            put(drawn, i);
            contacts[i] = drawn;
        }
        put(from, size++);
        return new JoinReply(contacts);
    }

    void remove(int peer) {
        if (indexes[peer] != ABSENT) {
            put(members[--size], indexes[peer]);
            indexes[peer] = ABSENT;
        }
    }

    private void put(int peer, int index) {
        members[index] = peer;
        indexes[peer] = index;
    }
}
