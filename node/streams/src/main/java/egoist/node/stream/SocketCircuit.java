package egoist.node.stream;

import egoist.node.stream.tcp.CircuitEnd;
import egoist.node.stream.tcp.FrameType;
import egoist.node.stream.tcp.Input;
import egoist.node.stream.tcp.Output;
import egoist.node.stream.tcp.StreamEnd;
import egoist.node.transport.HopConnection;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Does the socket I/O for a <em>circuit</em>, a TLS connection between two nodes that carries forwarded TCP
 * connections. It passes incoming frames to the circuit's state machine ({@link CircuitEnd}), and writes the frames
 * that the state machine produces. One thread reads for as long as the circuit is open, and that thread never writes to
 * the circuit. Various threads may write, but only one at a time.
 */
final class SocketCircuit implements CircuitEnd.Io {
    private final CoreLock core;
    private final WriterPool writers;
    private final HopConnection hop;
    private final SSLSocket tls;
    private final Semaphore inputReady = new Semaphore(0);
    /** The protocol state of this circuit. It is set under the {@link CoreLock} before any thread writes. */
    private @Nullable CircuitEnd end;

    SocketCircuit(CoreLock core, WriterPool writers, HopConnection hop, SSLSocket tls) {
        this.core = core;
        this.writers = writers;
        this.hop = hop;
        this.tls = tls;
        hop.holdOutput();
    }

    /**
     * Reads frames until the circuit closes.
     *
     * @param register adds this circuit to the stream protocol's state, and returns its end
     */
    void run(Supplier<CircuitEnd> register) {
        core.run(() -> end = register.get());
        try {
            read();
        } catch (IOException e) {
            // The connection failed. Closing the circuit below resumes or resets its stream, as after a normal close.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            core.run(end()::close);
        }
    }

    private CircuitEnd end() {
        return Objects.requireNonNull(end);
    }

    private void read() throws IOException, InterruptedException {
        FrameReader frames = new FrameReader(tls.getInputStream(), hop::bufferedInput, hop::readsBulk);
        while (true) {
            FrameType type = frames.next();
            process(type, frames.body(), frames.length());
        }
    }

    private void process(FrameType type, byte[] body, int length) throws InterruptedException {
        Supplier<Input> receive = () -> end().receive(type, body, length);
        Input input = core.call(receive);
        while (input.blocked()) {
            inputReady.acquire();
            input = core.call(receive);
        }
        StreamEnd stream = input.deliverTo();
        if (stream != null) {
            SocketApplication application = (SocketApplication) stream.application();
            boolean written = type == FrameType.END
                    ? application.deliverEnd()
                    : application.deliver(body, input.skip(), length - input.skip());
            core.run(() -> stream.delivered(written));
        }
    }

    /**
     * Writes frames until none are pending.
     *
     * @param own the calling thread's stream, or null; the thread does not write the data of other streams, because
     *     that might block its own stream
     */
    void write(@Nullable StreamEnd own) {
        Supplier<@Nullable Output> next = () -> {
            if (own != null && end().carriesOtherThan(own)) {
                writeInBackground();
                return null;
            }
            return end().nextOutput();
        };
        try {
            for (Output output = core.call(next); output != null; output = core.call(next)) {
                encrypt(output);
                hop.flushOutput();
            }
        } catch (IOException e) {
            core.run(end()::close);
        }
    }

    private void encrypt(Output output) throws IOException {
        OutputStream out = tls.getOutputStream();
        // Encrypting never blocks, so a paused circuit does not hold this buffer.
        byte[] frame = new byte[FrameType.HEADER + Math.min(output.length(), FrameType.MAX_BODY)];
        int done = 0;
        do {
            int length = Math.min(FrameType.MAX_BODY, output.length() - done);
            frame[0] = (byte) output.type().ordinal();
            frame[1] = (byte) (length >> 8);
            frame[2] = (byte) length;
            System.arraycopy(output.bytes(), output.offset() + done, frame, FrameType.HEADER, length);
            out.write(frame, 0, FrameType.HEADER + length);
            done += length;
        } while (done < output.length());
    }

    @Override
    public void outputReady() {
        if (!core.assignWriter(this)) {
            writeInBackground();
        }
    }

    private void writeInBackground() {
        core.defer(() -> writers.execute(() -> write(null)));
    }

    @Override
    public void inputReady() {
        inputReady.release();
    }

    @Override
    public boolean pollArrival() {
        return hop.pollArrival();
    }

    @Override
    public void close() {
        core.defer(hop::close); // close the plain socket, because the TLS socket would try to send an alert
    }
}
