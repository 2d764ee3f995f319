package egoist.node.mqtt;

import egoist.node.runtime.NodeThreads;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A shared thread that sends PUBACK and PUBREC packets to the MQTT clients that wait for each acknowledgement before
 * they publish again. If the node stores messages on disk, it acknowledges a message only after storing it. Without
 * this shared thread, the thread that reads a client's connection would block twice per message: once for the disk, and
 * once for the client's next message. With it, the reading thread blocks only for the next message. This class is
 * thread-safe.
 */
final class Acknowledger {
    private final BlockingQueue<Sender> ready = new LinkedBlockingQueue<>();
    private final NodeThreads.Standing thread;

    Acknowledger(NodeThreads threads) {
        this.thread = threads.standing("acknowledger", () -> ready.take().writeShared());
    }

    void start() {
        thread.start();
    }

    void add(Sender sender) {
        ready.add(sender);
    }

    void close() {
        thread.end();
    }
}
