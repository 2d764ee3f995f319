package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.pubsub.message.Bodies;
import egoist.node.pubsub.message.Body;
import egoist.node.wire.MessageFrame;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.Packet;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A source that signs any batch. It also serves a decoder as a node that knows only this source, by the local id 1. */
final class Author implements FrameDecoder.Sources {
    static final int LOCAL = 1;

    final Identity identity;
    private final String overlay;
    long incarnation = 7;
    long clockMillis = System.currentTimeMillis();
    long minAgeMillis;
    int checks;

    Author(String overlay) {
        this(identity(overlay), overlay);
    }

    Author(Identity identity, String overlay) {
        this.identity = identity;
        this.overlay = overlay;
    }

    private static Identity identity(String overlay) {
        try {
            return Identity.selfSigned("author", overlay);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the frames of a batch with one message, whose number on its topic is {@code first + 1}. */
    List<MessageFrame> frames(long first, String topic, ByteString payload) {
        return frames(first, Signer.cut(Bodies.of(List.of(new Body.Entry(topic, first + 1, payload)))));
    }

    List<MessageFrame> frames(long first, Signer.Cut cut) {
        long micros = 1000 * clockMillis;
        Batch header = new Batch(LOCAL, incarnation, first, cut.count(), cut.bytes(), micros, micros, null);
        Batch batch = header.withSeal(new Signer(identity, overlay).sign(header, cut, clockMillis));
        return IntStream.range(0, batch.chunks())
                .mapToObj(index -> encode(
                        new Packet.Piece(batch, index, 0, false, cut.chunks().get(index))))
                .toList();
    }

    MessageFrame encode(Packet packet) {
        return new FrameEncoder(local -> identity.id()).encode(packet);
    }

    @Override
    public String neighbour() {
        return "partner";
    }

    @Override
    public byte @Nullable [] key(GlobalId source) {
        return source.equals(identity.id()) ? identity.publicKey() : null;
    }

    @Override
    public int local(GlobalId source) {
        return LOCAL;
    }

    @Override
    public long minAgeMillis(long signedMillis) {
        return minAgeMillis;
    }

    @Override
    public void beforeCheck() {
        checks++;
    }
}
