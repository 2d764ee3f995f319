package egoist.node.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import java.util.IdentityHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total memory that the MQTT server's connections use for large packets. A connection reserves a packet's
 * size before it reads or writes the packet, and waits if too little memory is free. The server has one instance for
 * incoming packets and one for outgoing packets. This class is thread-safe.
 */
final class PacketMemory {
    private final Semaphore free;

    @GuardedBy("this")
    private final IdentityHashMap<ByteString, Reservation> byPayload = new IdentityHashMap<>();

    /** Bytes that are free again when all their holders have released them. */
    static final class Reservation {
        private final int bytes;
        private int holders = 1;
        private @Nullable ByteString payload;

        private Reservation(int bytes) {
            this.bytes = bytes;
        }
    }

    PacketMemory(int bytes) {
        this.free = new Semaphore(bytes, true);
    }

    Reservation reserve(int bytes) throws InterruptedException {
        free.acquire(bytes);
        return new Reservation(bytes);
    }

    /**
     * Exchanges a reservation for the one that all writers of a payload hold, so that many stalled clients count as
     * one.
     */
    synchronized Reservation share(Reservation own, ByteString payload) {
        Reservation earlier = byPayload.putIfAbsent(payload, own);
        if (earlier == null) {
            own.payload = payload;
            return own;
        }
        release(own);
        earlier.holders++;
        return earlier;
    }

    synchronized void release(Reservation reservation) {
        if (--reservation.holders == 0) {
            byPayload.remove(reservation.payload);
            free.release(reservation.bytes);
        }
    }

    boolean isAwaited() {
        return free.hasQueuedThreads();
    }
}
