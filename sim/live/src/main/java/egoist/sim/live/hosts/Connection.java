package egoist.sim.live.hosts;

import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.live.timing.SimulationClock;
import egoist.sim.live.wire.RunKey;
import egoist.sim.realtime.LostHostException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated but unencrypted TCP connection between two machines that run one simulation together in real time.
 * Both machines must have the same secret key. Thread-safe.
 *
 * <p>The connecting machine sends a nonce and a message authentication code (MAC) over that nonce. The other machine
 * replies only if the MAC is valid. Its reply has a second nonce and a MAC over both nonces. The key for each direction
 * is derived from the secret key and the two nonces. Every later frame has a MAC that also covers the frame's sequence
 * number, so no frame can be replayed or left out.
 */
final class Connection implements AutoCloseable {
    private static final int HANDSHAKE_MILLIS = 10_000;
    private static final int SILENCE_SECONDS = 30;
    private static final long ALIVE_MILLIS = 1000;
    private static final long POLL_MILLIS = 100;
    private static final int MAX_FRAME_BYTES = 64 << 20;
    private static final int MAX_WAITING_FRAMES = 1200;

    private final Socket socket;
    private final Mac sending;
    private final Mac receiving;
    private final BlockingQueue<Frame> frames = new LinkedBlockingQueue<>(MAX_WAITING_FRAMES);
    private final Thread reader = SimulationClock.daemon(this::read, "egoist host reader");
    private final Thread keepAlive = SimulationClock.daemon(this::keepAlive, "egoist host keep-alive");
    private long sent;

    /** The other host, as errors name it. */
    volatile String name = "a host";

    /** Why no more frames will arrive, worded to follow the host's name in a sentence; null until then. */
    private volatile @Nullable String loss;

    private Connection(Socket socket, RunKey key, boolean calls) throws IOException {
        this.socket = socket;
        this.sending = key.derive(calls ? "caller" : "first", new byte[0]).newMac();
        this.receiving = key.derive(calls ? "first" : "caller", new byte[0]).newMac();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(1000 * SILENCE_SECONDS);
        reader.start();
        keepAlive.start();
    }

    /** Makes the caller's handshake. Returns null if the other end does not prove that it has the key. */
    static @Nullable Connection call(Socket socket, RunKey key) throws IOException {
        RunKey called = key.derive("call", sendNonce(socket, key));
        byte[] answer = readNonce(socket, called);
        return answer == null ? null : new Connection(socket, called.derive("answer", answer), true);
    }

    /**
     * Makes the first host's handshake. Returns null, without having sent anything, if the caller lacks the key.
     *
     * @param seen the nonces of this run's calls, whose replays get no answer either. A replay from an earlier run gets one, because
     *     hosts share no clock or state that would show its age, but its sender cannot produce a valid frame
     */
    static @Nullable Connection answer(Socket socket, RunKey key, Set<String> seen) throws IOException {
        byte[] call = readNonce(socket, key);
        if (call == null || !seen.add(HexFormat.of().formatHex(call))) {
            return null;
        }
        RunKey called = key.derive("call", call);
        return new Connection(socket, called.derive("answer", sendNonce(socket, called)), false);
    }

    private static byte[] sendNonce(Socket socket, RunKey key) throws IOException {
        byte[] nonce = RunKey.nonce();
        socket.getOutputStream()
                .write(ByteBuffer.allocate(nonce.length + RunKey.CODE_BYTES)
                        .put(nonce)
                        .put(code(key.newMac(), 0, nonce))
                        .array());
        return nonce;
    }

    private static byte @Nullable [] readNonce(Socket socket, RunKey key) throws IOException {
        socket.setSoTimeout(HANDSHAKE_MILLIS);
        byte[] nonce = socket.getInputStream().readNBytes(RunKey.NONCE_BYTES);
        byte[] code = socket.getInputStream().readNBytes(RunKey.CODE_BYTES);
        return MessageDigest.isEqual(code(key.newMac(), 0, nonce), code) ? nonce : null;
    }

    private static byte[] code(Mac mac, long number, byte[] content) {
        mac.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return Arrays.copyOf(mac.doFinal(content), RunKey.CODE_BYTES);
    }

    void send(Frame.Kind kind) {
        send(kind, fields -> {});
    }

