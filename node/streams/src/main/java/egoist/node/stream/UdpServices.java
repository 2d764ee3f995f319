package egoist.node.stream;

import egoist.node.Endpoint;
import egoist.node.runtime.Backoff;
import egoist.node.stream.udp.FlowNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends forwarded UDP datagrams to this node's local services. If a service's host name resolves to several addresses,
 * this class finds one that works. The traffic of one client to one service is a <em>flow</em>.
 *
 * <p>If sending to an address causes an error, the flow moves to the next address. A missing reply is not an error,
 * because some services never reply. If a new flow gets no reply within a second, it keeps sending to the same address,
 * but may also send one copy of its latest datagram to each of the service's other addresses. If one of those replies,
 * the flow moves there.
 *
 * <p>The class is thread-safe, and does not hold its lock while it passes replies and errors to a flow's listener.
 */
final class UdpServices {
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Backoff COPY_PAUSE_NANOS = new Backoff(SILENCE_NANOS, TimeUnit.MINUTES.toNanos(10));
    /** The limit on the datagrams that a flow keeps, for a lookup to finish or to send them to another address. */
    private static final int MAX_KEPT_BYTES = 16 * 1024;

    private static final int MAX_KEPT = 16;
    private static final int MAX_ADDRESSES = 8;

    private final Network network;
    private final Map<Endpoint, Service> services = new HashMap<>();
    /** The flows that wait for a lookup, or for a first answer from one of several addresses. */
    private final Set<Connection> waiting = new LinkedHashSet<>();

    /** The machine as this class sees it. No method may block. */
    interface Network {
        long nanos();

        /** Returns the addresses of a host, or null while its first lookup is running. */
        @Nullable
        List<InetAddress> resolve(String host);

        Socket connect(InetSocketAddress service, Receiver receiver) throws IOException;

        void warn(String text);
    }

    /** A flow's port towards one address of a service. */
    interface Socket {
        void send(ByteBuffer data, InetSocketAddress to) throws IOException;

        void close();
    }

    /** Receives what arrives at a {@link Socket}. */
    interface Receiver {
        void received(InetSocketAddress from, ByteBuffer data);

        void failed(IOException cause);
    }

    /** What all flows to a service have learned about it. */
    private static final class Service {
        private @Nullable InetSocketAddress preferred;
        private boolean answersItself;
        private long copiedNanos;
        private long copyPauseNanos;
    }

    private record Kept(ByteBuffer data, long atNanos) {}

    UdpServices(Network network) {
        this.network = network;
    }

    /** Creates the connection of a new flow. */
    synchronized FlowNetwork.ServiceSocket connect(Endpoint at, FlowNetwork.ServiceListener listener) {
        return new Connection(at, services.computeIfAbsent(at, key -> new Service()), listener);
    }

    /** Makes new flows learn about their services again, because the rules were reloaded. */
    synchronized void forget() {
        services.clear();
    }

    /** Runs the timers, and returns whether any is pending. */
    boolean maintain() {
        List<Runnable> failures = new ArrayList<>();
        boolean pending;
        synchronized (this) {
            for (Connection connection : List.copyOf(waiting)) {
                try {
                    connection.maintain();
                } catch (IOException e) {
                    failures.add(() -> connection.listener.failed(e));
                }
            }
            pending = !waiting.isEmpty();
        }
        failures.forEach(Runnable::run);
        return pending;
    }

    private final class Connection implements FlowNetwork.ServiceSocket {
        private final Endpoint at;
        private final Service service;
        private final FlowNetwork.ServiceListener listener;
        private final AnswerFilter filter = new AnswerFilter();
        private final Map<InetSocketAddress, Socket> sockets = new HashMap<>();
        /** The addresses that have reported an error since the last answer. */
        private final Set<InetSocketAddress> failed = new HashSet<>();
        /** The latest datagrams that have no answer yet. */
        private final Deque<Kept> kept = new ArrayDeque<>();

        private final long beganNanos = network.nanos();
        /** The service's addresses, the one in use first; empty until they are known. */
        private List<InetSocketAddress> addresses = List.of();

        private boolean answered;
        private boolean warned;

        private Connection(Endpoint at, Service service, FlowNetwork.ServiceListener listener) {
            this.at = at;
            this.service = service;
            this.listener = listener;
        }

        @Override
        public void send(ByteBuffer data) throws IOException {
            synchronized (UdpServices.this) {
                if (addresses.size() != 1) {
                    keep(data);
                }
                if (addresses.isEmpty()) {
                    begin();
                    return;
                }
                try {
                    transmit(data, addresses.get(0));
                } catch (IOException e) {
                    moveOn(e);
                }
            }
        }

        private void keep(ByteBuffer data) {
            kept.add(new Kept(
                    ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip(), network.nanos()));
            while (kept.size() > MAX_KEPT
                    || kept.stream().mapToInt(one -> one.data.remaining()).sum() > MAX_KEPT_BYTES) {
                kept.remove();
            }
            if (!answered) {
                waiting.add(this);
            }
        }

