package egoist.node.transport.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.NodeSettings;
import egoist.node.runtime.PeerInput;
import egoist.node.runtime.WallClock;
import egoist.node.transport.TestClock;
import egoist.node.transport.frame.FakeLinks;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.OutboundTest;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.StreamPing;
import egoist.node.wire.StreamPong;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pings over a connection, on a virtual clock and without sockets. */
class PingerTest implements PeerInput {
    private static final long ROUND_TRIP_MICROS = 40_000;
    private static final KnownNode OTHER = OutboundTest.node(1);

    private long nanos;
    private final WallClock clock = TestClock.of(() -> 0, 0, () -> nanos);
    private final Directory directory = new Directory(OutboundTest.node(0), 16);
    private final FakeLinks links = new FakeLinks();
    private boolean absent;
    private final Outbound outbound = new Outbound(directory, links, clock, (frame, reason) -> {});
    private final NodeSettings settings = NodeSettings.of("test", null, null, null, null);
    private final LinkContext context =
            new LinkContext(settings, directory, null, null, null, null, null, null, null, null, null, null, clock, 0);
    private final Pinger pinger = new Pinger(context, null, outbound, this, local -> absent, 3_000_000, 8);
    private final int other = directory.local(OTHER.id());
    private final List<Long> measuredMicros = new ArrayList<>();

    @Override
    public void pong(int from, long roundTripMicros, int loadThousandths, boolean anew) {
        measuredMicros.add(roundTripMicros);
    }

    @Override
    public void message(int from, Message message) {}

    @Override
    public void neighbourLost(int local) {}

    /** Answers the pings on a connection one by one, each after a round trip, including those sent meanwhile. */
    private void answerAll(FakeLinks.Link link) throws InvalidProtocolBufferException {
        for (int i = 0; i < link.frames().size(); i++) {
            ByteBuffer body = ByteBuffer.wrap(link.frames().get(i).frame()).position(Frames.HEADER);
            StreamPing ping = LinkEnvelope.parseFrom(body).getStreamPing();
            nanos += 1000 * ROUND_TRIP_MICROS;
            pinger.ponged(
                    other, StreamPong.newBuilder().setNonce(ping.getNonce()).build());
        }
    }

    @Test
    void theWaitForAConnectionIsNoPartOfTheRoundTrip() throws Exception {
        directory.accept(OTHER);
        pinger.pingOnConnection(other, new Ping(0));
        nanos += 2_000_000_000L;
        FakeLinks.Link link = links.connect(other, OTHER);
        outbound.learned(other);
        answerAll(link);
        assertEquals(List.of(ROUND_TRIP_MICROS), measuredMicros);
    }

    @Test
    void aPingDialsNoAbsentMember() {
        directory.accept(OTHER);
        absent = true;
        pinger.pingOnConnection(other, new Ping(0));
        assertEquals(0, links.dials.size());
    }

    @Test
    void aPingOnAnOpenConnectionIsSentOnce() throws Exception {
        FakeLinks.Link link = links.connect(other, OTHER);
        pinger.pingOnConnection(other, new Ping(0));
        answerAll(link);
        assertEquals(List.of("stream_ping"), link.sent());
        assertEquals(List.of(ROUND_TRIP_MICROS), measuredMicros);
    }
}
