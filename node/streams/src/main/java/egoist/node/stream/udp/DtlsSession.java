package egoist.node.stream.udp;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the UDP datagrams between two nodes, with the keys of one completed DTLS handshake. Each DTLS
 * record holds one message, and replayed records are rejected. The class is not thread-safe.
 */
final class DtlsSession {
    static final long RENEW_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long RENEW_RECORDS = 1 << 24;

    private static final int HEADER = 13;
    /** The bytes that AES-GCM adds to a message: the explicit nonce and the tag. */
    private static final int CIPHER_BYTES = 8 + 16;
    /** The start of every record that is accepted: application data, DTLS 1.2, epoch 1. */
    private static final long RECORD_START = 0x17_FEFD_0001L;

    private static final int RECORD_START_SHIFT = 24;
    private static final int SEQUENCE_OFFSET = 3;
    private static final long SEQUENCE_MASK = (1L << 48) - 1;

    private final int number;
    private final SSLEngine engine;
    private final long createdNanos;
    private final ReplayWindow window = new ReplayWindow();
    private long records;
    private boolean confirmed;

    DtlsSession(int number, SSLEngine engine, long createdNanos) {
        this.number = number;
        this.engine = engine;
        this.createdNanos = createdNanos;
    }

    int number() {
        return number;
    }

    /** Returns whether a record has arrived, which shows that the other end has completed the handshake too. */
    boolean isConfirmed() {
        return confirmed;
    }

    boolean needsRenewal(long now) {
        return now - createdNanos >= RENEW_NANOS || records >= RENEW_RECORDS;
    }

    /** Returns whether the keys must no longer be used, because their renewal is long overdue. */
    boolean isExpired(long now) {
        return now - createdNanos >= 2 * RENEW_NANOS || records >= 2 * RENEW_RECORDS;
    }

    /** Appends a message to {@code out} as one record, and returns whether that succeeded. */
    boolean encrypt(ByteBuffer message, ByteBuffer out) {
        records++;
        try {
            return engine.wrap(message, out).getStatus() == SSLEngineResult.Status.OK && !message.hasRemaining();
        } catch (SSLException e) {
            return false;
        }
    }

    /**
     * Decrypts a record into {@code message}, and overwrites the record. The engine is given only single records of
     * application data, so that a forged alert or handshake record cannot change its state.
     *
     * @return the reason why the record is rejected, or null if it is accepted
     */
    @Nullable
    String decrypt(ByteBuffer record, ByteBuffer message) {
        int start = record.position();
        int length = record.remaining() - HEADER;
        if (length <= CIPHER_BYTES
                || record.getLong(start) >>> RECORD_START_SHIFT != RECORD_START
                || record.getShort(start + HEADER - Short.BYTES) != length) {
            return "flow-malformed";
        }
        long sequence = record.getLong(start + SEQUENCE_OFFSET) & SEQUENCE_MASK;
        if (!window.isNew(sequence)) {
            return "flow-replayed";
        }
        try {
            if (engine.unwrap(record, message).bytesProduced() == 0) {
                return "flow-forged";
            }
        } catch (SSLException e) {
            return "flow-forged";
        }
        window.add(sequence);
        records++;
        confirmed = true;
        return null;
    }
}
