package egoist.sim.engine;

import egoist.protocol.ForeseenPings;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for pings. Between two peers that are regular to each other (see {@link Regularity}), a ping and its
 * pong only measure a delay that the engine can predict. They are therefore counted but not queued. If either peer
 * stops being regular while the exchange would be in flight, the remaining message is queued after all.
 */
final class QuietPings {
    private final Regularity regularity;
    /** Each peer's most recent round of predicted pings. */
    private final @Nullable ForeseenPings[] last;

    private final Post post;
    private final EventQueue queue;
    private final Population population;
    private final Network network;
    private final Stays stays;
    /** Counts skipped pings by their arrival time, which is also when their pongs are sent. */
    private final SparedCopies pings = new SparedCopies();
    /** Counts skipped pongs by their arrival time. */
    private final SparedCopies pongs = new SparedCopies();
    /** Number of skipped pongs already added to the traffic counters. */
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

    /** Records that {@code member} is regular to peer {@code id}. */
    void regular(int id, int member) {
        regularity.set(member, id, true);
    }

    /**
     * Records that {@code member} is no longer regular to peer {@code id}, and queues the predicted pings between
     * them.
     */
    void irregular(int id, int member) {
        regularity.doubt(member);
        if (regularity.is(member, id)) {
            regularity.set(member, id, false);
            makeMessage(id, member, false);
            makeMessage(member, id, true);
        }
    }

    /**
     * Predicts and counts those of a peer's pings that need not be sent, and returns their number.
     *
     * @param unreadMicros time before which the counts are not read, so that earlier arrivals may be counted at once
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
     * Turns a predicted ping that is still in flight, or its pong, into a queued message.
     *
     * @param byReceiver whether the change is at the pinged peer; then nothing is needed once the ping has arrived
     *     there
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
        // Pings and pongs come first within a microsecond, so those due now have already arrived.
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

    /** Returns whether peer {@code id} would do nothing but reply to a ping from {@code member} that arrives now. */
    boolean onlyAnswers(int id, int member) {
        return regularity.is(member, id) && population.honest(id) && stays.certain(id, queue.nowMicros());
    }

    /** Adds to {@code traffic} the skipped pongs sent since the last call. */
    void count(Traffic traffic) {
        long sent = pings.arrived(queue.nowMicros());
        traffic.add(Message.Kind.PONG, MessageCodec.wireBytes(new Pong(0, 0)) * Byte.SIZE, sent - counted);
        counted = sent;
    }

    /** Returns the number of skipped pings and pongs that would have arrived by now. */
    long arrived() {
        return pings.arrived(queue.nowMicros()) + pongs.arrived(queue.nowMicros());
    }

    /** Clears the state of a peer that left or rejoined. */
    void forget(int id) {
        last[id] = null;
        regularity.forget(id);
    }
}
