package egoist.node.driver;

import egoist.protocol.message.Message;
import egoist.protocol.overlay.OverlayEvent;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The callbacks through which a node's event loop ({@link PeerDriver}) passes the output of the
 * protocol code to the rest of the node. They receive the messages to send, the changes of links, the time that each
 * choice of links took, and any exception from the protocol code or its policy.
 *
 * @param sender sends the peer's messages without blocking
 * @param linkChanges receives the changes of the peer's own links, on the peer's thread
 * @param afterInput runs on the peer's thread after each input
 * @param decided receives the duration of each decision in microseconds, on the decision thread
 * @param failed receives each exception that the peer or its policy throws; the driver continues with the next input
 */
public record PeerOutputs(
        BiConsumer<Integer, Message> sender,
        Consumer<OverlayEvent> linkChanges,
        Runnable afterInput,
        LongConsumer decided,
        Consumer<RuntimeException> failed) {}
