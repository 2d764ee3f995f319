package egoist.node.transport.partial;

import egoist.node.runtime.TokenBucket;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.probe.Pinger;
import egoist.protocol.message.RttVector;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Measures round trips only when they are needed: to keep the costs of links current, to choose a relay for streams,
 * or because a member asks for them, as for {@code egoist sim what-if}. With a full view, the peer pings all members
 * anyway. Thread-safe.
 */
public final class DemandPings {

    /** Keeps about a hundred relays measured, however many members relay. */
    private static final double REFRESHES_PER_SECOND = 2;

    private static final double REFRESH_BURST = 100;

    /** An answer to a member may repeat a measurement of this age. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final double REQUESTED_PER_SECOND = 1000;
    private static final int MAX_REQUESTS = 16;

    /** The lower of two samples counts. Both rounds together must end before the asking member gives up, after 3 s. */
    private static final int ROUNDS = 2;

    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(900);
    private static final long POLL_MILLIS = 20;

    private final LinkContext context;
    private final Pinger pinger;
    private final long refreshNanos;
    private final IntConsumer ping;
    private final TokenBucket refreshes;
    private final TokenBucket requested;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);
    private final Map<Integer, Long> refreshedNanos = new ConcurrentHashMap<>();

    /** @param ping pings the member with a local id, in the way that can reach it */
    public DemandPings(LinkContext context, Pinger pinger, IntConsumer ping) {
        this.context = context;
        this.pinger = pinger;
        // On an emulated network the least sample counts, and more samples find it sooner on a busy machine.
        this.refreshNanos =
                TimeUnit.SECONDS.toNanos(context.settings().underlay().hasConstantDelays() ? 5 : 60);
        this.ping = ping;
        this.refreshes = new TokenBucket(REFRESHES_PER_SECOND, REFRESH_BURST, context.clock()::nanos);
        this.requested = new TokenBucket(REQUESTED_PER_SECOND, 2 * REQUESTED_PER_SECOND, context.clock()::nanos);
    }

    /** Pings a member, unless that was done in the last minute. Does not wait for the answer. */
    public void refresh(int member) {
        long now = context.clock().nanos();
        Long last = refreshedNanos.get(member);
        if ((last == null || now - last >= refreshNanos) && refreshes.tryTake(1)) {
            refreshedNanos.put(member, now);
            ping.accept(member);
        }
    }

    /** Measures the delays to some members on another thread. Beyond its limits, it answers with earlier measurements. */
    public void measure(int[] members, Consumer<RttVector> answer) {
        if (requests.tryAcquire()) {
            if (context.threads().begin("measure", () -> measureNow(members, answer))) {
                return;
            }
            requests.release();
        }
        answer.accept(delays(members));
    }

    private void measureNow(int[] members, Consumer<RttVector> answer) {
        long fresh = context.clock().nanos() - FRESH_NANOS;
        int[] due = Arrays.stream(members)
                .distinct()
                .filter(member -> member > 0 && !pinger.isMeasuredSince(member, fresh) && requested.tryTake(ROUNDS))
                .toArray();
        try {
            for (int round = 0; round < ROUNDS; round++) {
                pingAndWait(due);
            }
            answer.accept(delays(members));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            requests.release();
        }
    }

    private void pingAndWait(int[] members) throws InterruptedException {
        long began = context.clock().nanos();
        Arrays.stream(members).forEach(ping);
        while (context.clock().nanos() - began < ROUND_NANOS
                && !Arrays.stream(members).allMatch(member -> pinger.isMeasuredSince(member, began))) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private RttVector delays(int[] members) {
        long[] roundTrips =
                Arrays.stream(members).mapToLong(pinger::steadyRoundTripMicros).toArray();
        int[] known = IntStream.range(0, members.length)
                .filter(i -> roundTrips[i] > 0)
                .toArray();
        return new RttVector(
                Arrays.stream(known).map(i -> members[i]).toArray(),
                Arrays.stream(known).map(i -> (int) ((roundTrips[i] + 1) / 2)).toArray());
    }

    /** Discards the state of a node whose local id is being given to another. */
    public void forget(int local) {
        refreshedNanos.remove(local);
    }
}
