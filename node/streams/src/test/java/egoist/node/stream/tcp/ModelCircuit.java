package egoist.node.stream.tcp;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** Simulates the reading and the writing thread of one end of a connection between nodes, as steps in virtual time. */
final class ModelCircuit implements CircuitEnd.Io {
    CircuitEnd end;

    private final ModelTcp.End socket;
    private final Deque<ModelTcp.Packet> unwritten = new ArrayDeque<>();
    private boolean writing;
    private ModelTcp.Packet frame;
    private boolean blocked;
    private Input delivery;
    private boolean readerDone;

    ModelCircuit(ModelTcp.End socket) {
        this.socket = socket;
    }

    @Override
    public void outputReady() {
        if (writing) {
            throw new AssertionError("a second writer was requested");
        }
        writing = true;
    }

    @Override
    public void inputReady() {
        blocked = false;
    }

    @Override
    public boolean pollArrival() {
        return socket.isTrickling();
    }

    @Override
    public void close() {
        socket.close();
    }

    /** Returns whether anything was written. */
    boolean write() {
        boolean progress = false;
        try {
            while (writing) {
                if (unwritten.isEmpty()) {
                    split(end.nextOutput());
                } else if (socket.write(unwritten.peek())) {
                    unwritten.remove();
                    progress = true;
                } else {
                    break;
                }
            }
        } catch (ModelTcp.Reset e) {
            writing = false;
            end.close();
        }
        return progress;
    }

    private void split(Output output) {
        writing = output != null;
        for (int done = 0; writing && (done == 0 || done < output.length()); done += FrameType.MAX_BODY) {
            int from = output.offset() + done;
            int length = Math.min(FrameType.MAX_BODY, output.length() - done);
            unwritten.add(new ModelTcp.Packet(output.type(), Arrays.copyOfRange(output.bytes(), from, from + length)));
        }
    }

    void read() {
        try {
            while (!readerDone && !blocked && deliver()) {
                frame = frame == null ? socket.read() : frame;
                if (frame == null) {
                    return;
                }
                if (frame.equals(ModelTcp.Packet.END)) { // the end of the TCP connection, not of a stream on it
                    throw new ModelTcp.Reset();
                }
                Input input = end.receive(frame.type(), frame.bytes(), frame.bytes().length);
                blocked = input.blocked();
                delivery = input.deliverTo() == null ? null : input;
                frame = blocked || delivery != null ? frame : null;
            }
        } catch (ModelTcp.Reset e) {
            readerDone = true;
            end.close();
        }
    }

    /** Delivers the pending frame to the application. Returns false if the application cannot accept it yet. */
    private boolean deliver() {
        if (delivery == null) {
            return true;
        }
        StreamEnd stream = delivery.deliverTo();
        byte[] bytes = Arrays.copyOfRange(frame.bytes(), delivery.skip(), frame.bytes().length);
        boolean written = true;
        try {
            if (!((ModelSocket) stream.application()).socket.write(new ModelTcp.Packet(frame.type(), bytes))) {
                return false;
            }
        } catch (ModelTcp.Reset e) {
            written = false;
        }
        delivery = null;
        frame = null;
        stream.delivered(written);
        return true;
    }

    boolean isDone() {
        return readerDone;
    }
}
