package egoist.node.pubsub.forwarding;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.protocol.forwarding.dissemination.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tracks which of the messages that this node has published have reached a neighbour, and completes the futures of
 * publishers that wait for this confirmation. The information comes from the neighbours' reports of the messages that
 * they hold. A message is <em>settled</em> once a neighbour has confirmed it, or once it is clear that no neighbour
 * will. Thread-safe.
 */
public final class Receipts {
    private static final int MIN_SWEEP_SIZE = 64;

    /** The pending confirmations by the number of messages that they cover. */
    @GuardedBy("this")
    private final TreeMap<Long, List<Waiter>> pending = new TreeMap<>();

    /** The number of further confirmations after which those that their callers have given up are removed. */
    @GuardedBy("this")
    private int untilSweep = MIN_SWEEP_SIZE;

    @GuardedBy("this")
    private long settled;

    /** A neighbour knows that this many messages exist, so subscribers get either them or a gap. */
    @GuardedBy("this")
    private long known;

    /** The number of messages for which neighbours were last asked for a receipt. */
    @GuardedBy("this")
    private long requested;

    /** The end of the latest messages that were settled without a confirmation. */
    @GuardedBy("this")
    private long failed;

    /** The number of messages that earlier calls of {@link #flush} have covered. */
    @GuardedBy("this")
    private long flushed;

    @GuardedBy("this")
    private boolean stopped;

    /** A pending confirmation of the messages from number {@code first} on. */
    private record Waiter(long first, CompletableFuture<Boolean> future) {}

    /**
     * Reads a neighbour's notice about this run of this node. That a neighbour needs no more messages is not enough,
     * because it may have skipped them or given up on them.
     *
     * @param sent the number of messages that this node has signed
     */
    void noticed(Notice notice, long sent) {
        long next = Math.min(sent, notice.next());
        synchronized (this) {
            known = Math.max(known, next);
        }
        abandon(Math.min(sent, notice.start()));
        long[] held = notice.held();
        if (notice.skipped() == 0 && held.length > 0 && held[0] < next) {
            abandon(held[0]);
            confirm(Math.min(next, held[1]));
        }
    }

    /** Settles the messages below a number, all of which neighbours have unless they were abandoned. */
    void confirm(long end) {
        List<Waiter> done;
        long lost;
        synchronized (this) {
            settled = Math.max(settled, end);
            lost = failed;
            done = remove(pending.headMap(settled, true));
        }
        done.forEach(waiter -> waiter.future.complete(lost <= waiter.first));
    }

    /** Stops waiting for the messages below a number. */
    void abandon(long end) {
        synchronized (this) {
            if (end <= settled) {
                return;
            }
            settled = end;
            failed = end;
        }
        confirm(end);
    }

    private static List<Waiter> remove(Map<Long, List<Waiter>> waiters) {
        List<Waiter> removed = new ArrayList<>();
        waiters.values().forEach(removed::addAll);
        waiters.clear();
        return removed;
    }

    /** Declares that the first messages need no confirmation, because no application has published them. */
    public synchronized void exempt(long count) {
        settled = count;
    }

    public synchronized long settled() {
        return settled;
    }

    /**
     * Returns whether a neighbour gets the messages from number {@code since} on, and at least the last of
     * {@code count}.
     */
    synchronized CompletableFuture<Boolean> confirmation(long since, long count) {
        long first = Math.min(since, count - 1);
        if (count <= settled || stopped) {
            return CompletableFuture.completedFuture(count == 0 || (failed <= first && count <= settled));
        }
        if (--untilSweep == 0) {
            pending.values().forEach(waiters -> waiters.removeIf(waiter -> waiter.future.isDone()));
            pending.values().removeIf(List::isEmpty);
            untilSweep = MIN_SWEEP_SIZE + pending.size();
        }
        CompletableFuture<Boolean> future = new CompletableFuture<>();
        pending.computeIfAbsent(count, key -> new ArrayList<>(1)).add(new Waiter(first, future));
        return future;
    }

    /** Waits for the confirmation of {@code count} messages. Like {@code fsync}, it also reports earlier failures once. */
    public boolean flush(CompletableFuture<Boolean> confirmation, long count, long timeoutNanos)
            throws InterruptedException {
        try {
            boolean confirmed = confirmation.get(timeoutNanos, TimeUnit.NANOSECONDS);
            synchronized (this) {
                boolean complete = failed <= flushed;
                flushed = Math.max(flushed, Math.min(count, settled));
                return confirmed && complete;
            }
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } finally {
            confirmation.cancel(false);
        }
    }

    /** Returns whether to ask the neighbours for a receipt now. Only one request is under way at a time. */
    synchronized boolean claimRequest(long sent) {
        if (pending.isEmpty() || pending.firstKey() > sent || requested > settled) {
            return false;
        }
        requested = sent;
        return true;
    }

    public synchronized long known() {
        return known;
    }

    void stop() {
        List<Waiter> done;
        synchronized (this) {
            stopped = true;
            done = remove(pending);
        }
        done.forEach(waiter -> waiter.future.complete(false));
    }
}
