package egoist.sim.engine;

import egoist.protocol.ForeseenPings;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.sim.harness.Traffic;
import org.jspecify.annotations.Nullable;

/**
 * Speeds up a simulation by not sending pings whose outcome is predictable. If two peers consider each other alive and
 * await no reply from each other ({@link RegularPairs}), a ping and its pong only measure a delay that the simulator
 * already knows. This class then gives the sender that delay directly, and counts both messages as traffic without
 * queueing them.
 *
 * <p>One of the two peers may begin to suspect that the other has failed, or to await a reply from it, while a skipped
 * ping or pong would still be in flight. The skipped message is then put into the simulator's event queue after all.
 *
 * <p>The message is queued for its original arrival time. The events then run in the same order as if it had never been
 * skipped, because pings and pongs always run before the other events of the same microsecond.
 *
 * <p>A smaller shortcut applies if only the receiver of a ping meets the condition: it considers the sender alive and
 * awaits no reply from it. The ping is then queued normally, but the simulator sends the pong without calling the
 * receiver's code.
 *
 * <p>A peer whose clock drifts skips no pings, because its measurements differ from the true delays. Pings are also not
 * skipped if they do more than measure delays and detect failures. That is the case with a link metric other than
 * delay, with network coordinates, and with the settings {@code ignore-noise} and {@code link-ping}.
 */
final class FastPathPings {
    private final RegularPairs regularPairs;
    /**
     * For each peer, the most recent round of pings whose outcome the simulator computed in advance instead of sending
     * them.
     */
    private final @Nullable ForeseenPings[] last;

    private final MessageDelivery delivery;
    private final EventQueue queue;
    private final Population population;
    private final SimulatedNetwork network;
    private final ChurnSchedule schedule;
    /**
     * Counts the pings that were predicted instead of sent, by the time at which they would arrive and be answered.
     */
    private final SkippedMessages pings = new SkippedMessages();
    /**
     * Counts the pongs (replies to pings) that were predicted instead of sent, by the time at which they would arrive.
     */
    private final SkippedMessages pongs = new SkippedMessages();
    /** The number of pongs that were predicted instead of sent and have already been added to the traffic counters. */
    private long counted;

    FastPathPings(
            MessageDelivery delivery,
            EventQueue queue,
            Population population,
            SimulatedNetwork network,
            ChurnSchedule schedule,
            RegularPairs regularPairs) {
        this.regularPairs = regularPairs;
        this.last = new @Nullable ForeseenPings[population.size()];
        this.delivery = delivery;
        this.queue = queue;
        this.population = population;
        this.network = network;
        this.schedule = schedule;
    }

    /**
     * Records that {@code member} is regular to peer {@code id}: the peer considers the member alive and awaits
     * nothing from it.
     */
    void regular(int id, int member) {
        regularPairs.set(member, id, true);
    }

    /**
     * Records that peer {@code id} no longer considers {@code member} regular (alive, with no reply outstanding), and
     * queues the pings and pongs between the two that were only predicted so far.
     */
    void irregular(int id, int member) {
        regularPairs.markIrregular(member);
        if (regularPairs.is(member, id)) {
            regularPairs.set(member, id, false);
            materialize(id, member, false);
            materialize(member, id, true);
        }
    }

    /**
     * Predicts and counts those of a peer's pings that need not be sent, and returns their number.
     *
     * @param nextReadMicros time before which the counts are not read, so that earlier arrivals may be counted at once
     */
    int foresee(int id, ForeseenPings pings, Traffic traffic, long nextReadMicros) {
        last[id] = pings;
        long now = queue.nowMicros();
        long end = now + pings.mostMicros();
        if (!schedule.stable(id, end) || !network.faultFree(now, end)) {
            return 0;
        }
        boolean unchanged = network.constant() && end < nextReadMicros;
        int count = 0;
        for (int word = pings.first() >> 6; word << 6 < pings.end(); word++) {
            long members = schedule.stable(word, regularPairs.mutual(id, word) & sliceMask(word, pings), end);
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

    private static long sliceMask(int word, ForeseenPings pings) {
        long from = word == pings.first() >> 6 ? -1L << pings.first() : -1L;
        return word == pings.end() >> 6 ? from & ~(-1L << pings.end()) : from;
    }

    private boolean foresee(int from, int to, ForeseenPings pings) {
        long now = queue.nowMicros();
        long outbound = network.delayMicros(from, to, now);
        long back = outbound == SimulatedNetwork.LOST
                ? SimulatedNetwork.LOST
                : network.delayMicros(to, from, now + outbound);
        long roundTrip = outbound + back;
        if (back == SimulatedNetwork.LOST || !pings.allows(roundTrip)) {
            return false;
        }
        pings.foresee(to, (int) roundTrip);
        this.pings.add(now, now + outbound);
        pongs.add(now, now + roundTrip);
        return true;
    }

    /**
     * Turns a ping that was only predicted and would still be in flight, or its pong, into a queued message.
     *
     * @param byReceiver whether the pinged peer, rather than the sender, stopped considering the other regular; in
     *     that case nothing is queued if the ping has already arrived
     */
    private void materialize(int from, int to, boolean byReceiver) {
        ForeseenPings pings = last[from];
        if (pings == null || !pings.has(to)) {
            return;
        }
        long now = queue.nowMicros();
        long sent = pings.sentMicros();
        long pingArrival = sent + network.delayMicros(from, to, sent);
        long roundTrip = pingArrival + network.delayMicros(to, from, pingArrival) - sent;
        // Pings and pongs come first within a microsecond, so those due now have already arrived.
        if (now >= sent + roundTrip || (byReceiver && now >= pingArrival)) {
            return;
        }
        pings.forget(to);
        population.withoutFlush(from).expectAnswer(to);
        pongs.remove(now, sent + roundTrip);
        if (now >= pingArrival) {
            delivery.queueCounted(new Pong(sent, 0), to, from, sent + roundTrip);
        } else {
            this.pings.remove(now, pingArrival);
            delivery.queueCounted(new Ping(sent), from, to, pingArrival);
        }
    }

    /** Returns whether peer {@code id} would do nothing but reply to a ping from {@code member} that arrives now. */
    boolean onlyReplies(int id, int member) {
        return regularPairs.is(member, id) && population.honest(id) && schedule.stable(id, queue.nowMicros());
    }

    /** Adds to {@code traffic} the pongs that were only predicted and would have been sent since the last call. */
    void count(Traffic traffic) {
        long sent = pings.arrived(queue.nowMicros());
        traffic.add(Message.Kind.PONG, MessageCodec.wireBytes(new Pong(0, 0)) * Byte.SIZE, sent - counted);
        counted = sent;
    }

    /** Returns the number of pings and pongs that were predicted instead of sent and would have arrived by now. */
    long arrived() {
        return pings.arrived(queue.nowMicros()) + pongs.arrived(queue.nowMicros());
    }

    /** Clears the state of a peer that left or rejoined. */
    void forget(int id) {
        last[id] = null;
        regularPairs.forget(id);
    }
}
