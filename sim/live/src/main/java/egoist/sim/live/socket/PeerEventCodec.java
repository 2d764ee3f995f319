package egoist.sim.live.socket;

import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.sim.live.socket.PeerEvent.CarryingLinks;
import egoist.sim.live.socket.PeerEvent.Delivered;
import egoist.sim.live.socket.PeerEvent.Detail;
import egoist.sim.live.socket.PeerEvent.Joined;
import egoist.sim.live.socket.PeerEvent.Left;
import egoist.sim.live.socket.PeerEvent.LinkChanged;
import egoist.sim.live.socket.PeerEvent.LinkJudged;
import egoist.sim.live.socket.PeerEvent.Missed;
import egoist.sim.live.socket.PeerEvent.OwnLinks;
import egoist.sim.live.socket.PeerEvent.PacketSent;
import egoist.sim.live.socket.PeerEvent.PieceReceived;
import egoist.sim.live.socket.PeerEvent.Published;
import egoist.sim.live.socket.PeerEvent.Recorded;
import egoist.sim.live.socket.PeerEvent.SourceDown;
import egoist.sim.live.socket.PeerEvent.Throttled;
import egoist.sim.messages.DeliveryLog;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Encodes and decodes the peers' events, which each machine of a distributed live simulation sends to the coordinating
 * machine. The bytes are never stored, and all machines run the same version, so the format may change freely.
 */
final class PeerEventCodec {
    private record Format<T extends Detail>(
            Class<T> type, BiConsumer<T, WireWriter> writer, Function<WireReader, T> reader) {
        void write(Detail detail, WireWriter out) {
            writer.accept(type.cast(detail), out);
        }
    }

    /** An event's tag is the index of its format. */
    private static final List<Format<?>> FORMATS = List.of(
            new Format<>(Joined.class, (none, out) -> {}, in -> new Joined()),
            new Format<>(
                    Left.class,
                    (left, out) -> out.number(left.cause().ordinal()),
                    in -> new Left(in.choice(OverlayEvent.Cause.values()))),
            new Format<>(
                    LinkChanged.class,
                    (link, out) -> out.number(link.kind().ordinal())
                            .number(link.farEnd())
                            .number(link.cause().ordinal()),
                    in -> new LinkChanged(
                            in.choice(OverlayEvent.Kind.values()), in.count(), in.choice(OverlayEvent.Cause.values()))),
            new Format<>(
                    LinkJudged.class,
                    (link, out) -> out.number(link.opener()).flag(link.rejected()),
                    in -> new LinkJudged(in.count(), in.flag())),
            new Format<>(OwnLinks.class, (own, out) -> writeLinks(own.links(), out), in -> new OwnLinks(readLinks(in))),
            new Format<>(
                    CarryingLinks.class,
                    (carrying, out) -> writeLinks(carrying.links(), out),
                    in -> new CarryingLinks(readLinks(in))),
            new Format<>(
                    Recorded.class,
                    (recorded, out) -> out.text(recorded.name()).number(Double.doubleToLongBits(recorded.value())),
                    in -> new Recorded(in.text(), Double.longBitsToDouble(in.number()))),
            new Format<>(
                    Published.class,
                    (message, out) -> out.number(message.incarnation()).number(message.number()),
                    in -> new Published(in.number(), in.number())),
            new Format<>(Throttled.class, (none, out) -> {}, in -> new Throttled()),
            new Format<>(
                    Delivered.class,
                    (message, out) -> out.number(message.source())
                            .number(message.incarnation())
                            .number(message.number()),
                    in -> new Delivered(in.count(), in.number(), in.number())),
            new Format<>(
                    Missed.class,
                    (gap, out) -> out.number(gap.source())
                            .number(gap.incarnation())
                            .number(gap.first())
                            .number(gap.end()),
                    in -> new Missed(in.count(), in.number(), in.number(), in.number())),
            new Format<>(
                    PacketSent.class,
                    (packet, out) -> out.number(packet.kind().ordinal()).number(packet.bytes()),
                    in -> new PacketSent(in.choice(DeliveryLog.Sent.values()), in.count())),
            new Format<>(
                    PieceReceived.class,
                    (piece, out) ->
                            out.number(piece.bytes()).flag(piece.fresh()).flag(piece.requested()),
                    in -> new PieceReceived(in.count(), in.flag(), in.flag())),
            new Format<>(SourceDown.class, (none, out) -> {}, in -> new SourceDown()));

    private PeerEventCodec() {}

    static void write(PeerEvent event, WireWriter out) {
        int tag = 0;
        while (!FORMATS.get(tag).type.isInstance(event.detail())) {
            tag++;
        }
        out.number(tag).number(event.micros()).number(event.peer());
        FORMATS.get(tag).write(event.detail(), out);
    }

    static PeerEvent read(WireReader in) {
        Format<?> format = FORMATS.get(in.integer(0, FORMATS.size() - 1));
        return new PeerEvent(in.micros(), in.count(), format.reader.apply(in));
    }

    private static void writeLinks(Wiring links, WireWriter out) {
        out.integers(farEnds(links, false)).integers(farEnds(links, true));
    }

    private static int[] farEnds(Wiring links, boolean donated) {
        return IntStream.range(0, links.size())
                .filter(i -> links.donated(i) == donated)
                .map(links::neighbour)
                .toArray();
    }

    private static Wiring readLinks(WireReader in) {
        return Wiring.of(in.integers(0, Integer.MAX_VALUE), in.integers(0, Integer.MAX_VALUE));
    }
}
