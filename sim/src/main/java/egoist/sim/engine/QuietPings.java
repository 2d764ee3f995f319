package egoist.sim.engine;

import egoist.protocol.ForeseenPings;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import org.jspecify.annotations.Nullable;

/**
 * The quick engine's short cut for pings. Where two peers take each other for alive, a ping and its pong only measure the delay,
 * which is known beforehand. So they are counted and not queued. If one of the two thinks otherwise while they would be under way,
 * they become messages after all.
 */
final class QuietPings {
    private final Regularity regularity;
    /** The last pings of each peer. */
    private final @Nullable ForeseenPings[] last;

    private final Post post;
    private final EventQueue queue;
    private final Population population;
    private final Network network;
    private final Stays stays;
    /** Pings, each at its arrival, when its pong is sent. */
    private final SparedCopies pings = new SparedCopies();
    /** Pongs, each at its arrival. */
    private final SparedCopies pongs = new SparedCopies();
    /** Pongs that are in the traffic already. */
    private long counted;

    QuietPings(
            Post post, EventQueue queue, Population population, Network network, Stays stays, Regularity regularity) {
        this.regularity = regularity;
        this.last = new @Nullable ForeseenPings[population.size()];
        this.post = post;
        this.queue = queue;
        this.population = population;
        this.network = network;
        this.stays = stays;
    }

    /** Signs of life of that member change nothing for a peer. */
    void regular(int id, int member) {
        regularity.set(member, id, true);
    }

    /** They do from now on. */
    void irregular(int id, int member) {
        regularity.doubt(member);
        if (regularity.is(member, id)) {
            regularity.set(member, id, false);
            makeMessage(id, member, false);
            makeMessage(member, id, true);
        }
    }

    /**
     * Foresees those pings of a peer that need no messages, and counts them.
     *
     * @param unreadMicros what arrives earlier may be counted at once, as nobody reads the counts until then
     */
    int foresee(int id, ForeseenPings pings, Traffic traffic, long unreadMicros) {
        last[id] = pings;
        long now = queue.nowMicros();
        long end = now + pings.mostMicros();
        if (!stays.certain(id, end) || !network.calm(now, end)) {
            return 0;
        }
        boolean unchanged = network.constant() && end < unreadMicros;
        int count = 0;
        for (int word = pings.first() >> 6; word << 6 < pings.end(); word++) {
            long members = stays.certain(word, regularity.mutual(id, word) & inTurn(word, pings), end);
            if (unchanged) {
                pings.foreseeUnchanged(word, members);
                count += Long.bitCount(members);
            } else {
                for (; members != 0; members &= members - 1) {
                    count += foresee(id, (word << 6) + Long.numberOfTrailingZeros(members), pings) ? 1 : 0;
                }
            }
        }
        if (unchanged) {
            this.pings.addAtOnce(count);
            pongs.addAtOnce(count);
        }
        traffic.add(Message.Kind.PING, MessageCodec.wireBytes(new Ping(now)) * Byte.SIZE, count);
        return count;
    }

    private static long inTurn(int word, ForeseenPings pings) {
        long from = word == pings.first() >> 6 ? -1L << pings.first() : -1L;
        return word == pings.end() >> 6 ? from & ~(-1L << pings.end()) : from;
    }

    private boolean foresee(int from, int to, ForeseenPings pings) {
        long now = queue.nowMicros();
        long there = network.delayMicros(from, to, now);
        long back = there == Network.LOST ? Network.LOST : network.delayMicros(to, from, now + there);
        long roundTrip = there + back;
        if (back == Network.LOST || !pings.allows(roundTrip)) {
            return false;
        }
        pings.foresee(to, (int) roundTrip);
        this.pings.add(now, now + there);
        pongs.add(now, now + roundTrip);
        return true;
    }

    /**
     * If a foreseen ping is under way, it goes on as a message, or its pong does.
     *
     * @param byReceiver whether the peer that is pinged has changed its mind, so that a pong does not matter
     */
    private void makeMessage(int from, int to, boolean byReceiver) {
        ForeseenPings pings = last[from];
        if (pings == null || !pings.has(to)) {
            return;
        }
        long now = queue.nowMicros();
        long sent = pings.sentMicros();
        long there = sent + network.delayMicros(from, to, sent);
        long roundTrip = there + network.delayMicros(to, from, there) - sent;
        // What is due in this microsecond has arrived, as signs of life come first.
        if (now >= sent + roundTrip || (byReceiver && now >= there)) {
            return;
        }
        pings.forget(to);
        population.asItIs(from).expectAnswer(to);
        pongs.remove(now, sent + roundTrip);
        if (now >= there) {
            post.carry(new Pong(sent, 0), to, from, sent + roundTrip);
        } else {
            this.pings.remove(now, there);
            post.carry(new Ping(sent), from, to, there);
        }
    }

    /** Whether a peer would do nothing but answer a ping of that member which arrives now. */
    boolean onlyAnswers(int id, int member) {
        return regularity.is(member, id) && population.honest(id) && stays.certain(id, queue.nowMicros());
    }

    /** Adds the pongs that were sent since the last call. */
    void count(Traffic traffic) {
        long sent = pings.arrived(queue.nowMicros());
        traffic.add(Message.Kind.PONG, MessageCodec.wireBytes(new Pong(0, 0)) * Byte.SIZE, sent - counted);
        counted = sent;
    }

    /** Pings and pongs not queued that have arrived. */
    long arrived() {
        return pings.arrived(queue.nowMicros()) + pongs.arrived(queue.nowMicros());
    }

    /** The peer is gone, or begins a new life. */
    void forget(int id) {
        last[id] = null;
        regularity.forget(id);
    }
}
