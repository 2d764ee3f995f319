package egoist.node;

import egoist.node.driver.PeerDriver;
import egoist.node.stream.Streams;
import egoist.node.topic.internal.NodeTopics;
import egoist.node.transport.NodeTransport;
import egoist.node.view.NodeEvent;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Takes the parts of a node out of the overlay, in an order that lets each finish its traffic. */
record Departure(Streams streams, NodeTopics topics, PeerDriver driver, NodeTransport transport, Announcer announcer) {
    private static final long FLUSH_MILLIS = 200;

    /** Drains traffic for {@code drainMicros}, and notifies the neighbours. The caller then closes the node. */
    void run(long drainMicros, Duration patience, boolean restarts) {
        streams.leave();
        try {
            topics.leave(patience);
            driver.leave(restarts)
                    .get(TimeUnit.MICROSECONDS.toMillis(drainMicros) + patience.toMillis(), TimeUnit.MILLISECONDS);
            streams.resetAll();
            if (restarts) {
                transport.farewell();
            }
            transport.drain(patience);
            Thread.sleep(FLUSH_MILLIS);
            announcer.happened(NodeEvent.Kind.LEFT, "", "", "");
        } catch (ExecutionException | TimeoutException e) {
            announcer.happened(NodeEvent.Kind.WARNING, "", "leave", "left before all neighbours were notified");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
