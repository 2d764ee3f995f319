package egoist.node.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import egoist.node.mqtt.Rejection.Reason;
import egoist.node.pubsub.store.NotStored;
import egoist.node.topic.Topics;
import egoist.node.transport.socket.ReadAhead;
import egoist.node.transport.socket.Sockets;
import io.netty.handler.codec.mqtt.MqttMessageType;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes whole MQTT packets on one client's TCP socket, within the server's limits on packet size and memory.
 * It records when bytes were last read and written, so that the server can detect a stalled client.
 *
 * <p>Only one thread may read, and only one thread at a time may write. Any thread may check the progress or close the
 * socket.
 */
final class ClientSocket {
    /** The maximum size of a CONNECT, and of any packet that needs no share of the server's memory. */
    static final int SMALL_BYTES = 16 << 10;

    static final int MAX_PUBLISH_BYTES = Topics.MAX_MESSAGE_BYTES + SMALL_BYTES;

    static final int MAX_LENGTH_BITS = 28;

    private static final int MAX_CONTROL_BYTES = 256 << 10;

    /** Limits one system call, because the JDK keeps a native buffer of that size for each thread. */
    private static final int READ_BYTES = 32 << 10;

    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(3);

    final Direction input;
    final Direction output;
    private final Socket socket;
    private final LongSupplier nanoClock;
    private final ReadAhead in;
    private final OutputStream out;
    private byte[] unsent = {};
    private int unsentBytes;
    private volatile @Nullable SessionStore store;
    private final Consumer<Rejection> onNotStored;
    private volatile boolean insidePacket;
    private volatile boolean waitsForClient;

    /** The progress of one direction, and its share of the server's memory. */
    final class Direction {
        private final PacketMemory memory;
        private volatile PacketMemory.@Nullable Reservation reserved;
        private volatile long movedNanos = nanoClock.getAsLong();

        @GuardedBy("this")
        private @Nullable Thread waitsForNode;

        @GuardedBy("this")
        private boolean cancelled;

        private Direction(PacketMemory memory) {
            this.memory = memory;
        }

        /** Replaces the reservation, and waits if the memory is taken. */
        void reserve(int bytes) throws InterruptedException, Rejection {
            release();
            if (bytes > SMALL_BYTES) {
                var unused = awaitNode(() -> reserved = memory.reserve(bytes));
            }
        }

        /** Declares the payload that the reservation, if there is one, is for. */
        void share(ByteString payload) {
            if (reserved != null) {
                reserved = memory.share(reserved, payload);
            }
        }

        void release() {
            if (reserved != null) {
                memory.release(reserved);
                reserved = null;
            }
        }

        /**
         * Runs an action whose delay is not the client's silence. Only such actions are ever interrupted, because
         * interrupting a virtual thread elsewhere would close the socket before the last reply.
         */
        <T> T awaitNode(Wait<T> action) throws InterruptedException, Rejection {
            synchronized (this) {
                if (cancelled) {
                    throw new InterruptedException();
                }
                waitsForNode = Thread.currentThread();
            }
            try {
                return action.run();
            } finally {
                synchronized (this) {
                    moved();
                    waitsForNode = null;
                    Thread.interrupted();
                }
            }
        }

        private synchronized void cancel() {
            cancelled = true;
            if (waitsForNode != null) {
                waitsForNode.interrupt();
            }
        }

        void moved() {
            movedNanos = nanoClock.getAsLong();
        }

        synchronized long silentNanos() {
            return waitsForNode != null ? 0 : nanoClock.getAsLong() - movedNanos;
        }

        /** Returns whether the client has stalled in a large packet whose memory others are waiting for. */
        boolean blocksOthers() {
            return reserved != null && memory.isAwaited() && silentNanos() > STALLED_NANOS;
        }
    }

    interface Wait<T> {
        T run() throws InterruptedException, Rejection;
    }

