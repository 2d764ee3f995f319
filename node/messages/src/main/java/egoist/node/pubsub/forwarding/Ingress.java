package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.MessageLinks;
import egoist.node.wire.BatchHeader;
import egoist.node.wire.ChunkFrame;
import egoist.node.wire.MessageFrame;
import egoist.protocol.forwarding.dissemination.Packet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rate-limits and verifies the frames that arrive on one connection from a neighbour, and passes the decoded packets to
 * the protocol that forwards published messages. It runs on the connection's reader thread. Any wait, for example for a
 * rate limit, therefore slows only that neighbour, through TCP's flow control.
 *
 * <p>A small message takes a shortcut if the neighbour itself published it and the connection has carried no message in
 * the last 5 ms. Local subscribers get such a message before its signature is checked, because the connection already
 * authenticates the neighbour. This lowers the message's end-to-end latency by about a quarter.
 */
final class Ingress implements Channel.Receiver, FrameDecoder.Sources {
    private static final long RECORD_WAIT_MILLIS = 2000;
    private static final long POLL_MILLIS = 5;
    private static final long ASK_AGAIN_NANOS = 30_000_000_000L;
    private static final int MAX_ASKED = 256;

    /** The least that a frame counts for in the limit on all input, which thereby also bounds the number of frames. */
    private static final int MIN_FRAME_BYTES = 256;

    /** In a faster stream, decoding each batch twice would cost more than an early delivery saves. */
    private static final long QUIET_NANOS = 5_000_000;

    private final GlobalId neighbour;
    private final String neighbourText;
    private final Shared shared;
    private final MessageLinks links;
    /** When the neighbour was last asked for each unknown source's record. */
    private final Map<GlobalId, Long> asked = new HashMap<>();

    private final ChunksInFlight inFlight;

    private long chunkNanos;
    private long lastChunk;

    /**
     * What the connections share.
     *
     * @param bytes limits the input from all neighbours
     * @param checks limits the signature checks for all neighbours
     * @param core takes each valid packet with its sender
     * @param unknown takes each source whose input is dropped because it is not a member
     */
    record Shared(
            MessageLinks links,
            FrameDecoder decoder,
            TokenBucket bytes,
            TokenBucket checks,
            BiConsumer<GlobalId, Packet> core,
            Outcomes outcomes,
            Consumer<GlobalId> unknown) {}

    Ingress(GlobalId neighbour, ChunksInFlight inFlight, Shared shared) {
        this.inFlight = inFlight;
        this.neighbour = neighbour;
        this.neighbourText = neighbour.toString();
        this.shared = shared;
        this.links = shared.links;
    }

    @Override
    public void frame(byte[] bytes, int length) throws BadFrame, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(shared.bytes.takeNanos(Math.max(MIN_FRAME_BYTES, length)));
        Packet packet = shared.decoder.decode(bytes, length, this);
        if (packet != null) {
            shared.core.accept(neighbour, packet);
        }
        if (lastChunk != 0) { // set only now, so that no request both asks for the chunk and names it as read
            inFlight.lastRead = lastChunk;
            lastChunk = 0;
        }
    }

    @Override
    public void read(MessageFrame frame) {
        if (frame.hasRequest()) {
            inFlight.requested(frame.getRequest());
        } else if (frame.hasParcel() && links.mayConnect(neighbour)) {
            shared.outcomes.deliverDirect(neighbour, frame.getParcel());
        }
    }

    /**
     * The connection proves who sent a neighbour's own batch, so only its forwarding must wait for the signature's
     * check.
     */
    @Override
    public void preview(BatchHeader header, ChunkFrame frame) {
        lastChunk = ChunksInFlight.id(header.getIncarnation(), header.getFirst(), frame.getIndex());
        long before = chunkNanos;
        chunkNanos = links.clock().nanos();
        if (chunkNanos - before >= QUIET_NANOS
                && !frame.getRequested()
                && frame.getData().size() == header.getBytes()
                && header.getSource().equals(ByteString.copyFrom(neighbour.bytes()))
                && links.mayConnect(neighbour)
                && links.minAgeMillis(header.getClockMillis()) == 0) {
            shared.outcomes.deliverEarly(neighbour, header, frame.getData(), Math.max(0, frame.getAgeMicros()) / 1000);
        }
    }

    @Override
    public String neighbour() {
        return neighbourText;
    }

    @Override
    public byte @Nullable [] key(GlobalId source) throws InterruptedException {
        byte[] key = links.publicKey(source);
        if (key == null && mayAsk(source) && links.requestRecord(source, neighbour)) {
            // A new member's first message can overtake its record.
            for (long waited = 0; key == null && waited < RECORD_WAIT_MILLIS; waited += POLL_MILLIS) {
                Thread.sleep(POLL_MILLIS);
                key = links.publicKey(source);
            }
        }
        if (key == null) {
            shared.unknown.accept(source);
        }
        return key;
    }

    private boolean mayAsk(GlobalId source) {
        long now = links.clock().nanos();
        asked.values().removeIf(at -> now - at > ASK_AGAIN_NANOS);
        return asked.size() < MAX_ASKED && asked.putIfAbsent(source, now) == null;
    }

    @Override
    public int local(GlobalId source) {
        return links.local(source);
    }

    @Override
    public long minAgeMillis(long clockMillis) {
        return links.minAgeMillis(clockMillis);
    }

    @Override
    public void beforeCheck() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(shared.checks.takeNanos(1));
    }
}
