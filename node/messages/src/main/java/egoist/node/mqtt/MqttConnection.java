package egoist.node.mqtt;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import egoist.node.mqtt.Rejection.Reason;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.StringProperty;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import java.io.IOException;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves one MQTT client's connection, from the CONNECT packet until the socket closes. It attaches the client to its
 * MQTT session, passes each packet to {@link PacketHandler}, and enforces timeouts such as the keep-alive. One thread
 * reads the connection in {@link #run}. Other threads may end the connection or check its timeouts.
 */
final class MqttConnection implements Sessions.Owner {
    private static final long PACKET_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The time for the last replies of a connection that is ending. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TAKEOVER_STEP_MILLIS = 50;
    private static final int TAKEOVER_STEPS = 60;

    /** A client that accepts only smaller packets gets no explanations. */
    private static final int EXPLAINED_BYTES = 2048;

    /** The size of a CONNACK without properties. */
    private static final int REFUSAL_BYTES = 5;

    private final ServerContext context;
    private final Sessions sessions;
    private final ClientSocket socket;
    private final Codec codec = new Codec();
    private final Sender sender;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<@Nullable Ending> ending = new AtomicReference<>();
    private volatile String name;
    private volatile long maxSilenceNanos = Long.MAX_VALUE;
    private volatile @Nullable MqttSession session;
    private volatile long fatalSilenceNanos;
    private long maxPacketBytes = Long.MAX_VALUE;

    /** When the connection began to end, and why, unless the client ended it or the cause is logged already. */
    private record Ending(long nanos, @Nullable Rejection cause) {}

    MqttConnection(Socket accepted, ServerContext context, Sessions sessions) throws IOException {
        this.context = context;
        this.sessions = sessions;
        this.name = "at " + accepted.getInetAddress().getHostAddress();
        this.socket = new ClientSocket(accepted, context, this::flush, this::recordEnd);
        this.sender = new Sender(socket, codec, context);
    }

    private void flush() {
        sender.flush();
    }

    /** Serves the client until the connection has ended; {@code onAccepted} runs when the client has its session. */
    void run(Predicate<byte[]> password, Runnable onAccepted) {
        try {
            ConnectRequest request = ConnectRequest.read(socket, codec, password);
            MqttSession claimed = accept(request);
            onAccepted.run();
            PacketHandler handler = new PacketHandler(context, sessions, request, claimed, socket, sender);
            while (ending.get() == null && handleNext(handler, request, claimed)) {
                socket.input.release();
                sender.awaitRoom();
            }
        } catch (Rejection e) {
            recordEnd(e);
        } catch (IOException | InterruptedException e) {
            // The client has gone, or another thread has ended the connection.
        } finally {
            finish();
        }
    }

    private MqttSession accept(ConnectRequest request) throws Rejection, InterruptedException {
        maxPacketBytes = request.maxPacketBytes();
        String clientId = request.clientId().isEmpty() ? sessions.newClientId() : request.clientId();
        int needed = codec.encode(request.accept(clientId, false, context.settings.sessionExpiry())).length;
        Rejection.require(
                needed <= maxPacketBytes,
                Reason.TOO_LARGE,
                "CONNACK needs " + needed + " bytes, which exceeds the client's Maximum Packet Size");
        Sessions.Claim claim = sessions.claim(clientId, request, this);
        MqttSession claimed = claim.session();
        session = claimed;
        name = claimed.clientId();
        socket.writeAfter(claimed.store);
        socket.input.moved(); // the wait for the session was not the client's silence
        if (request.keepAliveSeconds() > 0) {
            maxSilenceNanos = TimeUnit.SECONDS.toNanos(request.keepAliveSeconds()) * 3 / 2; // MQTT-3.1.2-24
        }
        sender.reply(request.accept(name, claim.resumed(), context.settings.sessionExpiry()));
        claimed.attach(request, sender::wake).forEach(id -> sender.reply(Packets.reply(MqttMessageType.PUBREL, id, 0)));
        if (claim.resumed()) {
            sender.start(claimed, request.maxPacketBytes());
        }
        return claimed;
    }

    /** Reads and handles a packet, and returns false after DISCONNECT. */
    private boolean handleNext(PacketHandler handler, ConnectRequest request, MqttSession claimed)
            throws IOException, InterruptedException {
        MqttMessage packet = codec.decode(socket.read());
        if (packet.fixedHeader().messageType() != MqttMessageType.DISCONNECT) {
            handler.handle(packet);
            return true;
        }
        var header = (MqttReasonCodeAndPropertiesVariableHeader) packet.variableHeader();
        long expiry =
                Packets.unsigned(header.properties(), MqttProperties.SESSION_EXPIRY_INTERVAL, request.expirySeconds());
        Rejection.require(
                expiry == 0 || request.expirySeconds() > 0,
                Reason.PROTOCOL,
                "DISCONNECT cannot make a session persistent");
        sessions.disconnected(claimed, header.reasonCode() != 0, expiry);
        return false;
    }

    private void finish() {
        try {
            socket.input.release();
            end(null);
            Rejection cause = Objects.requireNonNull(ending.get()).cause;
            sender.finish(cause == null ? null : lastPacket(cause), cause != null && cause.reason() == Reason.STOPPING);
            socket.linger();
        } catch (IOException | InterruptedException e) {
            // The client has gone.
        } finally {
            socket.close();
            if (session != null) {
                sessions.release(session, fatalSilenceNanos);
            }
            ended.countDown();
        }
    }

    /** Returns the packet that gives the client the cause, if its version has one. */
    private @Nullable MqttMessage lastPacket(Rejection cause) {
        Reason reason = cause.reason();
        MqttProperties text = new MqttProperties();
        if (maxPacketBytes < REFUSAL_BYTES) {
            return null;
        } else if (maxPacketBytes >= EXPLAINED_BYTES) {
            text.add(new StringProperty(MqttProperties.REASON_STRING, cause.text()));
        }
        if (session != null) {
            return codec.isVersion5() ? Packets.disconnect(reason.code, text) : null;
        }
        if (codec.isVersion5()) {
            return reason.fitsConnAck() ? Packets.connAck(reason.connAckCode(), false, text) : null;
        }
        return reason.hasReturnCode() ? Packets.connAck(reason.returnCode, false, text) : null;
    }

    /** Begins to end the connection. Only the first cause counts. */
    void end(@Nullable Rejection cause) {
        if (recordEnd(cause)) {
            socket.stopReading();
            sender.stopReader();
        }
    }

    @CanIgnoreReturnValue
    private boolean recordEnd(@Nullable Rejection cause) {
        boolean first = ending.compareAndSet(null, new Ending(context.nanoClock.getAsLong(), cause));
        if (first && cause != null && cause.reason() != Reason.STOPPING) {
            context.reject(name, cause);
        }
        return first;
    }

    /** Enforces the timeouts. Called about once a second. */
    void poll() {
        Ending end = ending.get();
        MqttSession current = session;
        long silent = socket.input.silentNanos();
        if (current != null && current.waitsForDisk()) {
            sender.wake();
        }
        if (end != null) {
            if (context.nanoClock.getAsLong() - end.nanos > LINGER_NANOS) {
                socket.close();
            }
        } else if (silent > maxSilenceNanos || (socket.isInsidePacket() && silent > PACKET_SILENCE_NANOS)) {
            fatalSilenceNanos = silent;
            end(new Rejection(Reason.SILENT, "sent nothing for " + TimeUnit.NANOSECONDS.toSeconds(silent) + " s"));
        } else if (current != null && current.store.hasEnded()) {
            end(new Rejection(Reason.ENDED, "an operator has ended its session"));
        } else if (sender.hasFailedAnswer() && context.topics.stores()) {
            end(null); // the store's failure has been logged
        } else if (sender.hasFailedAnswer()) {
            end(new Rejection(
                    Reason.UNCONFIRMED, "no neighbour has confirmed receiving a message; reconnect and send it again"));
        } else if (socket.input.blocksOthers() || socket.output.blocksOthers()) {
            end(new Rejection(Reason.SILENT, "stalled in a large packet while other clients needed its memory"));
            socket.close();
        } else if (sender.blocksAcknowledger()) {
            end(new Rejection(Reason.SILENT, "does not read its acknowledgements"));
            socket.close();
        }
    }

    /** A client that reconnects at once may have left messages and a DISCONNECT unread, so those are handled first. */
    @Override
    public void displace() throws InterruptedException {
        for (int step = 0; step < TAKEOVER_STEPS; step++) {
            if (ended.await(TAKEOVER_STEP_MILLIS, TimeUnit.MILLISECONDS) || socket.isIdle()) {
                break;
            }
        }
        end(new Rejection(Reason.TAKEN_OVER, "another connection has the same client id"));
        closeAfter(LINGER_NANOS);
    }

    /** Returns whether the connection can end without a repeated message; see {@link MqttSession#pause}. */
    boolean pause() {
        MqttSession claimed = session;
        return claimed == null || claimed.pause();
    }

    /**
     * Waits for a connection that is ending, closes its socket after the timeout, and waits until it has released its
     * session.
     */
    void closeAfter(long timeoutNanos) throws InterruptedException {
        try {
            ended.await(timeoutNanos, TimeUnit.NANOSECONDS);
        } finally {
            socket.close();
        }
        ended.await();
    }
}
