package egoist.node.stream.udp;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures the loss of UDP datagrams on one route between two nodes, separately for each direction. Both nodes count
 * the datagrams that they send and receive. The reply to each ping contains the other node's counts, which this class
 * compares with the local counts.
 *
 * <p>The counts serve the same purpose as RTCP's sender and receiver reports. The datagrams also have DTLS sequence
 * numbers, but all routes between the two nodes share one sequence, so a missing number does not show which route lost
 * the datagram.
 */
final class LossMeter {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    /** A little less than the interval of pings, so that each regular pong begins a period. */
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(800);

    // Loss is ongoing if so many periods in this time had some. A single burst is no reason to look for another route.
    private static final int LOSSY_PERIODS = 3;
    private static final long ONGOING_NANOS = 15 * SECOND;

    /** The recent past, oldest first. */
    private final List<Period> periods = new ArrayList<>();

    private LossCount total = LossCount.NONE;
    private LossCount taken = LossCount.NONE;
    private @Nullable Reading last;

    /** The start of a period, and the total at that time. */
    private record Period(long beganNanos, LossCount before) {}

    /**
     * The counts at one ping and its pong.
     *
     * @param number the ping's number
     * @param from the address that the pong came from
     * @param token the exit's token for the address that the ping came from
     * @param sent the datagrams that the entry had sent on the route, including the ping
     * @param received the datagrams that the entry has received from that address, including the pong
     */
    record Reading(long number, InetSocketAddress from, long token, int sent, int received, Message.Receipt receipt) {}

    /** Adds what has happened since the previous reading, and returns whether datagrams were lost in that time. */
    boolean add(Reading reading, long now) {
        Reading before = last;
        if (before != null && reading.number < before.number) {
            return false;
        }
        last = reading;
        LossCount count = before == null ? null : between(before, reading);
        if (count == null) {
            return false;
        }
        if (periods.isEmpty() || now - periods.get(periods.size() - 1).beganNanos >= PERIOD_NANOS) {
            periods.add(new Period(now, total));
        }
        total = total.plus(count);
        periods.removeIf(period -> now - period.beganNanos >= ONGOING_NANOS);
        return count.lost() > 0;
    }

    /** Returns null if the readings cannot be compared, because an address has changed or a count has restarted. */
    private static @Nullable LossCount between(Reading first, Reading second) {
        if (first.token != second.token || !first.from.equals(second.from)) {
            return null;
        }
        double out = second.sent - first.sent;
        double arrived = second.receipt.received() - first.receipt.received();
        double back = second.receipt.sent() - first.receipt.sent();
        double returned = second.received - first.received;
        return out <= 0 || back <= 0 || returned <= 0 || arrived <= 0
                ? null
                : new LossCount(out, out - arrived, back, back - returned);
    }

    /** Makes the next reading the first, so that an outage does not count as loss. */
    void interrupt() {
        last = null;
        periods.clear();
    }

    LossCount total() {
        return total;
    }

    /** Returns the counts since the previous call. A datagram that was merely overtaken cancels a later loss. */
    LossCount take() {
        LossCount news = total.minus(taken);
        LossCount whole = new LossCount(
                news.sentOut(),
                Math.floor(Math.max(0, news.lostOut())),
                news.sentBack(),
                Math.floor(Math.max(0, news.lostBack())));
        taken = taken.plus(whole);
        return whole;
    }

    /** Returns the counts of the latest seconds if the route keeps losing datagrams, otherwise none. */
    LossCount ongoing(long now) {
        int lossy = 0;
        LossCount after = total;
        for (int i = periods.size() - 1; i >= 0 && now - periods.get(i).beganNanos < ONGOING_NANOS; i--) {
            LossCount before = periods.get(i).before;
            lossy += after.minus(before).lost() > 0 ? 1 : 0;
            if (lossy >= LOSSY_PERIODS && total.minus(before).lost() >= LOSSY_PERIODS) {
                return total.minus(before);
            }
            after = before;
        }
        return LossCount.NONE;
    }
}