    /**
     * Wraps a socket.
     *
     * @param beforeRead runs before each system call that reads, so that the replies to many packets leave together
     * @param onNotStored runs before the socket closes because its output would confirm what the disk has refused
     */
    ClientSocket(Socket socket, ServerContext context, Runnable beforeRead, Consumer<Rejection> onNotStored)
            throws IOException {
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        this.socket = socket;
        this.onNotStored = onNotStored;
        this.nanoClock = context.nanoClock;
        this.input = new Direction(context.inputMemory);
        this.output = new Direction(context.outputMemory);
        this.out = socket.getOutputStream();
        InputStream timed = new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                beforeRead.run();
                waitsForClient = true;
                int count = super.read(into, offset, Math.min(length, READ_BYTES));
                waitsForClient = false;
                input.moved();
                return count;
            }
        };
        this.in = new ReadAhead(timed, context.largeReadBuffers);
    }

    byte[] readConnect() throws IOException, InterruptedException {
        int type = readByte();
        Rejection.require(
                type == MqttMessageType.CONNECT.value() << 4,
                Reason.PROTOCOL,
                "the first packet must be CONNECT; this port speaks MQTT without TLS or WebSocket");
        return readRest(type, SMALL_BYTES);
    }

    /** Returns a whole packet, whose memory stays reserved until {@link #input} releases it. */
    byte[] read() throws IOException, InterruptedException {
        int type = readByte();
        Rejection.require(type >> 4 != MqttMessageType.CONNECT.value(), Reason.PROTOCOL, "a second CONNECT");
        return readRest(type, Packets.type(type) == MqttMessageType.PUBLISH ? MAX_PUBLISH_BYTES : MAX_CONTROL_BYTES);
    }

    private byte[] readRest(int type, int maxBytes) throws IOException, InterruptedException {
        insidePacket = true;
        byte[] header = {(byte) type, 0, 0, 0, 0};
        int headerBytes = 1;
        int length = 0;
        for (int shift = 0, digit = 0x80; digit >= 0x80; shift += 7) {
            Rejection.require(shift < MAX_LENGTH_BITS, Reason.MALFORMED, "a packet's length has more than four bytes");
            digit = readByte();
            header[headerBytes++] = (byte) digit;
            length |= (digit & 0x7F) << shift;
        }
        if (length > maxBytes) {
            throw new Rejection(Reason.TOO_LARGE, "a packet has " + length + " bytes; its type allows " + maxBytes);
        }
        input.reserve(length);
        byte[] packet = Arrays.copyOf(header, headerBytes + length);
        if (in.readNBytes(packet, headerBytes, length) < length) {
            throw new EOFException();
        }
        insidePacket = false;
        return packet;
    }

    private int readByte() throws IOException {
        int next = in.read();
        if (next < 0) {
            throw new EOFException();
        }
        return next;
    }

    boolean isInsidePacket() {
        return insidePacket;
    }

    /** Returns whether all that the client has sent has been handled. */
    boolean isIdle() {
        return !hasInput() && waitsForClient;
    }

    boolean hasInput() {
        try {
            return socket.getInputStream().available() > 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Holds back all later output until the session's earlier changes are on disk. Many packets share one sync. */
    void writeAfter(SessionStore session) {
        store = session;
    }

    void write(byte[] bytes) throws IOException {
        write(UnsafeByteOperations.unsafeWrap(bytes));
    }

    void write(ByteString bytes) throws IOException {
        if (unsentBytes + bytes.size() > unsent.length && unsent.length < SMALL_BYTES) {
            unsent = Arrays.copyOf(unsent, Math.min(SMALL_BYTES, 2 * (unsentBytes + bytes.size())));
        }
        for (int from = 0; from < bytes.size(); ) {
            if (unsentBytes == unsent.length) {
                flush();
            }
            int count = Math.min(bytes.size() - from, unsent.length - unsentBytes);
            bytes.substring(from, from + count).copyTo(unsent, unsentBytes);
            unsentBytes += count;
            from += count;
        }
    }

    void flush() throws IOException {
        if (unsentBytes > 0) {
            awaitSync();
            out.write(unsent, 0, unsentBytes);
            unsentBytes = 0;
            output.moved();
        }
    }

    /** Returns whether the next output waits for the disk. */
    boolean needsSync() {
        SessionStore session = store;
        return session != null && session.needsSync();
    }

    private void awaitSync() throws IOException {
        SessionStore session = store;
        try {
            if (session != null && session.needsSync()) {
                var unused = output.awaitNode(() -> {
                    session.awaitSync();
                    return session;
                });
            }
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        } catch (NotStored e) {
            Rejection cause = new Rejection(Reason.NOT_STORED, e.getMessage());
            onNotStored.accept(cause);
            close();
            throw cause;
        }
    }

    /** Ends the reader's waits, and leaves the socket open for a last reply. */
    void stopReading() {
        input.cancel();
        try {
            socket.shutdownInput();
        } catch (IOException e) {
            // The input has ended already.
        }
    }

    /**
     * Discards input until the client closes, because a reset would keep a client that is writing from the last reply.
     */
    void linger() throws IOException {
        if (!socket.isInputShutdown()) {
            socket.shutdownOutput();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    void close() {
        input.cancel();
        output.cancel();
        in.close();
        Sockets.close(socket);
    }
}
