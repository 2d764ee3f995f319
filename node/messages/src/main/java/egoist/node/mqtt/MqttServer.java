package egoist.node.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.Endpoint;
import egoist.node.mqtt.Rejection.Reason;
import egoist.node.pubsub.NodeTopics;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.NodeThreads;
import egoist.node.topic.Connectivity;
import egoist.node.transport.socket.PendingClients;
import egoist.node.transport.socket.Sockets;
import egoist.node.view.MqttStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The MQTT server of a node, through which standard MQTT clients publish messages to the overlay and subscribe to them.
 * It accepts TCP connections, starts a thread for each one, and checks the timeouts of connections and sessions once a
 * second. This class is thread-safe.
 */
public final class MqttServer implements AutoCloseable {
    /** Holds all clients that reconnect at once after a restart. */
    private static final int BACKLOG = 1024;

    private static final long POLL_MILLIS = 1000;
    private static final long SETTLE_STEP_MILLIS = 10;
    private static final int SETTLE_STEPS = 50;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final ServerSocket listener;
    private final ServerContext context;
    private final Sessions sessions;
    private final PendingClients pending;
    private final Set<MqttConnection> connections = ConcurrentHashMap.newKeySet();
    private final NodeThreads.Standing acceptor;
    private final NodeThreads.Standing timer;
    private volatile Predicate<byte[]> password;

    @GuardedBy("this")
    private Connectivity connectivity;

    private MqttServer(ServerSocket listener, ServerContext context, Predicate<byte[]> password) {
        this.listener = listener;
        this.context = context;
        this.password = password;
        this.sessions = new Sessions(context);
        this.connectivity = context.topics.connectivity();
        this.pending = new PendingClients(context.nanoClock, () -> context.counters.rejected(Reason.SILENT.label()));
        this.acceptor = context.threads.standing("listener", "accept-failed", this::accept);
        this.timer = context.threads.standing("timer", () -> {
            Thread.sleep(POLL_MILLIS);
            poll();
        });
    }

    /**
     * Starts to listen.
     *
     * @param address the resolved address of the settings
     * @param password decides whether a client's password is right
     * @throws IOException if the port cannot be opened
     */
    public static MqttServer start(
            String nodeId,
            InetSocketAddress address,
            MqttSettings settings,
            Predicate<byte[]> password,
            NodeTopics topics,
            EventSink reporter)
            throws IOException {
        return start(
                address,
                password,
                new ServerContext(
                        nodeId,
                        settings,
                        topics,
                        reporter,
                        System::nanoTime,
                        topics::wallMillis,
                        Runtime.getRuntime().maxMemory()));
    }

    static MqttServer start(InetSocketAddress address, Predicate<byte[]> password, ServerContext context)
            throws IOException {
        MqttServer server = new MqttServer(new ServerSocket(), context, password);
        try {
            server.listener.bind(address, BACKLOG);
            context.topics.serveClients();
            server.sessions.restore();
            server.timer.start();
            context.acknowledger.start();
            server.acceptor.start();
            context.topics.beforeClose(server::close);
            return server;
        } catch (IOException | OutOfMemoryError e) {
            server.close();
            throw new IOException("mqtt.listen " + context.settings.listen() + ": " + e.getMessage(), e);
        }
    }

    private void accept() throws IOException, InterruptedException {
        Socket socket = listener.accept();
        boolean served = false;
        try {
            pending.admit(socket);
            MqttConnection connection = new MqttConnection(socket, context, sessions);
            connections.add(connection);
            served = context.threads.begin("reader", () -> serve(connection, socket));
            if (!served) {
                connections.remove(connection);
            }
        } finally {
            if (!served) {
                pending.release(socket);
                Sockets.close(socket);
            }
        }
    }

    private void serve(MqttConnection connection, Socket socket) {
        try {
            connection.run(given -> password.test(given), () -> pending.release(socket));
        } finally {
            pending.release(socket);
            connections.remove(connection);
        }
    }

    /** Enforces the timeouts, and reports the limits that are reached and a change of connectivity. */
    synchronized void poll() {
        pending.expire();
        connections.forEach(MqttConnection::poll);
        sessions.expire();
        context.reportLimits(sessions.reachedLimits());
        Connectivity now = context.topics.connectivity();
        if (now != connectivity) {
            connectivity = now;
            sessions.all().forEach(session -> session.reportConnectivity(false));
        }
    }

    public MqttSettings settings() {
        return context.settings;
    }

    /** Applies settings with the same address. Clients stay connected. */
    public void follow(MqttSettings settings) {
        context.settings = settings;
    }

    /** Replaces the password, and disconnects all clients. Their sessions stay. */
    public void changePassword(Predicate<byte[]> next) {
        password = next;
        connections.forEach(connection -> connection.end(new Rejection(Reason.NOT_ALLOWED, "the token has changed")));
    }

    public MqttStatus status() {
        return new MqttStatus(
                new Endpoint(context.settings.listen().host(), listener.getLocalPort()),
                context.settings.tokenFile(),
                sessions.connected(),
                sessions.all().size(),
                context.received.sum(),
                context.sent.sum(),
                context.gaps.sum(),
                context.counters.traffic(0).rejected());
    }

    /**
     * Refuses further clients and messages, and publishes the wills while the node can still send them. Subscribers get
     * messages until {@link #close}.
     */
    public void leave() {
        context.leaving = true;
        acceptor.end();
        try {
            listener.close();
        } catch (IOException e) {
            // The port is released when the process exits.
        }
        acceptor.join();
        sessions.publishAllWills();
    }

    /**
     * Sends the clients the messages that are ready for them. Then ends all connections, and the sessions that are not
     * on disk.
     */
    @Override
    public void close() {
        context.topics.beforeClose(() -> {});
        leave();
        timer.end();
        awaitAcknowledgements();
        connections.forEach(connection -> connection.end(new Rejection(Reason.STOPPING, "the listener is closing")));
        long deadline = context.nanoClock.getAsLong() + CLOSE_TIMEOUT.toNanos();
        for (MqttConnection connection : connections) {
            try {
                connection.closeAfter(deadline - context.nanoClock.getAsLong());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        context.acknowledger.close();
        sessions.close();
        context.reportLimits(List.of());
    }

    private void awaitAcknowledgements() {
        try {
            for (int step = 0;
                    step < SETTLE_STEPS
                            && connections.stream().filter(one -> !one.pause()).count() > 0;
                    step++) {
                Thread.sleep(SETTLE_STEP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
