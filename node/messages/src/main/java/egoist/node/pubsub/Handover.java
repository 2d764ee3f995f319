package egoist.node.pubsub;

import egoist.node.NodeSettings;
import egoist.node.pubsub.forwarding.Engine;
import egoist.node.pubsub.forwarding.Receipts;
import egoist.node.pubsub.message.Boot;
import egoist.node.pubsub.store.UnconfirmedFile;
import egoist.node.transport.MessageLinks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lets an application that publishes messages on this node wait until a neighbouring node has confirmed receiving them.
 *
 * <p>Messages that exist only in memory may be lost if the node stops before they are confirmed. A file
 * ({@link UnconfirmedFile}) records whether the node stopped with such unconfirmed messages. If it did, this class
 * tells the subscribers throughout the overlay of the possible loss when the node starts again.
 */
final class Handover {

    private final Engine engine;
    private final PublishQueue queue;
    private final Publishing publishing;
    private final MessageLinks links;
    private final boolean joins;
    private final UnconfirmedFile file;

    /** Whether all messages were confirmed at the end, or were for no other member. */
    private volatile boolean finished;

    /**
     * The position since which no message was on a topic that this node itself accepts. Those messages are meant for
     * members that may not be known yet, so a neighbour gets them before this node stops.
     */
    private volatile long foreignSince = Long.MAX_VALUE;

    /** The position after the report about the previous run, which is not a published message; 0 if there is none. */
    private volatile long reportEnd;

    Handover(NodeSettings settings, MessageLinks links, Engine engine, PublishQueue queue, Publishing publishing) {
        this.queue = queue;
        this.publishing = publishing;
        this.engine = engine;
        this.links = links;
        this.joins = !settings.bootstraps().isEmpty();
        this.file = new UnconfirmedFile(
                settings.dataDirectory(), Boot.current().id(), problems -> links.problems("unconfirmed", problems));
    }

    /** Reports an unconfirmed end of the previous run to all subscribers. Must precede the first message. */
    void start() {
        if (file.open()) {
            reportLoss();
        }
    }

    /** Gives all subscribers a gap for earlier runs, unless this run has sent something already. */
    void reportLoss() {
        if (queue.added() == 0) {
            file.mark();
            engine.receipts().exempt(1);
            queue.addLossReport();
            reportEnd = queue.plainEnd();
        }
    }

    /**
     * Must be called after a message was queued, and before its publisher learns of that.
     *
     * @param local whether a rule of this node covers its topic
     */
    void accepted(boolean plain, boolean local) {
        if (local) {
            foreignSince = Long.MAX_VALUE;
        } else if (foreignSince == Long.MAX_VALUE) {
            foreignSince = Math.max(0, queue.added() - 1);
        }
        if (plain) {
            file.mark();
        }
    }

    void poll() {
        file.update(this::isKnownToNeighbour);
    }

    private boolean isKnownToNeighbour() {
        return engine.receipts().known() >= queue.plainEnd();
    }

    CompletableFuture<Boolean> confirmation(long since) {
        CompletableFuture<Void> settled = publishing.settled();
        return settled.isDone()
                ? engine.confirmation(since, queue.added())
                : settled.thenCompose(none -> engine.confirmation(since, queue.added()));
    }

    boolean flush(Duration timeout) throws InterruptedException {
        return flush(timeout, true) && !queue.takeLeftOut();
    }

    /** @param unwanted whether a neighbour must also have the messages that no member wants */
    private boolean flush(Duration timeout, boolean unwanted) throws InterruptedException {
        long began = links.clock().nanos();
        long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
        try {
            publishing.settled().get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
        long count = queue.added();
        Receipts receipts = engine.receipts();
        long since = receipts.settled();
        return receipts.flush(
                unwanted ? engine.confirmation(since, count) : engine.lastConfirmation(since, foreignSince, count),
                count,
                timeoutNanos - (links.clock().nanos() - began));
    }

    /** Waits for the confirmation of the last messages, and warns if any may be lost. The queue must have been stopped. Returns whether they were confirmed. */
    boolean finish(Duration timeout) {
        boolean confirmed = false;
        try {
            boolean alone = !joins && links.ids() <= 1;
            confirmed = flush(alone ? Duration.ZERO : timeout, false);
            finished = confirmed;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!confirmed && queue.plainEnd() > reportEnd) {
                links.warn(
                        "",
                        "leave",
                        "no neighbour has confirmed receiving some of the last published messages, which may be lost");
            }
        }
        return confirmed;
    }

    void close() {
        // A run that has met no neighbour must leave the report to the next one.
        file.close((finished && engine.receipts().known() >= reportEnd) || isKnownToNeighbour());
    }
}
