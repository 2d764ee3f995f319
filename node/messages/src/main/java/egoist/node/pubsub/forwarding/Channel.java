package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import egoist.node.transport.MessageLinks;
import egoist.node.wire.MessageFrame;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One TLS connection over which this node exchanges published messages with a neighbouring node. It has a reader thread
 * and a writer thread.
 *
 * <p>Each end replies to incoming data within a second, with an empty frame if it has nothing else to send. A sender
 * that gets no reply therefore knows that the path is broken, long before TCP would give up. An idle connection needs
 * no keep-alives.
 */
final class Channel {
    private static final int LENGTH_BYTES = 2;
    private static final int SMALL_BUFFER = 1024;
    private static final int WRITE_BUFFER = 16 << 10;
    /** A longer frame fills a packet on most lines. */
    private static final int PACKET_BYTES = 1500;

    private static final long ACKNOWLEDGE_NANOS = 1_000_000_000L;

    private final MessageLinks.Secured socket;
    private final Lane lane;
    private final Lanes.Context context;
    private final ChannelTiming timing;
    private final long openedNanos;
    private final AtomicInteger longestRead = new AtomicInteger(-1);
    private volatile boolean open = true;
    private volatile boolean owesAnswer;
    private volatile long wroteNanos;
    private volatile boolean awaitsAnswer;
    private volatile long askedNanos;
    private volatile long usedNanos;
    private volatile boolean wroteLarge;
    private volatile long firstLargeNanos;

    /** Handles the frames of one connection, on its reader thread. */
    interface Receiver {
        void frame(byte[] bytes, int length) throws BadFrame, InterruptedException;
    }

    Channel(MessageLinks.Secured socket, Lane lane, Lanes.Context context) {
        this.socket = socket;
        this.lane = lane;
        this.context = context;
        this.timing = new ChannelTiming(context.uplink(), lane::wake);
        this.openedNanos = context.nanos();
        this.wroteNanos = openedNanos;
        this.usedNanos = openedNanos;
    }

    /** Reads until the connection ends. */
    void read(Receiver receiver) {
        try {
            DataInputStream in = new DataInputStream(socket.tls().getInputStream());
            byte[] buffer = new byte[SMALL_BUFFER];
            while (open) {
                int length = in.readUnsignedShort();
                buffer = length > buffer.length ? new byte[length] : buffer;
                in.readFully(buffer, 0, length);
                awaitsAnswer = false;
                longestRead.accumulateAndGet(length, Math::max);
                lane.bytesIn.add(LENGTH_BYTES + length);
                context.counters().bytesIn.add(LENGTH_BYTES + length);
                if (length > 0) {
                    handle(buffer, length, receiver);
                }
            }
        } catch (BadFrame e) {
            context.counters().dropped(e.reason());
            context.links().penalise(lane.neighbour, e.reason(), String.valueOf(e.getMessage()), e.points());
        } catch (IOException e) {
            // Either end has closed the connection. The core repairs what was lost with it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    private void handle(byte[] frame, int length, Receiver receiver) throws BadFrame, InterruptedException {
        timing.read(frame, length);
        if (!ChannelTiming.isReport(frame)) {
            usedNanos = context.nanos();
            if (!owesAnswer) {
                owesAnswer = true;
                lane.wake();
            }
        }
        receiver.frame(frame, length);
    }

    /**
     * Writes the lane's frames until the connection ends.
     *
     * @param room runs when the lane can take chunks again
     */
    void write(Runnable room) {
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(socket.tls().getOutputStream(), WRITE_BUFFER);
            for (List<MessageFrame> frames = lane.take(this); open; frames = lane.take(this)) {
                wroteNanos = context.nanos();
                owesAnswer = false;
                if (!frames.isEmpty()) {
                    usedNanos = wroteNanos;
                    askedNanos = awaitsAnswer ? askedNanos : wroteNanos;
                    awaitsAnswer = true;
                }
                for (MessageFrame frame : frames.isEmpty() ? List.of(MessageFrame.getDefaultInstance()) : frames) {
                    write(frame, out);
                    if (frame.hasParcel()) {
                        out.flush(); // ends the TLS record, of which the neighbour can read nothing until it has all
                    }
                }
                for (MessageFrame frame : timing.takeFrames()) {
                    write(frame, out);
                }
                out.flush();
                socket.hop().flushOutput();
                if (lane.regainedRoom()) {
                    room.run();
                }
            }
        } catch (IOException e) {
            // As in read.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    private void write(MessageFrame frame, CodedOutputStream out) throws IOException {
        ByteString prefix = timing.prefix(frame);
        int length = prefix.size() + frame.getSerializedSize();
        if (length > PACKET_BYTES && !wroteLarge) {
            firstLargeNanos = context.nanos();
            wroteLarge = true;
        }
        out.writeRawByte(length >>> Byte.SIZE);
        out.writeRawByte(length);
        out.writeRawBytes(prefix);
        frame.writeTo(out);
        lane.bytesOut.add(LENGTH_BYTES + length);
        context.counters().bytesOut.add(LENGTH_BYTES + length);
        if (frame.hasChunk()) {
            context.counters().chunksOut.increment();
        } else if (frame.hasRequest()) {
            context.counters().requestsOut.increment();
        }
    }

    /** Returns how long the writer may wait for frames before it must send an empty one or a probe. */
    long nanosToAcknowledgement(long now) {
        if (timing.isProbeDue()) {
            return 0;
        }
        return owesAnswer ? wroteNanos + ACKNOWLEDGE_NANOS - now : Long.MAX_VALUE;
    }

    /** Returns for how long the neighbour has not answered what this end wrote. */
    long unansweredNanos() {
        return awaitsAnswer ? context.nanos() - askedNanos : 0;
    }

    /**
     * Returns whether the input since the last call shows that large packets pass. A small frame shows it only if the
     * connection has outlived its first large write by the given time.
     */
    boolean takeProgress(long provenNanos) {
        int longest = longestRead.getAndSet(-1);
        return longest > PACKET_BYTES
                || (longest >= 0 && wroteLarge && context.nanos() - firstLargeNanos > provenNanos);
    }

    long idleNanos() {
        return context.nanos() - usedNanos;
    }

    long openedNanos() {
        return openedNanos;
    }

    long ageNanos() {
        return context.nanos() - openedNanos;
    }

    Lane lane() {
        return lane;
    }

    boolean isOpen() {
        return open;
    }

    void close() {
        open = false;
        socket.hop().close();
        timing.close();
        lane.remove(this);
    }
}