    synchronized void send(Frame.Kind kind, Consumer<WireWriter> fields) {
        WireWriter out = new WireWriter().number(kind.ordinal());
        fields.accept(out);
        byte[] content = out.toArray();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + content.length + RunKey.CODE_BYTES);
        frame.putInt(content.length).put(content).put(code(sending, sent++, content));
        try {
            socket.getOutputStream().write(frame.array());
        } catch (IOException e) {
            // The reader reports the loss, after any frames that give its reason.
        }
    }

    private void keepAlive() {
        try {
            while (!isLost()) {
                Thread.sleep(ALIVE_MILLIS);
                send(Frame.Kind.ALIVE);
            }
        } catch (InterruptedException e) {
            // The connection is closed.
        }
    }

    private void read() {
        try (socket) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            for (long number = 0; ; number++) {
                WireReader fields = new WireReader(readFrame(in, number));
                Frame frame = new Frame(fields.choice(Frame.Kind.values()), fields);
                if (frame.kind() != Frame.Kind.ALIVE) {
                    frames.put(frame);
                }
            }
        } catch (SocketTimeoutException e) {
            loss = "has been silent for " + SILENCE_SECONDS + " s, so it has died or is cut off";
        } catch (IllegalArgumentException e) {
            loss = "has a connection whose data were changed on their way";
        } catch (IOException | InterruptedException e) {
            loss = "has ended, or its connection was closed";
        }
    }

    private byte[] readFrame(DataInputStream in, long number) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_FRAME_BYTES) {
            throw new IllegalArgumentException("invalid length");
        }
        byte[] content = in.readNBytes(length);
        byte[] code = new byte[RunKey.CODE_BYTES];
        in.readFully(code);
        if (!MessageDigest.isEqual(code(receiving, number, content), code)) {
            throw new IllegalArgumentException("invalid code");
        }
        return content;
    }

    boolean isLost() {
        return loss != null;
    }

    /** Returns whether {@link #poll} would return a frame or throw at once. */
    boolean hasNews() {
        return !frames.isEmpty() || isLost();
    }

    /**
     * Returns the next frame, or null if none comes within a fraction of a second.
     *
     * @throws LostHostException if the other host is gone, or has ended the run with a failure
     */
    @Nullable
    Frame poll() {
        String lost = loss;
        Frame frame;
        try {
            frame = frames.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw LostHostException.interrupted();
        }
        if (frame == null && lost != null) {
            throw new LostHostException(name + " " + lost);
        }
        String failure =
                frame != null && frame.kind() == Frame.Kind.END ? frame.fields().text() : "";
        if (!failure.isEmpty()) {
            throw new LostHostException(name + " has ended the run: " + failure);
        }
        return frame;
    }

    Frame take() {
        Frame frame = null;
        while (frame == null) {
            frame = poll();
        }
        return frame;
    }

    /** Waits for the next frame, which must be of the given kind. */
    WireReader take(Frame.Kind kind) {
        return fields(take(), kind);
    }

    /** Reports the failure of a simulation, which {@link #fields} throws at the other end. */
    void sendFailure(RuntimeException failure) {
        if (RefusalException.isRefusal(failure)) {
            send(Frame.Kind.FAILED, out -> out.text(String.valueOf(failure.getMessage())));
        } else {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            send(Frame.Kind.BUG, out -> out.text(trace.toString()));
        }
    }

    /** Returns the fields of a frame of the expected kind, or throws the failure that it reports instead. */
    WireReader fields(Frame frame, Frame.Kind expected) {
        if (frame.kind() == Frame.Kind.FAILED) {
            throw new RefusalException("on " + name + ": " + frame.fields().text());
        } else if (frame.kind() == Frame.Kind.BUG) {
            throw new IllegalStateException("on " + name + ": " + frame.fields().text());
        } else if (frame.kind() != expected) {
            throw new LostHostException(name + " has sent " + frame.kind() + " instead of " + expected);
        }
        return frame.fields();
    }

    /** Sends the last frame. Closing at once could reset the connection before the other host has read it. */
    void end(String failure) {
        keepAlive.interrupt();
        send(Frame.Kind.END, out -> out.text(failure));
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            // The other host has ended first.
        }
    }

    /** Gives the other host a moment to close its end, and closes this one. */
    @Override
    public void close() {
        try (socket) {
            reader.join(ALIVE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            // Nothing more is sent or expected.
        } finally {
            reader.interrupt();
            keepAlive.interrupt();
        }
    }
}
