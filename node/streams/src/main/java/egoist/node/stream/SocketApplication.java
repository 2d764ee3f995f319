package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.stream.tcp.Application;
import egoist.node.stream.tcp.Outcome;
import egoist.node.stream.tcp.StreamEnd;
import egoist.node.stream.tcp.StreamMemory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Connects the socket of a local client or service to the protocol that forwards its TCP connection to another node.
 * Each forwarded connection has its own thread, which reads this socket in {@link #pump}. The threads that receive data
 * from the other node write those data to this socket.
 *
 * <p>If forwarding ends abnormally, even because the node is killed, the local program gets a TCP reset and not a
 * normal end of the data. If a write to the local program fails, the node first forwards what that program has already
 * sent, and only then aborts the connection. For example, if a local web server rejects an upload and stops reading,
 * its response still reaches the remote client.
 */
abstract class SocketApplication implements Application {
    private static final int KEEP_ALIVE_SECONDS = 60;

    /** The silence after which an application's machine counts as gone. TCP gives up on unsent data after about as long. */
    private static final int VANISHED_SECONDS = 15 * 60;

    /**
     * The idle time after which a stream releases its large buffers. By then a keep-alive has also shrunk the buffers
     * of the connection to the other node.
     */
    private static final int BULK_IDLE_MILLIS = 6000;
    /** A read from the application that returns fewer bytes than this shows that a bulk transfer has ended. */
    private static final int BULK_END_BYTES = 256;

    /** How long a stream keeps its permit for large buffers while its window is full. */
    private static final long BULK_PAUSED_MILLIS = 1000;

    /**
     * The size of each kernel buffer for an application on this machine. Linux doubles the number. It would otherwise let a
     * buffer grow to several megabytes, which a paused stream keeps.
     */
    private static final int LOCAL_BUFFER_BYTES = 128 * 1024;

    /** The keep-alive interval of a connection that is not being read, and whose application may thus have left unnoticed. */
    private static final int IDLE_KEEP_ALIVE_SECONDS = 10;

    /** The interval between the calls of {@link #idle}. */
    private static final long IDLE_MILLIS = 2000;

    private static final long WRITE_RESULT_MILLIS = 1000;

    final CoreLock core;
    private final StreamMemory memory;
    private final Semaphore changed = new Semaphore(0);
    private final CountDownLatch done = new CountDownLatch(1);
    private final ReentrantLock writing = new ReentrantLock();
    private volatile Socket socket;
    private volatile boolean opened;
    private volatile boolean endedNormally;
    private volatile @Nullable Outcome outcome;
    private volatile boolean resetSeenByWriter;
    private volatile boolean outputEnded;

    @GuardedBy("writing")
    private boolean greeted;

    // The following fields are used only by the thread that reads the application's socket.
    private boolean bulk;
    private byte @Nullable [] buffer;

    SocketApplication(CoreLock core, StreamMemory memory, Socket socket) {
        this.core = core;
        this.memory = memory;
        this.socket = socket;
    }

    /** Called once when the service is connected, before any data are written to the socket. */
    abstract void greet() throws IOException;

    /** Called every few seconds by the reading thread, without the lock, while it has nothing to read or no room for it. */
    void idle() {}

    /**
     * Sets the options of an application's socket. The linger time is 0, so that the connection is reset even if this
     * process is killed.
     */
    static void configure(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        setKeepAlive(socket, KEEP_ALIVE_SECONDS);
    }

    private static void setKeepAlive(Socket socket, int seconds) throws IOException {
        setIfSupported(socket, ExtendedSocketOptions.TCP_KEEPCOUNT, VANISHED_SECONDS / seconds - 1);
        setIfSupported(socket, ExtendedSocketOptions.TCP_KEEPIDLE, seconds);
        setIfSupported(socket, ExtendedSocketOptions.TCP_KEEPINTERVAL, seconds);
    }

    /** Limits the buffers of a connected socket, unless its application is on another machine, where that would slow it. */
    static void limitBuffers(Socket socket) throws IOException {
        if (socket instanceof UnixConnection) {
            return;
        }
        InetAddress application = socket.getInetAddress();
        if (application.isLoopbackAddress() || application.equals(socket.getLocalAddress())) {
            socket.setSendBufferSize(LOCAL_BUFFER_BYTES);
            socket.setReceiveBufferSize(LOCAL_BUFFER_BYTES);
        }
    }

    private static void setIfSupported(Socket socket, SocketOption<Integer> option, int value) throws IOException {
        if (socket.supportedOptions().contains(option)) {
            socket.setOption(option, value);
        }
    }

    /** Closes a socket, with a reset unless its stream has ended normally. Has no effect on a closed socket. */
    static void close(Socket socket, boolean normally) {
        try (socket) {
            socket.setSoLinger(!normally, 0);
        } catch (IOException e) {
            // The socket is already closed.
        }
    }

    Socket socket() {
        return socket;
    }

    /** Replaces the socket before the stream is open. */
    void use(Socket next) {
        socket = next;
    }

    // The methods below handle data from the application.

    /** Sends the application's data until they end, and then waits for the end of the stream. */
    Outcome pump(StreamEnd stream) {
        try {
            while (awaitDemand(stream)) {
                read(stream);
            }
            releaseBuffer();
            while (!done.await(IDLE_MILLIS, TimeUnit.MILLISECONDS)) {
                idle();
            }
        } catch (IOException e) {
            act(stream, () -> stream.abort(Outcome.RESET));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            core.run(() -> stream.abort(Outcome.STOPPED));
        } finally {
            releaseBuffer();
        }
        return awaitOutcome();
    }

    private void releaseBuffer() {
        buffer = null;
        if (bulk) {
            bulk = false;
            core.run(memory::endBulk);
        }
    }

    /** Returns whether the kernel has dropped the connection. Only {@link #idle} may call it. */
    boolean isDropped() {
        if (!writing.tryLock()) {
            return false; // the write in progress would fail
        }
        try {
            setKeepAlive(socket, IDLE_KEEP_ALIVE_SECONDS);
            return !outputEnded && Hangups.isDropped(socket);
        } catch (IOException e) {
            return false; // the socket has been closed
        } finally {
            writing.unlock();
        }
    }

    /** Runs an action on the stream and writes the frames that result from it. */
    void act(StreamEnd stream, Runnable action) {
        SocketCircuit circuit = core.runAsWriter(action);
        if (circuit != null) {
            circuit.write(stream);
        }
    }

    private boolean awaitDemand(StreamEnd stream) throws IOException, InterruptedException {
        while (true) {
            changed.drainPermits();
            if (core.call(stream::wantsData)) {
                return true;
            }
            if (!core.call(stream::isSending)) {
                return false;
            }
            if (!changed.tryAcquire(bulk ? BULK_PAUSED_MILLIS : IDLE_MILLIS, TimeUnit.MILLISECONDS)) {
                setBulk(false);
                idle();
            }
        }
    }

    private void read(StreamEnd stream) throws IOException, InterruptedException {
        if (buffer == null) {
            buffer = bulk ? core.call(memory::largeBuffer) : new byte[memory.readBytes()];
        }
        byte[] bytes = buffer;
        int length;
        try {
            length = socket.getInputStream().read(bytes);
        } catch (SocketTimeoutException e) {
            setBulk(false);
            return;
        }
        if (length < 0) {
            checkEndIsGenuine();
            act(stream, stream::sendEnd);
            return;
        }
        boolean handOver = length > bytes.length / 4;
        byte[] data = handOver ? bytes : Arrays.copyOf(bytes, length);
        buffer = handOver ? null : bytes;
        act(stream, () -> stream.send(data, length));
        if (bulk ? length < BULK_END_BYTES : length == bytes.length) {
            setBulk(!bulk);
        }
    }

    private void setBulk(boolean wanted) throws IOException {
        releaseBuffer();
        bulk = wanted && core.call(memory::beginBulk);
        socket.setSoTimeout(bulk ? BULK_IDLE_MILLIS : 0);
    }

    /**
     * Throws if the end of the application's input was really caused by a reset. The kernel reports a reset only once:
     * if a write gets the error, reads see a normal end. This method therefore waits for the result of a write in
     * progress. A write that stays blocked shows that there was no reset.
     */
    void checkEndIsGenuine() throws IOException, InterruptedException {
        if (writing.tryLock(WRITE_RESULT_MILLIS, TimeUnit.MILLISECONDS)) {
            writing.unlock();
        }
        if (resetSeenByWriter) {
            throw new IOException("connection reset");
        }
    }

    /** Waits until the stream is open or over, and returns whether it was opened. */
    boolean awaitOpen() throws InterruptedException {
        while (!opened && outcome == null) {
            changed.acquire();
        }
        return opened;
    }

    Outcome awaitOutcome() {
        try {
            done.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Objects.requireNonNullElse(outcome, Outcome.STOPPED);
    }

    boolean wasOpened() {
        return opened;
    }

    boolean endedNormally() {
        return endedNormally;
    }

    boolean isFinished() {
        return outcome != null;
    }

    // The methods below handle data for the application.

    /** Writes data, which blocks while the application does not read. Returns false if the application is gone. */
    boolean deliver(byte[] bytes, int offset, int length) {
        return write(() -> socket.getOutputStream().write(bytes, offset, length));
    }

    boolean deliverEnd() {
        outputEnded = true;
        return write(() -> socket.shutdownOutput());
    }

    /**
     * Calls {@link #greet}, the hook that runs before the first data are written to the socket, unless a write of data
     * has already called the hook or is calling it.
     */
    void deliverGreeting() {
        if (writing.tryLock()) {
            try {
                write(() -> {});
            } finally {
                writing.unlock();
            }
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    private boolean write(Write action) {
        writing.lock();
        try {
            if (!greeted) {
                greeted = true;
                greet();
            }
            action.run();
            return true;
        } catch (IOException e) {
            // A broken pipe (EPIPE) means that the application had ended its output normally before it disconnected.
            resetSeenByWriter = !BrokenPipe.caused(e);
            return false;
        } finally {
            writing.unlock();
        }
    }

    // The methods below are called by the stream protocol, under its lock.

    @Override
    public void opened() {
        opened = true;
        wake();
    }

    @Override
    public void wake() {
        changed.release();
    }

    @Override
    public void close() {
        endedNormally = true;
        core.defer(() -> close(socket, true));
    }

    @Override
    public void abort() {
        core.defer(() -> close(socket, false));
    }

    @Override
    public boolean isClosed() {
        return socket.isClosed();
    }

    @Override
    public void finished(Outcome how) {
        outcome = how;
        done.countDown();
        wake();
    }
}
