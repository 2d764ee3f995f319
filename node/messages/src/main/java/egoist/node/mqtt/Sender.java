package egoist.node.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.mqtt.Rejection.Reason;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes replies and published messages to one MQTT client, and flushes the socket only when nothing more is ready to
 * send. {@link #start} gives the connection its own writing thread, for example when the client subscribes. Until then,
 * the connection's reading thread or the server's shared {@link Acknowledger} thread writes the replies, so a client
 * that only publishes needs no second thread. This class is thread-safe.
 */
final class Sender {
    /**
     * The maximum number of a client's messages that wait for their acknowledgement. A client that sends more, as
     * MQTT.js does, is slowed.
     */
    static final int MAX_UNACKNOWLEDGED = 1024;

    /** In place of a reason code: the connection must end, so that the client sends the message again. */
    static final int NO_ANSWER = -1;

    static final CompletableFuture<Integer> SUCCESS = CompletableFuture.completedFuture(0);

    private static final int MAX_REPLY_BYTES = 32 << 10;

    /** How long a connection that is ending waits for its last messages to be stored. */
    private static final long LAST_ANSWER_MILLIS = 500;

    private final ClientSocket socket;
    private final Codec codec;
    private final ServerContext context;
    private final CountDownLatch finished = new CountDownLatch(1);

    /** The right to write to the socket. The writing thread and the last reply keep it. */
    private final Semaphore turn = new Semaphore(1);

    @GuardedBy("this")
    private ByteArrayOutputStream replies = new ByteArrayOutputStream();

    /**
     * Acknowledgements keep their order, but other replies overtake them, so that pings are answered while an
     * acknowledgement waits for a neighbour.
     */
    @GuardedBy("this")
    private final ArrayDeque<Answer> answers = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean woken;

    @GuardedBy("this")
    private boolean failed;

    @GuardedBy("this")
    private boolean readerStopped;

    /** Whether the reader has left the pending acknowledgement to the acknowledger. */
    @GuardedBy("this")
    private boolean shared;

    /** Counts the beginnings and the ends of the acknowledger's writes, so it is odd during one. */
    private final AtomicLong sharedWrites = new AtomicLong();

    /** Only {@link #blocksAcknowledger} uses it. */
    private long polledWrites;

    /** Only the reader uses it. */
    private boolean started;

    private volatile @Nullable Ending ending;

    private record Answer(
            MqttMessageType type, int packetId, CompletableFuture<Integer> code, PublishedIds published) {}

    private record Ending(@Nullable MqttMessage lastPacket, boolean drain) {}

    Sender(ClientSocket socket, Codec codec, ServerContext context) {
        this.socket = socket;
        this.codec = codec;
        this.context = context;
    }

    /** Starts the writing thread, unless it runs already. */
    void start(MqttSession session, long maxPacketBytes) throws Rejection {
        started = started || context.threads.begin("writer", () -> run(session, maxPacketBytes));
        Rejection.require(started, Reason.LIMIT, "this machine has no thread left (TasksMax, ulimit -u)");
    }

    synchronized void reply(MqttMessage packet) {
        if (!failed) {
            replies.writeBytes(codec.encode(packet));
        }
    }

    /** Queues a PUBACK or PUBREC, to be sent once its reason code is known. */
    synchronized void acknowledge(
            MqttMessageType type, int packetId, CompletableFuture<Integer> code, PublishedIds published) {
        answers.add(new Answer(type, packetId, code, published));
        if (!code.isDone()) {
            var unused = code.thenRun(this::wake);
        }
        queueAnswers();
    }

    @GuardedBy("this")
    private void queueAnswers() {
        while (!failed && !answers.isEmpty() && answers.element().code.getNow(NO_ANSWER) != NO_ANSWER) {
            Answer answer = answers.remove();
            answer.published.answered(answer.packetId, answer.code.join());
            replies.writeBytes(codec.encodeAnswer(answer.type, answer.packetId, answer.code.join()));
        }
    }

    /** Returns whether the next acknowledgement can never be sent. */
    synchronized boolean hasFailedAnswer() {
        return !answers.isEmpty() && answers.element().code.getNow(0) == NO_ANSWER;
    }

    /** Slows the reader while too many replies are waiting. */
    void awaitRoom() throws InterruptedException {
        if (!started && isCrowded()) {
            flush();
        }
        synchronized (this) {
            while (!failed && !readerStopped && isCrowded()) {
                if (started && replies.size() > 0) {
                    wake();
                }
                wait();
            }
        }
    }

    private synchronized boolean isCrowded() {
        return replies.size() > MAX_REPLY_BYTES || answers.size() > MAX_UNACKNOWLEDGED;
    }

    /** Returns whether the reason codes of all messages have become known in time. */
    private boolean awaitAnswers(long timeoutMillis) throws InterruptedException {
        CompletableFuture<?> all;
        synchronized (this) {
            all = answers.size() == 1
                    ? answers.element().code
                    : CompletableFuture.allOf(answers.stream().map(Answer::code).toArray(CompletableFuture<?>[]::new));
        }
        try {
            all.get(timeoutMillis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    synchronized void stopReader() {
        readerStopped = true;
        notifyAll();
    }

    /**
     * Sends the queued replies. Called by the reader, which waits for the store if it has nothing to read and no
     * writer.
     */
    void flush() {
        boolean waiting;
        boolean lone;
        boolean replying;
        synchronized (this) {
            shared = false;
            waiting = !answers.isEmpty();
            lone = answers.size() == 1 && !socket.needsSync();
            replying = replies.size() > 0;
            if (started && replying) {
                wake();
            }
            if (started || (!replying && !waiting)) {
                return;
            }
        }
        try {
            if (waiting && !lone && (isCrowded() || !socket.hasInput())) {
                var unused = socket.input.awaitNode(() -> awaitAnswers(Long.MAX_VALUE));
            }
            if (replying || !lone) {
                turn.acquire();
                writeInTurn();
            }
            if (lone) {
                share();
            }
        } catch (InterruptedException e) {
            // The connection is ending, and finish() sends the replies.
        } catch (IOException e) {
            fail();
        }
    }

    private void writeInTurn() {
        try {
            writeReplies();
            socket.flush();
        } catch (IOException e) {
            fail();
        } finally {
            turn.release();
        }
    }

    private synchronized void share() {
        shared = true;
        if (!answers.isEmpty() && answers.element().code.isDone()) {
            wake();
        }
    }

    /**
     * Sends the replies on the acknowledger's thread. If another thread has the turn, that one sends or shares them.
     */
    void writeShared() {
        if (turn.tryAcquire()) {
            sharedWrites.incrementAndGet();
            try {
                writeInTurn();
            } finally {
                sharedWrites.incrementAndGet();
            }
        }
    }

    /**
     * Returns whether the acknowledger has been writing to this client since the last call. That happens only if the
     * client has left so many acknowledgements unread that they fill the buffers of both machines.
     */
    boolean blocksAcknowledger() {
        long earlier = polledWrites;
        polledWrites = sharedWrites.get();
        return polledWrites == earlier && earlier % 2 == 1 && socket.output.silentNanos() > 0;
    }

    void wake() {
        synchronized (this) {
            woken = true;
            notifyAll();
            if (!shared) {
                return;
            }
        }
        context.acknowledger.add(this); // it may run at once, and needs the lock
    }

    private synchronized void awaitWake() throws InterruptedException {
        while (!woken) {
            wait();
        }
        woken = false;
    }

    /** Leaves the socket open, because a client that has gone may have sent messages that are still unread. */
    private synchronized void fail() {
        failed = true;
        replies.reset();
        notifyAll();
    }

    private void run(MqttSession session, long maxPacketBytes) {
        try {
            turn.acquire();
            Ending end = ending;
            for (; end == null; end = ending) {
                if (!writeNext(session, maxPacketBytes)) {
                    writeReplies();
                    socket.flush();
                    awaitWake();
                }
            }
            for (boolean more = end.drain; more; ) {
                more = writeNext(session, maxPacketBytes);
            }
            writeLast(end);
        } catch (IOException | InterruptedException e) {
            // The reader notices the end of the connection too.
        } catch (RuntimeException | Error e) {
            socket.close();
            throw e;
        } finally {
            fail();
            socket.output.release();
            finished.countDown();
        }
    }

    /** Handles one item of the session, and returns false if there is none. */
    private boolean writeNext(MqttSession session, long maxPacketBytes) throws IOException, InterruptedException {
        int size = session.nextSize();
        if (size < 0) {
            return false;
        }
        if (size > ClientSocket.SMALL_BYTES) {
            socket.flush();
            socket.output.reserve(size);
        }
        OutgoingMessage message = session.next(packetId -> reply(Packets.reply(MqttMessageType.PUBREL, packetId, 0)));
        writeReplies(); // a SUBACK precedes its retained messages
        if (message != null) {
            byte[] head = codec.encodeHead(message);
            if (head.length + message.payload().size() > maxPacketBytes) {
                session.skip(message.packetId(), message.topic(), "too-large");
            } else {
                socket.output.share(message.payload());
                context.sent.increment();
                socket.write(head);
                socket.write(message.payload());
            }
        }
        socket.output.release();
        return true;
    }

    private void writeReplies() throws IOException {
        byte[] bytes;
        synchronized (this) {
            queueAnswers();
            if (replies.size() == 0) {
                return;
            }
            bytes = replies.toByteArray();
            replies = new ByteArrayOutputStream();
            notifyAll();
        }
        socket.write(bytes);
    }

    private void writeLast(Ending end) throws IOException {
        writeReplies();
        if (end.lastPacket != null) {
            socket.write(codec.encode(end.lastPacket));
        }
        socket.flush();
    }

    /**
     * Sends the remaining replies, and waits until they are written or the socket is closed. Called by the reader.
     *
     * @param drain whether to send the messages that are ready too
     */
    void finish(@Nullable MqttMessage lastPacket, boolean drain) throws IOException, InterruptedException {
        awaitAnswers(LAST_ANSWER_MILLIS);
        Ending end = new Ending(lastPacket, drain);
        if (!started) {
            turn.acquire();
            writeLast(end);
            return;
        }
        ending = end;
        wake();
        finished.await();
    }
}
