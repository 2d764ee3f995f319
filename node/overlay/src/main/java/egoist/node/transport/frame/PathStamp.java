package egoist.node.transport.frame;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Builds and checks the nonce of a {@link PathRequest}, which asks other members to relay a connection. The nonce
 * contains a timestamp, and lets each relay on the path reject replayed requests.
 *
 * <p>A relay remembers a nonce until the nonce is too old to be accepted. A restart erases that memory, so a relay
 * rejects requests dated before its own start. However, a new request can also have such a date if the sender's clock
 * is behind.
 *
 * <p>The sender therefore proves that its request is new. Each relay announces a number that changes whenever the relay
 * starts. The sender copies a few bits of that number, called a <em>mark</em>, into the nonce. If the mark matches the
 * relay's current number, the relay accepts even a request that is dated before its start.
 */
public final class PathStamp {
    /** Linked members tolerate clocks that differ by five minutes, and those differences add up along a path. */
    static final int MAX_AGE_SECONDS = 25 * 60;

    private static final int MARK_BITS = 20;
    private static final int COUNTER_MASK = (1 << (Integer.SIZE - MARK_BITS)) - 1;

    private PathStamp() {}

    /**
     * Returns a nonce with this layout:
     *
     * <p>{@code seconds since 1970, 32 bits | counter, 12 bits | marks, 20 bits}
     *
     * <p>The marks share their 20 bits equally. The first relay needs no mark, because it gets the request directly
     * from the authenticated sender.
     *
     * @param incarnations a number for each relay that changes when the relay restarts
     */
    public static long of(long nowMillis, int counter, List<Long> incarnations) {
        long nonce = seconds(nowMillis) << Integer.SIZE | (long) (counter & COUNTER_MASK) << MARK_BITS;
        for (int relay = 1; relay < incarnations.size(); relay++) {
            nonce |= incarnations.get(relay) & mask(relay, incarnations.size());
        }
        return nonce;
    }

    /**
     * Returns whether a relay other than the first may accept a nonce that it does not remember.
     *
     * @param relay its position among the relays, from 0
     * @param runningMillis the time since it started
     */
    public static boolean isRecent(
            long nonce, int relay, int relays, long incarnation, long nowMillis, long runningMillis) {
        long age = (int) (seconds(nowMillis) - (nonce >> Integer.SIZE)); // the cast lets the seconds wrap around
        boolean marked = ((nonce ^ incarnation) & mask(relay, relays)) == 0;
        return Math.abs(age) <= MAX_AGE_SECONDS && (marked || age < seconds(runningMillis));
    }

    private static long mask(int relay, int relays) {
        int width = MARK_BITS / (relays - 1);
        return ((1L << width) - 1) << ((relay - 1) * width);
    }

    private static long seconds(long millis) {
        return TimeUnit.MILLISECONDS.toSeconds(millis);
    }
}
