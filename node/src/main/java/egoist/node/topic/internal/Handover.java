package egoist.node.topic.internal;

import egoist.node.NodeSettings;
import egoist.node.transport.MessageLinks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes sure that an accepted message reaches a partner, or that its publisher and its subscribers learn otherwise. */
final class Handover {
    private static final long POLL_MILLIS = 5;

    private final Engine engine;
    private final MessageLinks links;
    private final boolean joins;
    private final UnconfirmedFile file;

    Handover(NodeSettings settings, MessageLinks links, Engine engine) {
        this.engine = engine;
        this.links = links;
        this.joins = !settings.bootstraps().isEmpty();
        this.file = new UnconfirmedFile(
                settings.dataDirectory(), UnconfirmedFile.bootId(), text -> links.warn("", "disk", text));
    }

    /** Reports an unconfirmed end of the previous run to all subscribers. Must precede the first message. */
    void start() {
        if (file.open()) {
            engine.receipts().exempt(1);
            engine.queue().addLossReport();
        }
    }

    /** Must be called after a message was queued, and before its publisher learns of that. */
    void accepted() {
        file.mark();
    }

    void poll() {
        file.update(this::isKnownToPartner);
    }

    private boolean isKnownToPartner() {
        return engine.receipts().known() >= engine.queue().added();
    }

    CompletableFuture<Boolean> confirmation(long since) {
        return engine.confirmation(since, engine.queue().added());
    }

    boolean flush(Duration timeout) throws InterruptedException {
        long count = engine.queue().added();
        Receipts receipts = engine.receipts();
        return receipts.flush(
                engine.confirmation(receipts.settled(), count), count, TimeUnit.NANOSECONDS.convert(timeout));
    }

    /** Waits for the confirmation of the last messages, and warns if there is none. The queue must have been stopped. */
    void finish(Duration timeout) {
        boolean confirmed = false;
        try {
            boolean alone = !joins && links.ids() <= 1;
            if (alone) {
                awaitLocalDelivery(timeout);
            }
            confirmed = flush(alone ? Duration.ZERO : timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!confirmed) {
                links.warn(
                        "", "leave", "no partner has confirmed some of the last published messages, which may be lost");
            }
        }
    }

    private void awaitLocalDelivery(Duration timeout) throws InterruptedException {
        long count = engine.queue().added();
        for (long left = TimeUnit.MILLISECONDS.convert(timeout);
                left > 0 && engine.read(Core::signed) < count;
                left -= POLL_MILLIS) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    void close() {
        file.close(isKnownToPartner());
    }
}
