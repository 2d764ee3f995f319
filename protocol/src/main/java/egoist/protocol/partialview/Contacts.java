package egoist.protocol.partialview;

import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.message.Leave;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.overlay.SortedIds;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Gets a few random peers from the bootstrap server for a {@link BarePeer}, a simulated peer that runs only a gossip
 * protocol. The gossip protocol needs these contacts to get started.
 *
 * <p>The peer registers with the server at once, but asks for contacts only after the time {@code boot-delay}, so that
 * peers which start together can get each other as contacts. It asks again only while it has no links or too few
 * contacts. A steady supply of random peers would make the gossip protocol look better than it is.
 */
final class Contacts {
    /** The bootstrap server forgets a peer only if two renewals in a row are lost. */
    private static final long RENEWAL_MICROS = Shuffler.RENEWAL_MICROS * 2 / 3;

    private final PeerConfig config;
    private final Environment environment;
    private final RandomGenerator random;
    private final boolean listed;
    private int[] peers = PartialPeerContext.NO_PEERS;
    private long pauseMicros;
    private long renewalMicros;

    /** @param listed whether the bootstrap server may name this peer to others */
    Contacts(PeerConfig config, Environment environment, RandomGenerator random, boolean listed) {
        this.config = config;
        this.environment = environment;
        this.random = random;
        this.listed = listed;
        this.pauseMicros = config.joining().retryMicros();
    }

    /** Returns the contacts, ascending. */
    int[] peers() {
        return peers;
    }

    void start() {
        ask(0);
        environment.wake(Timer.JOIN, config.joining().bootDelayMicros());
    }

    /** Asks for contacts or renews the registration, if either is due. Called by the JOIN timer. */
    void tick(boolean linked) {
        if (!linked || peers.length < config.degree()) {
            ask(Math.max(config.viewing().size(), config.degree()));
        } else if (environment.nowMicros() >= renewalMicros) {
            ask(0);
        }
        long longest = Math.min(config.joining().retryMaxMicros(), RENEWAL_MICROS / 4);
        pauseMicros = Math.min(pauseMicros, longest);
        environment.wake(Timer.JOIN, pauseMicros / 2 + random.nextLong(pauseMicros / 2 + 1));
        pauseMicros *= 2;
    }

    private void ask(int wanted) {
        renewalMicros = environment.nowMicros() + RENEWAL_MICROS;
        environment.send(Bootstrap.ID, new Shuffle(wanted, listed, PartialPeerContext.NO_ENTRIES, 0));
    }

    void onReply(Shuffle reply) {
        if (reply.entries().length > 0) {
            peers = SortedIds.union(
                    Arrays.stream(reply.entries()).mapToInt(MemberSample::peer).toArray());
        }
    }

    void leave() {
        environment.send(Bootstrap.ID, new Leave());
    }
}
