package egoist.node.stream.tcp;

import static org.junit.jupiter.api.Assertions.assertNull;

/**
 * A node's simulated socket to an application, with the simulated thread that reads it. Like the real thread, the
 * simulated one sleeps until the stream wakes it.
 */
class ModelSocket implements Application {
    final ModelTcp.End socket;
    StreamEnd stream;
    Outcome outcome;
    private boolean awake = true;
    private boolean reading;

    ModelSocket(ModelTcp.End socket) {
        this.socket = socket;
    }

    /** Returns whether anything was read. */
    boolean pump() {
        reading |= awake && stream.wantsData();
        awake = false;
        if (!reading) {
            return false;
        }
        try {
            ModelTcp.Packet packet = socket.read();
            if (packet == null) {
                return false;
            }
            if (packet.type() == FrameType.END) {
                stream.sendEnd();
            } else {
                stream.send(packet.bytes(), packet.bytes().length);
            }
        } catch (ModelTcp.Reset e) {
            stream.abort(Outcome.RESET);
        }
        reading = false;
        awake = true;
        return true;
    }

    @Override
    public void opened() {
        awake = true;
    }

    @Override
    public void wake() {
        awake = true;
    }

    @Override
    public void close() {
        socket.close();
    }

    @Override
    public void abort() {
        socket.abort();
    }

    @Override
    public boolean isClosed() {
        return false;
    }

    @Override
    public void finished(Outcome how) {
        assertNull(outcome, "a stream finished twice");
        outcome = how;
    }
}