        /** Sends the kept datagrams if the service's addresses are known by now. */
        private void begin() throws IOException {
            List<InetAddress> found = network.resolve(at.host());
            if (found == null) {
                return;
            }
            addresses = found.stream()
                    .map(address -> new InetSocketAddress(
                            address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address, at.port()))
                    .sorted(Comparator.comparing(address -> !address.equals(service.preferred)))
                    .limit(MAX_ADDRESSES)
                    .toList();
            try {
                if (addresses.isEmpty()) {
                    throw new IOException("unknown host");
                }
                sendKept();
            } catch (IOException e) {
                moveOn(e);
            }
            if (addresses.size() == 1) {
                stopWaiting();
            }
        }

        private void sendKept() throws IOException {
            for (Kept one : kept) {
                transmit(one.data.duplicate(), addresses.get(0));
            }
        }

        private void transmit(ByteBuffer data, InetSocketAddress address) throws IOException {
            Socket socket = sockets.get(address);
            if (socket == null) {
                socket = network.connect(address, new Input(address));
                sockets.put(address, socket);
            }
            socket.send(data, filter.destination(data, address));
        }

        /** Sends the unanswered datagrams to the next address, or throws the error if all addresses have failed. */
        private void moveOn(IOException cause) throws IOException {
            // Older datagrams may have been delivered before the service stopped.
            long lastNanos = kept.isEmpty() ? 0 : kept.getLast().atNanos;
            kept.removeIf(one -> lastNanos - one.atNanos > SILENCE_NANOS);
            addresses.stream().limit(1).forEach(failed::add);
            for (InetSocketAddress next : addresses) {
                if (!failed.contains(next)) {
                    use(next);
                    try {
                        sendKept();
                        return;
                    } catch (IOException e) {
                        failed.add(next);
                    }
                }
            }
            failed.clear();
            stopWaiting();
            throw cause;
        }

        private void use(InetSocketAddress address) {
            service.preferred = address;
            if (!address.equals(addresses.get(0)) || sockets.size() > 1) {
                addresses = addresses.stream()
                        .sorted(Comparator.comparing(one -> !one.equals(address)))
                        .toList();
                addresses.stream().skip(1).forEach(this::close);
            }
        }

        private void maintain() throws IOException {
            long now = network.nanos();
            if (addresses.isEmpty()) {
                begin();
            } else if (now - beganNanos >= SILENCE_NANOS) {
                waiting.remove(this);
                // This machine always reports a closed port, so a silent loopback address has a listener.
                boolean mayBeLost =
                        !kept.isEmpty() && !addresses.get(0).getAddress().isLoopbackAddress();
                if (mayBeLost && (service.copyPauseNanos == 0 || now - service.copiedNanos >= service.copyPauseNanos)) {
                    service.copiedNanos = now;
                    service.copyPauseNanos = COPY_PAUSE_NANOS.after(service.copyPauseNanos);
                    addresses.stream().skip(1).forEach(this::sendCopy);
                }
            }
        }

        private void sendCopy(InetSocketAddress address) {
            try {
                transmit(kept.getLast().data.duplicate(), address);
            } catch (IOException e) {
                close(address);
            }
        }

        /** Returns whether a datagram is the service's answer, and if so settles on the address that was asked. */
        private boolean take(InetSocketAddress asked, InetSocketAddress from) {
            if (!sockets.containsKey(asked)) {
                return false;
            }
            if (!filter.accepts(from, asked, service.answersItself)) {
                if (!warned) {
                    warned = true;
                    network.warn("dropped a datagram from " + Endpoint.of(from.getAddress(), from.getPort())
                            + ", which is not where the service " + at + "/udp answers from");
                }
                return false;
            }
            answered = true;
            service.answersItself |= from.equals(asked);
            service.copyPauseNanos = 0;
            failed.clear();
            stopWaiting();
            use(asked);
            return true;
        }

        private void stopWaiting() {
            kept.clear();
            waiting.remove(this);
        }

        private void close(InetSocketAddress address) {
            Socket socket = sockets.remove(address);
            if (socket != null) {
                socket.close();
            }
        }

        @Override
        public void close() {
            synchronized (UdpServices.this) {
                stopWaiting();
                addresses.forEach(this::close);
            }
        }

        private final class Input implements Receiver {
            private final InetSocketAddress asked;

            private Input(InetSocketAddress asked) {
                this.asked = asked;
            }

            @Override
            public void received(InetSocketAddress from, ByteBuffer data) {
                boolean taken;
                synchronized (UdpServices.this) {
                    taken = take(asked, from);
                }
                if (taken) {
                    listener.received(data);
                }
            }

            @Override
            public void failed(IOException cause) {
                try {
                    synchronized (UdpServices.this) {
                        if (sockets.containsKey(asked) && asked.equals(addresses.get(0))) {
                            moveOn(cause);
                        } else {
                            close(asked);
                        }
                    }
                } catch (IOException e) {
                    listener.failed(e);
                }
            }
        }
    }
}
