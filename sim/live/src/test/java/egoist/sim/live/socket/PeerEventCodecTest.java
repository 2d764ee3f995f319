package egoist.sim.live.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.sim.messages.DeliveryLog;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PeerEventCodecTest {
    @Test
    void everyKindOfEventIsReadAsItWasWritten() {
        List<PeerEvent.Detail> details = List.of(
                new PeerEvent.Joined(),
                new PeerEvent.Left(OverlayEvent.Cause.CRASH),
                new PeerEvent.LinkChanged(OverlayEvent.Kind.values()[2], 9, OverlayEvent.Cause.DEPARTURE),
                new PeerEvent.LinkJudged(3, true),
                new PeerEvent.OwnLinks(Wiring.of(new int[] {2, 8}, new int[] {0, 5})),
                new PeerEvent.CarryingLinks(Wiring.of(4, 6)),
                new PeerEvent.Recorded("estimate", -0.1),
                new PeerEvent.Published(2, 1L << 40),
                new PeerEvent.Throttled(),
                new PeerEvent.SourceDown(),
                new PeerEvent.Delivered(1, 2, 3),
                new PeerEvent.Missed(1, 2, 3, 4),
                new PeerEvent.PacketSent(DeliveryLog.Sent.NOTICES, 70),
                new PeerEvent.PieceReceived(900, true, false));
        assertEquals(
                Set.of(PeerEvent.Detail.class.getPermittedSubclasses()),
                details.stream().map(Object::getClass).collect(Collectors.toSet()));
        for (PeerEvent.Detail detail : details) {
            PeerEvent event = new PeerEvent(123_456, 7, detail);
            WireWriter out = new WireWriter();
            PeerEventCodec.write(event, out);
            WireReader in = new WireReader(out.toArray());
            assertEquals(event, in.whole(PeerEventCodec.read(in)));
        }
    }
}
