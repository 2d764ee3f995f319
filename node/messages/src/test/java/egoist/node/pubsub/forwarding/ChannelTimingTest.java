package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.wire.ChunkFrame;
import egoist.node.wire.MessageFrame;
import egoist.node.wire.OfferFrame;
import egoist.node.wire.TimingFrame;
import egoist.protocol.forwarding.dissemination.UplinkFlow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChannelTimingTest {
    private static final MessageFrame OFFER =
            MessageFrame.newBuilder().setOffer(OfferFrame.getDefaultInstance()).build();
    private static final MessageFrame CHUNK = MessageFrame.newBuilder()
            .setChunk(ChunkFrame.newBuilder().setData(ByteString.copyFrom(new byte[16_384])))
            .build();

    private long nanos = -5_000_000_000L;
    private long setBytesPerSecond;
    private final Uplink uplink = new Uplink(() -> setBytesPerSecond, () -> nanos);
    private final List<ChannelTiming> senders = ends(uplink);
    private final List<ChannelTiming> receivers = ends(new Uplink(() -> 0, () -> nanos));

    private static List<ChannelTiming> ends(Uplink of) {
        return Stream.generate(() -> new ChannelTiming(of, () -> {})).limit(3).toList();
    }

    private static byte[] encode(ChannelTiming end, MessageFrame frame) {
        return end.prefix(frame).concat(frame.toByteString()).toByteArray();
    }

    /** Writes a frame on all connections at once, carries the copies at 2 Mbit/s, and returns the reports. */
    private void send(MessageFrame frame) throws Exception {
        List<byte[]> written = new ArrayList<>();
        senders.forEach(sender -> written.add(encode(sender, frame)));
        for (int i = 0; i < written.size(); i++) {
            byte[] bytes = written.get(i);
            assertEquals(
                    frame,
                    MessageFrame.parseFrom(bytes).toBuilder().clearMarked().build());
            assertFalse(ChannelTiming.isReport(bytes));
            nanos += 4000L * bytes.length;
            receivers.get(i).read(bytes, bytes.length);
        }
        for (int i = written.size() - 1; i >= 0; i--) {
            for (MessageFrame report : receivers.get(i).takeFrames()) {
                byte[] bytes = encode(receivers.get(i), report);
                assertTrue(ChannelTiming.isReport(bytes));
                senders.get(i).read(bytes, bytes.length);
            }
        }
        nanos += 1_000_000_000;
        uplink.update();
    }

    @Test
    void theRateIsLearntFromChunks() throws Exception {
        send(OFFER);
        send(CHUNK);
        assertEquals(0, uplink.bitsPerSecond());
        send(CHUNK);
        assertEquals(2, uplink.bitsPerSecond() / 1e6, 0.1);
    }

    @Test
    void aNodeThatOnlyReceivesChunksLearnsFromProbes() throws Exception {
        send(OFFER);
        for (int probe = 0; probe < 2; probe++) {
            assertFalse(senders.get(0).isProbeDue());
            for (int chunk = 0; chunk < 31; chunk++) {
                senders.get(0).read(CHUNK.toByteArray(), CHUNK.getSerializedSize());
            }
            uplink.update();
            send(senders.get(0).takeFrames().get(0));
        }
        assertEquals(2, uplink.bitsPerSecond() / 1e6, 0.1);
    }

    @Test
    void aSetRateIsNotMeasured() {
        setBytesPerSecond = 1_000_000;
        assertEquals(ByteString.EMPTY, senders.get(0).prefix(CHUNK));
        assertEquals(8_000_000, uplink.bitsPerSecond());
    }

    @Test
    void unaskedReportsBrokenOnesAndEndlessMarksAreBadFrames() throws BadFrame {
        ChannelTiming end = receivers.get(0);
        byte[] report = MessageFrame.newBuilder()
                .setTiming(TimingFrame.newBuilder().addReadMicros(1).setClockMicros(2))
                .build()
                .toByteArray();
        assertThrows(BadFrame.class, () -> end.read(report, report.length));
        assertThrows(BadFrame.class, () -> end.read(report, 1));
        byte[] marked = encode(senders.get(0), OFFER);
        for (int i = 0; i < UplinkFlow.MAX_MARKS; i++) {
            end.read(marked, marked.length);
        }
        assertThrows(BadFrame.class, () -> end.read(marked, marked.length));
    }
}
