package egoist.protocol.partialview;

import egoist.protocol.Bootstrap;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.message.Leave;
import egoist.protocol.message.ViewMessage.Shuffle;
import java.util.Arrays;
import java.util.List;

/**
 * Maintains the random sample of other peers ({@link MemberSample}) that one peer knows. It gets the first entries from
 * a <em>contact</em>, such as the bootstrap server. It then keeps the sample random by periodically exchanging entries
 * with a peer in the sample, which is called a <em>shuffle</em>.
 *
 * <p>During a long network partition, the peers on each side disappear from the samples on the other side. So that the
 * two sides meet again, a peer also fetches a few entries from its contact every few minutes, even if its sample is
 * full. It fetches entries more often while its sample is less than half full. These requests also keep the peer on the
 * bootstrap server's list of peers, unless the peer accepts no incoming links.
 *
 * <p>In a shuffle, the peer removes the oldest entry from its sample, and exchanges eight entries with the peer that
 * the removed entry names. Only a peer itself can create a fresh entry for itself, so a peer that has left eventually
 * disappears from all samples.
 */
final class Shuffler {
    /** The mean time between two requests of a member to its contact. */
    static final long RENEWAL_MICROS = 300_000_000;

    static final int EXCHANGED = 8;
    private static final int RENEWED = 4;

    private final PartialPeerContext self;
    private final MemberSample view;
    private long nextShuffleMicros;
    private long nextRenewalMicros;
    private long pauseMicros;
    /** The contact whose reply is awaited, or this peer's own id. */
    private int asked;

    Shuffler(PartialPeerContext self, MemberSample view) {
        this.self = self;
        this.view = view;
        this.pauseMicros = self.config.joining().retryMicros();
        this.asked = self.id;
    }

    void start() {
        nextShuffleMicros =
                self.now() + self.random.nextLong(self.config.viewing().shuffleMicros());
        askContact();
    }

    /** Asks a contact if the view is short, a request is unanswered or a renewal is due. Called by the JOIN timer. */
    void askContact() {
        PeerConfig.Joining joining = self.config.joining();
        boolean sparse = 2 * view.size() < view.capacity();
        if (sparse || asked != self.id || self.now() >= nextRenewalMicros) {
            List<Integer> contacts = joining.contacts();
            asked = contacts.get((int) (self.joins++ % contacts.size()));
            int wanted = sparse ? view.capacity() : RENEWED;
            self.send(asked, new Shuffle(wanted, self.listed, PartialPeerContext.NO_ENTRIES, 0));
            nextRenewalMicros = self.now() + RENEWAL_MICROS / 2 + self.random.nextLong(RENEWAL_MICROS);
        }
        self.environment.wake(Timer.JOIN, pauseMicros / 2 + self.random.nextLong(pauseMicros / 2 + 1));
        pauseMicros = Math.min(2 * pauseMicros, Math.min(joining.retryMaxMicros(), RENEWAL_MICROS / 4));
    }

    /** Makes the shuffles that are due; with {@code urgent}, at least one. */
    void tick(long roots, boolean urgent) {
        long now = self.now();
        long period = self.config.viewing().shuffleMicros();
        // A peer that was paused does not make up for the shuffles that it missed.
        nextShuffleMicros =
                Math.max(nextShuffleMicros, now - self.config.partnership().keepAliveMicros());
        if (urgent && now < nextShuffleMicros) {
            shuffle(roots);
        }
        for (; nextShuffleMicros <= now; nextShuffleMicros += period) {
            shuffle(roots);
        }
    }

    /** The oldest entry leaves the view, so a peer that has died is forgotten without a timeout. */
    private void shuffle(long roots) {
        if (view.size() > 0) {
            shuffleWith(view.removeOldest(), roots);
        }
    }

    private void shuffleWith(int other, long roots) {
        long[] offered = view.drawEntries(EXCHANGED - 1, self.random);
        self.send(other, new Shuffle(EXCHANGED, self.listed, offered, roots));
    }

    void onShuffle(int from, Shuffle shuffle, long roots) {
        boolean request = shuffle.wanted() > 0;
        if (request) {
            long[] offered = view.drawEntries(shuffle.wanted(), self.random);
            self.send(from, new Shuffle(0, self.listed, offered, roots));
        }
        // In a small overlay, a view would run empty if the peers that replied stayed out of it.
        boolean enters = shuffle.listed() && (request || 2 * view.size() < view.capacity());
        view.merge(shuffle.entries(), enters ? from : -1);
        if (!request && from == asked) {
            onAnswer(shuffle.entries(), roots);
        }
    }

    /** Takes members from a driver that stands in for the bootstrap server. */
    void introduce(int[] members, long roots) {
        long[] entries = Arrays.stream(members).mapToLong(Shuffle::entry).toArray();
        view.merge(entries, -1);
        if (asked == Bootstrap.ID) {
            onAnswer(entries, roots);
        }
    }

    private void onAnswer(long[] entries, long roots) {
        asked = self.id;
        // These entries may be the only ones from beyond a partition, and would take minutes to become the oldest.
        int first = entries.length == 0 ? self.id : MemberSample.peer(entries[0]);
        if (first != self.id) {
            shuffleWith(first, roots);
        }
    }

    void leave() {
        if (self.config.joining().contacts().contains(Bootstrap.ID)) {
            self.send(Bootstrap.ID, new Leave());
        }
    }

    /** See {@link PartialPeer#prefetch}. */
    long prefetch(int depth) {
        return depth == 0 ? nextShuffleMicros : depth == 1 ? view.size() : view.prefetch();
    }
}
