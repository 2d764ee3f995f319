package egoist.sim.live.wire;

import egoist.protocol.Bootstrap;
import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.protocol.parameter.RefusalException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Consumer;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and authenticates the UDP datagrams between the peers of a live simulation, which runs in real time on real
 * sockets. It also verifies received datagrams. On the wire, a datagram consists of the simulation's id (4 bytes), the
 * datagram's length (2 bytes), the fields of {@link Datagram}, and a MAC over all of these. Not thread-safe.
 */
public final class DatagramSeal {
    private static final int MIN_BYTES = Integer.BYTES + Short.BYTES + RunKey.CODE_BYTES;

    private final Mac mac;
    private final int simulation;
    private final int peers;

    /** Creates a seal with a key that only this simulation uses. */
    public DatagramSeal(RunKey key, int peers) {
        this.mac = key.newMac();
        this.simulation = ByteBuffer.wrap(mac.doFinal()).getInt();
        this.peers = peers;
    }

    /**
     * Returns the bytes to send.
     *
     * @throws IllegalArgumentException if they are too many
     */
    public byte[] seal(Datagram datagram) {
        WireWriter out = new WireWriter().fixed(simulation, Integer.BYTES).fixed(0, Short.BYTES);
        out.number(datagram.from()).number(datagram.to()).number(datagram.sentMicros());
        out.number(datagram.holdMicros()).number(datagram.uptimeMicros());
        byte[] content = out.bytes(datagram.body()).toArray();
        int length = content.length + RunKey.CODE_BYTES;
        if (length > Datagram.MAX_BYTES) {
            throw new RefusalException("a message of " + length + " bytes exceeds the " + Datagram.MAX_BYTES
                    + " of a datagram; use fewer landmarks or links");
        }
        ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).putShort(Integer.BYTES, (short) length);
        return ByteBuffer.allocate(length)
                .put(content)
                .put(mac.doFinal(content), 0, RunKey.CODE_BYTES)
                .array();
    }

    /** Returns the content of an authentic datagram for a peer. Otherwise reports the reason, and returns null. */
    public @Nullable Datagram open(byte[] bytes, int receiver, Consumer<Rejection> rejected) {
        int end = bytes.length - RunKey.CODE_BYTES;
        WireReader in = new WireReader(bytes, end);
        if (bytes.length < MIN_BYTES) {
            rejected.accept(Rejection.TRUNCATED);
        } else if ((int) in.fixed(Integer.BYTES) != simulation) {
            rejected.accept(Rejection.FOREIGN);
        } else if (in.fixed(Short.BYTES) > bytes.length) {
            rejected.accept(Rejection.TRUNCATED);
        } else if (!isAuthentic(bytes, end)) {
            rejected.accept(Rejection.FORGED);
        } else {
            return read(in, receiver, rejected);
        }
        return null;
    }

    private boolean isAuthentic(byte[] bytes, int end) {
        mac.update(bytes, 0, end);
        return MessageDigest.isEqual(
                Arrays.copyOf(mac.doFinal(), RunKey.CODE_BYTES), Arrays.copyOfRange(bytes, end, bytes.length));
    }

    private @Nullable Datagram read(WireReader in, int receiver, Consumer<Rejection> rejected) {
        try {
            int from = in.integer(Bootstrap.ID, peers - 1);
            if (in.number() == receiver) {
                return in.whole(new Datagram(from, receiver, in.micros(), in.micros(), in.micros(), in.bytes()));
            }
            rejected.accept(Rejection.FOREIGN);
        } catch (IllegalArgumentException e) {
            rejected.accept(Rejection.MALFORMED);
        }
        return null;
    }
}
