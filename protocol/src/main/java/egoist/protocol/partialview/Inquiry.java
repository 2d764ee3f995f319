package egoist.protocol.partialview;

import egoist.protocol.message.ViewMessage.BriefSurvey;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the requests that a peer sends to possible neighbours while it chooses its links, and stores their replies.
 * Each request, called a <em>survey</em>, measures the round-trip time, and may also ask for information such as the
 * receiver's neighbours. The requests are sent in rounds, because one round's replies determine which peers to ask
 * next. The data on each queried peer are stored at an array index that the code calls a <em>slot</em>.
 */
final class Inquiry {
    private static final int INITIAL_SLOTS = 64;
    /** Marks a slot whose reply the current round awaits. */
    private static final int AWAITED = 1 << 8;

    /** Marks a request of {@link #askBriefly}, and is copied to its reply. */
    private static final int BRIEF = 1 << 7;

    /** The random peers of this decision. */
    final int[] sample;
    /** Whether the peer has no links, and so decides after one short round. */
    final boolean hurried;

    final long seed;

    private final PartialPeerContext self;
    private int[] peers = new int[INITIAL_SLOTS];
    /** For each slot, the parts that were requested, and the marks above. */
    private int[] states = new int[INITIAL_SLOTS];

    private int[] costs = new int[INITIAL_SLOTS];
    private @Nullable SurveyReply[] replies = new SurveyReply[INITIAL_SLOTS];
    /** The vectors of replies stay packed, because a search holds hundreds of them. */
    private @Nullable PackedVector[] vectors = new PackedVector[INITIAL_SLOTS];
    /** An open-addressing table of slots plus one. A search looks up hundreds of peers. */
    private char[] index = new char[2 * INITIAL_SLOTS];

    private int size;
    private int awaited;
    /** The first slot that the current round has added. */
    private int roundStart;
    /** The landmarks that replies need not name, and their digest. */
    private long[] known = PartialPeerContext.NO_ENTRIES;

    private int digest;

    Inquiry(PartialPeerContext self, int[] sample, boolean hurried) {
        this.self = self;
        this.sample = sample;
        this.hurried = hurried;
        this.seed = self.random.nextLong();
    }

    int size() {
        return size;
    }

    /** Returns the slot of a peer, or -1 if it has not been surveyed. */
    int slot(int peer) {
        return index[position(peer)] - 1;
    }

    private int position(int peer) {
        int mask = index.length - 1;
        int at = ((peer * 0x9E3779B9) >>> 15) & mask;
        while (index[at] != 0 && peers[index[at] - 1] != peer) {
            at = (at + 1) & mask;
        }
        return at;
    }

    int peer(int slot) {
        return peers[slot];
    }

    /** Returns the most complete reply in a slot; null if there is none, or for the slot -1. */
    @Nullable
    SurveyReply reply(int slot) {
        return slot < 0 ? null : replies[slot];
    }

    /** Returns the least cost that the replies in a slot measured. */
    int cost(int slot) {
        return costs[slot];
    }

    /** Surveys a peer, unless it has been asked for those parts or has failed to answer. */
    void ask(int peer, int wanted) {
        ask(peer, wanted, PartialPeerContext.NO_PEERS);
    }

    void ask(int peer, int wanted, int[] offered) {
        int slot = slot(peer);
        if (slot < 0) {
            if (peer != self.id && size < Character.MAX_VALUE) {
                send(add(peer), wanted, offered);
            }
        } else if ((wanted & ~states[slot]) != 0 && (replies[slot] != null || (states[slot] & AWAITED) != 0)) {
            if ((states[slot] & BRIEF) != 0) {
                states[slot] &= AWAITED;
            }
            send(slot, wanted, offered);
        }
    }

    /** Lets later surveys say that this peer knows the landmarks of a vector. */
    void expect(long[] vector) {
        if (vector != known) {
            known = vector;
            digest = PackedVectors.digest(vector);
        }
    }

    /** Sends a brief survey for a peer's vector, for some of its neighbours, or for both. */
    void askBriefly(int peer, boolean vector, int neighbours) {
        int slot = slot(peer) < 0 ? add(peer) : slot(peer);
        states[slot] =
                (states[slot] & AWAITED) | BRIEF | (vector ? BriefSurvey.VECTOR : 0) | neighbours * BriefSurvey.PARTNER;
        send(slot, 0, PartialPeerContext.NO_PEERS);
    }

