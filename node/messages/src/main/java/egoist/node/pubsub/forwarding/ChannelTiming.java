package egoist.node.pubsub.forwarding;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.wire.MessageFrame;
import egoist.node.wire.TimingFrame;
import egoist.protocol.forwarding.dissemination.UplinkFlow;
import egoist.protocol.forwarding.dissemination.UplinkMeter;
import java.util.ArrayList;
import java.util.List;

/**
 * Exchanges timing information on one connection, from which the nodes at both ends estimate the rates of their
 * uplinks. The sender flags some frames, and the receiver reports when it read each flagged frame. On request, this
 * class also supplies a frame of padding that probes the uplink. Thread-safe.
 */
final class ChannelTiming {
    private static final ByteString MARK =
            MessageFrame.newBuilder().setMarked(true).build().toByteString();
    private static final MessageFrame PROBE = MessageFrame.newBuilder()
            .setTiming(TimingFrame.newBuilder().setPadding(ByteString.copyFrom(new byte[UplinkMeter.PROBE_BYTES])))
            .build();
    private static final byte TIMING_TAG = PROBE.toByteString().byteAt(0);

    private final Uplink uplink;
    private final UplinkFlow flow;
    private volatile boolean probeDue;

    @GuardedBy("this")
    private final TimingFrame.Builder report = TimingFrame.newBuilder();

    /**
     * Starts to time a connection.
     *
     * @param wake wakes the connection's writer
     */
    ChannelTiming(Uplink uplink, Runnable wake) {
        this.uplink = uplink;
        this.flow = uplink.open(() -> {
            probeDue = true;
            wake.run();
        });
    }

    /** Returns whether a frame, which is not empty, is a report. A report needs no answer. */
    static boolean isReport(byte[] frame) {
        return frame[0] == TIMING_TAG;
    }

    /** Handles a frame that has just been read. */
    void read(byte[] frame, int length) throws BadFrame {
        boolean marked = length > MARK.size() && frame[0] == MARK.byteAt(0);
        if (marked) {
            noteMark();
        }
        if (frame[marked ? MARK.size() : 0] != TIMING_TAG) {
            uplink.carried(length);
            return;
        }
        try {
            uplink.report(
                    flow, MessageFrame.parser().parseFrom(frame, 0, length).getTiming());
        } catch (InvalidProtocolBufferException e) {
            throw BadFrame.malformed("a frame that cannot be decoded");
        }
    }

    private synchronized void noteMark() throws BadFrame {
        if (report.getReadMicrosCount() == UplinkFlow.MAX_MARKS) {
            throw BadFrame.malformed("too many marked frames");
        }
        report.addReadMicros(uplink.micros());
    }

    boolean isProbeDue() {
        return probeDue;
    }

    /** Returns the report and the probe that are due, if any. */
    synchronized List<MessageFrame> takeFrames() {
        List<MessageFrame> frames = new ArrayList<>();
        if (report.getReadMicrosCount() > 0) {
            frames.add(MessageFrame.newBuilder()
                    .setTiming(report.setClockMicros(uplink.micros()))
                    .build());
            report.clear();
        }
        if (probeDue) {
            probeDue = false;
            frames.add(PROBE);
        }
        return frames;
    }

    /** Records a frame that is about to be written, and returns the bytes that go before its encoding. */
    ByteString prefix(MessageFrame frame) {
        int size = frame.getSerializedSize();
        if (size == 0 || frame.getTiming().getReadMicrosCount() > 0) {
            return ByteString.EMPTY;
        }
        if (!frame.hasTiming()) {
            uplink.carried(size);
        }
        return uplink.write(flow, size) ? MARK : ByteString.EMPTY;
    }

    void close() {
        uplink.close(flow);
    }
}
