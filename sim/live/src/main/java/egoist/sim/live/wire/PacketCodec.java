package egoist.sim.live.wire;

import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.BatchTopics;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.Notice;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes and decodes the packets that spread published messages in a simulation over real sockets (mode {@code live}).
 * Payloads are filled with zeros up to the size that the scenario prescribes, so the traffic has its true volume. The
 * packets that maintain multicast trees are not supported. Trees require every peer to know all others, but this codec
 * serves only peers that know a sample of the overlay.
 */
final class PacketCodec {
    private enum Tag {
        PIECE,
        MARKER,
        OFFER,
        REQUEST,
        NOTICES
    }

    private final int peers;

    PacketCodec(int peers) {
        this.peers = peers;
    }

    static void write(Packet packet, WireWriter out) {
        if (packet instanceof Packet.Piece piece && piece.route().size() == 0) {
            write(piece.batch(), out.number(Tag.PIECE.ordinal()));
            out.number(piece.index()).number(piece.ageMicros()).flag(piece.requested());
            out.bytes(new byte[piece.batch().chunkBytes(piece.index())]);
        } else if (packet instanceof Packet.Marker marker) {
            write(marker.batch(), out.number(Tag.MARKER.ordinal()));
            out.number(marker.ageMicros()).number(marker.kind().ordinal());
        } else if (packet instanceof Packet.Offer offer) {
            out.number(Tag.OFFER.ordinal()).number(offer.source()).number(offer.incarnation());
            out.number(offer.first()).number(offer.end());
        } else if (packet instanceof Packet.Request request) {
            out.number(Tag.REQUEST.ordinal()).number(request.source()).number(request.incarnation());
            out.number(request.first()).number(request.end()).number(request.maxAgeMicros());
            out.numbers(request.have()).number(request.interest().patterns().size());
            request.interest().patterns().forEach(out::number);
            out.number(request.search()).flag(request.flooded());
        } else if (packet instanceof Packet.Notices list) {
            out.number(Tag.NOTICES.ordinal()).number(list.session()).number(list.after());
            out.number(list.upTo()).number(list.ackSession()).number(list.ack());
            out.flag(list.mesh()).number(list.notices().size());
            for (Notice notice : list.notices()) {
                out.number(notice.source()).number(notice.incarnation()).number(notice.start());
                out.number(notice.next()).numbers(notice.held()).number(notice.skipped());
            }
        } else {
            throw new IllegalStateException("a peer with a partial view has sent " + packet);
        }
    }

    private static void write(Batch batch, WireWriter out) {
        out.number(batch.source()).number(batch.incarnation()).number(batch.first());
        out.number(batch.count()).number(batch.bytes());
        out.number(batch.publishedMicros()).number(batch.previousMicros());
        BatchTopics topics = batch.topics();
        out.integers(topics.classes()).integers(topics.earlier()).numbers(topics.distances());
    }

    /** The packets' constructors check the ranges of their numbers. */
    Packet read(WireReader in) {
        return switch (in.choice(Tag.values())) {
            case PIECE -> readPiece(in);
            case MARKER -> new Packet.Marker(readBatch(in), in.number(), in.choice(Packet.Marker.Kind.values()));
            case OFFER -> new Packet.Offer(source(in), in.number(), in.number(), in.number());
            case REQUEST ->
                new Packet.Request(
                        source(in),
                        in.number(),
                        in.number(),
                        in.number(),
                        in.number(),
                        in.numbers(),
                        new Interest(Arrays.stream(in.numbers()).boxed().toList()),
                        in.number(),
                        in.flag());
            case NOTICES ->
                new Packet.Notices(
                        in.number(), in.number(), in.number(), in.number(), in.number(), in.flag(), readNotices(in));
        };
    }

    private int source(WireReader in) {
        return in.integer(0, peers - 1);
    }

    private Packet readPiece(WireReader in) {
        Packet.Piece piece = new Packet.Piece(readBatch(in), in.count(), in.number(), in.flag(), null);
        WireReader.require(in.bytes().length == piece.batch().chunkBytes(piece.index()), "content");
        return piece;
    }

    private Batch readBatch(WireReader in) {
        return new Batch(
                source(in),
                in.number(),
                in.number(),
                in.count(),
                in.count(),
                in.number(),
                in.number(),
                new BatchTopics(classes(in), classes(in), in.numbers()),
                null);
    }

    private static int[] classes(WireReader in) {
        return in.integers(Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private List<Notice> readNotices(WireReader in) {
        List<Notice> notices = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            notices.add(new Notice(source(in), in.number(), in.number(), in.number(), in.numbers(), in.number()));
        }
        return notices;
    }
}
