package egoist.node.stream;

import egoist.node.Endpoint;
import egoist.node.runtime.NodeThreads;
import egoist.node.stream.rule.Forward;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the connections of local applications that want to reach other members. It listens on the node's forwarded
 * TCP ports and Unix sockets, and on the port of its SOCKS proxy. Each accepted connection gets its own thread.
 */
final class Forwards {
    private static final int BACKLOG = 4096;
    private static final long THREADLESS_MILLIS = 100;

    private final NodeThreads threads;
    private final Map<Address, Listener> listeners = new HashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    Forwards(NodeThreads threads) {
        this.threads = threads;
    }

    /**
     * The handler of the connections to one listening port.
     *
     * @param rule the rule that opened the port; connections are reset when the rule is removed or replaced
     */
    record Use(Object rule, Gate gate, Consumer<Socket> carry) {
        /** Creates a handler that applies the limit on streams itself, before it waits for anything. */
        Use(Object rule, Consumer<Socket> carry) {
            this(rule, socket -> {}, carry);
        }
    }

    /** Delays a connection, and with it all later ones, until it may have a thread. */
    interface Gate {
        void admit(Socket socket) throws InterruptedException;
    }

    /** A place to listen on: the Unix socket if there is one, otherwise the TCP port. */
    record Address(Endpoint port, Forward.@Nullable UnixSocket socket) {
        @Override
        public String toString() {
            return socket == null ? port.toString() : socket.path().toString();
        }
    }

    /** A listening socket. */
    interface Server extends Closeable {
        Socket accept() throws IOException;
    }

    private record TcpServer(ServerSocket socket) implements Server {
        @Override
        public Socket accept() throws IOException {
            return socket.accept();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    /** One listening port and its open connections. */
    private final class Listener {
        private final Server server;
        private final NodeThreads.Standing acceptor;
        private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
        private final Use use;

        private Listener(Address at, Server server, Use use) {
            this.server = server;
            this.use = use;
            this.acceptor = threads.standing(
                    "accept at " + (at.socket == null ? at.port.port() : at), "accept-failed", this::accept);
        }

        private void accept() throws IOException, InterruptedException {
            Socket socket = server.accept();
            try {
                use.gate.admit(socket);
            } catch (InterruptedException e) {
                socket.close();
                throw e;
            }
            if (!threads.begin("stream from " + numbers.incrementAndGet(), () -> carry(socket))) {
                socket.close();
                Thread.sleep(THREADLESS_MILLIS);
            }
        }

        private void carry(Socket socket) {
            connections.add(socket);
            try {
                use.carry.accept(socket);
            } finally {
                connections.remove(socket);
            }
        }

        private void close() {
            acceptor.end();
            connections.forEach(OutboundStreams::abort);
            try {
                server.close();
            } catch (IOException e) {
                // A failure to close has no consequences.
            }
        }
    }

    /**
     * Opens the wanted ports and closes all others.
     *
     * @param wanted the handler for each port; it runs on a separate thread for each connection
     * @return an error message for each port that cannot be opened
     */
    synchronized List<String> follow(Map<Address, Use> wanted) {
        List<Listener> closed = new ArrayList<>();
        listeners.entrySet().removeIf(entry -> {
            Use now = wanted.get(entry.getKey());
            boolean gone = now == null || !now.rule.equals(entry.getValue().use.rule);
            if (gone) {
                entry.getValue().close();
                closed.add(entry.getValue());
            }
            return gone;
        });
        closed.forEach(listener -> listener.acceptor.join()); // after all are closed, so that a range ends in parallel
        List<String> problems = new ArrayList<>();
        wanted.forEach((at, use) -> {
            if (listeners.containsKey(at)) {
                return;
            }
            try {
                listeners.put(at, start(at, use));
            } catch (IOException e) {
                problems.add("cannot listen on " + at + ": " + e.getMessage());
            }
        });
        return problems;
    }

    private Listener start(Address at, Use use) throws IOException {
        Server server = at.socket == null ? new TcpServer(bind(at.port)) : UnixListener.open(at.socket, BACKLOG);
        Listener listener = new Listener(at, server, use);
        try {
            listener.acceptor.start();
        } catch (OutOfMemoryError e) {
            server.close();
            throw new IOException("this machine has no thread left for it (TasksMax, ulimit -u)", e);
        }
        return listener;
    }

    private static ServerSocket bind(Endpoint at) throws IOException {
        ServerSocket server = ServerSocketChannel.open().socket(); // only a channel shows that its client has hung up
        try {
            server.setReuseAddress(true);
            server.bind(new InetSocketAddress(at.host(), at.port()), BACKLOG);
            return server;
        } catch (IOException | IllegalArgumentException e) {
            server.close();
            throw new IOException(e.getMessage(), e);
        }
    }
}