    /** Returns the vector of a reply with its landmarks, or null if it has none. */
    @Nullable
    PackedVector named(@Nullable PackedVector received) {
        return received == null ? null : PackedVectors.named(received, known, digest);
    }

    /** Returns the last vector that a reply has brought for a slot. It is empty if there is none. */
    PackedVector vector(int slot) {
        PackedVector vector = slot < 0 ? null : vectors[slot];
        return vector == null ? PackedVectors.EMPTY : vector;
    }

    /** Repeats the survey of a peer that has not answered. */
    void repeat(int peer) {
        int slot = slot(peer);
        if (slot >= 0 && replies[slot] == null) {
            send(slot, 0, PartialPeerContext.NO_PEERS);
        }
    }

    private int add(int peer) {
        if (size == peers.length) {
            peers = Arrays.copyOf(peers, 2 * size);
            states = Arrays.copyOf(states, 2 * size);
            costs = Arrays.copyOf(costs, 2 * size);
            replies = Arrays.copyOf(replies, 2 * size);
            vectors = Arrays.copyOf(vectors, 2 * size);
            index = new char[4 * size];
            for (int slot = 0; slot < size; slot++) {
                index[position(peers[slot])] = (char) (slot + 1);
            }
        }
        peers[size] = peer;
        index[position(peer)] = (char) (size + 1);
        return size++;
    }

    private void send(int slot, int wanted, int[] offered) {
        awaited += (states[slot] & AWAITED) == 0 ? 1 : 0;
        states[slot] |= wanted | AWAITED;
        self.surveysSent++;
        int parts = states[slot] & ~AWAITED;
        // With a budget, every policy gets the shorter reply to a survey that only measures.
        boolean brief = (parts & BRIEF) != 0 || (parts == 0 && self.budget != null);
        self.send(
                peers[slot],
                brief
                        ? new BriefSurvey(self.now(), parts, digest)
                        : new Survey(self.now(), parts, offered, (parts & Survey.VECTOR) == 0 ? 0 : digest));
    }

    /**
     * Stores a reply, and returns whether it completes the round.
     *
     * @param vector the {@link #named} vector of the reply
     */
    boolean onReply(int from, SurveyReply reply, @Nullable PackedVector vector, int cost) {
        int slot = slot(from);
        if (slot < 0 || reply.wanted() != (states[slot] & ~AWAITED)) {
            return false;
        }
        costs[slot] = replies[slot] == null ? cost : Math.min(costs[slot], cost);
        replies[slot] = reply;
        if (vector != null) {
            vectors[slot] = vector;
        }
        if ((states[slot] & AWAITED) == 0) {
            return false;
        }
        states[slot] &= ~AWAITED;
        return --awaited == 0;
    }

    boolean awaitsReplies() {
        return awaited > 0;
    }

    /** Returns the number of peers from which no reply is awaited. */
    int answered() {
        return size - awaited;
    }

    /**
     * Ends a round. Replies that arrive later are still stored.
     *
     * @param overdue whether its time is over, so that the missing replies count as lost
     */
    void stopWaiting(boolean overdue) {
        self.surveysLost += overdue ? awaited : 0;
        awaited = 0;
        roundStart = size;
        for (int slot = 0; slot < size; slot++) {
            states[slot] &= ~AWAITED;
        }
    }

    /** See {@link PartialPeer#prefetch}. */
    long prefetch(int depth) {
        return depth == 1
                ? size
                : index[0]
                        + index[index.length / 2]
                        + index[index.length - 1]
                        + peers[size / 2]
                        + states[size / 2]
                        + costs[size / 2]
                        + replies.length
                        + (awaited == 1 ? prefetchRound() : 0);
    }

    /** Reads the vectors that the search will price when the last reply of this round has arrived. */
    private long prefetchRound() {
        long read = 0;
        for (int slot = roundStart; slot < size; slot++) {
            SurveyReply reply = replies[slot];
            read += reply == null ? 0 : reply.links() + vector(slot).steps().length;
        }
        return read;
    }
}
