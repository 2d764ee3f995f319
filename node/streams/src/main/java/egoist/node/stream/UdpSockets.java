package egoist.node.stream;

import egoist.node.address.LocalNetwork;
import egoist.node.address.UdpPort;
import egoist.node.runtime.NodeThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Owns the UDP sockets through which a node exchanges forwarded datagrams with local applications. These are the
 * forwarded ports to which local clients send, and one port for each remote client that uses a local service. A single
 * thread reads all of these sockets, and also runs the timers of UDP forwarding.
 */
final class UdpSockets implements AutoCloseable {
    private static final long BUSY_TICK_MILLIS = 100;
    private static final long IDLE_TICK_MILLIS = 1000;
    private static final long MAX_RELEASE_MILLIS = 10_000;
    /** Larger than any UDP datagram, so that none is truncated unnoticed. */
    private static final int MAX_DATAGRAM = 65_536;
    /** Absorbs the datagrams of a burst, or of a pause of this process. The system may grant less. */
    private static final int RECEIVE_BUFFER = 2 << 20;
    /** The number of datagrams that are read from one socket before the others get their turn. */
    private static final int BATCH = 64;

    private static final long FOLLOW_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The limit on the sockets that all forwarded ports together have for single addresses of the machine. */
    private static final int MAX_FURTHER_SOCKETS = 4096;

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_DATAGRAM);
    private final LongSupplier clock;
    private final BooleanSupplier timers;
    private final NodeThreads.Standing thread;
    private final AtomicLong rounds = new AtomicLong();
    /** The forwarded ports that listen on all addresses. */
    private final Set<UdpPort> wildcards = ConcurrentHashMap.newKeySet();

    private volatile boolean portsChanged;
    private long followedNanos;
    private long tickedNanos;
    private boolean busy;

    private record Reader(BiConsumer<InetSocketAddress, ByteBuffer> received, Consumer<IOException> failed) {}

    /**
     * Starts the thread.
     *
     * @param timers runs the timers, and returns whether any is pending
     */
    UdpSockets(NodeThreads threads, LongSupplier clock, BooleanSupplier timers) throws IOException {
        this.clock = clock;
        this.timers = timers;
        this.tickedNanos = clock.getAsLong();
        this.thread = threads.standing("flows", this::round);
        thread.start();
    }

    private void round() throws IOException {
        try {
            busy |= selector.select(this::read, busy ? BUSY_TICK_MILLIS : IDLE_TICK_MILLIS) > 0;
        } catch (ClosedSelectorException e) {
            return; // the thread is being stopped
        }
        rounds.incrementAndGet();
        long now = clock.getAsLong();
        followAddresses(now);
        if (now - tickedNanos >= TimeUnit.MILLISECONDS.toNanos(BUSY_TICK_MILLIS)) {
            tickedNanos = now;
            busy = timers.getAsBoolean();
        }
    }

    private void read(SelectionKey key) {
        Reader reader = (Reader) key.attachment();
        DatagramChannel channel = (DatagramChannel) key.channel();
        try {
            for (int i = 0; i < BATCH && channel.receive(buffer.clear()) instanceof InetSocketAddress from; i++) {
                reader.received.accept(from, buffer.flip());
            }
        } catch (ClosedChannelException e) {
            // The flow or the forward has just ended.
        } catch (IOException e) {
            reader.failed.accept(e);
        }
    }

    private static DatagramChannel open() throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        try {
            channel.configureBlocking(false);
            channel.socket().setReceiveBufferSize(RECEIVE_BUFFER);
        } catch (IOException e) {
            // Some systems refuse a buffer above their limit instead of granting less. The default then applies.
        }
        return channel;
    }

    private void register(DatagramChannel channel, Reader reader) throws IOException {
        channel.register(selector, SelectionKey.OP_READ, reader);
        selector.wakeup();
    }

    /** A forwarded port. */
    final class Port {
        private final DatagramChannel main;
        private final UdpPort port;
        private volatile BiConsumer<InetSocketAddress, ByteBuffer> received = (client, data) -> {};

        private Port(DatagramChannel main) throws IOException {
            this.main = main;
            this.port = new UdpPort(main, this::read);
        }

        /** Starts reading. */
        void receive(BiConsumer<InetSocketAddress, ByteBuffer> receiver) throws IOException {
            received = receiver;
            read(main);
            if (port.isWildcard()) {
                wildcards.add(port);
                portsChanged = true;
                selector.wakeup();
            }
        }

        private void read(DatagramChannel channel) throws IOException {
            BiConsumer<InetSocketAddress, ByteBuffer> arrived = (client, data) -> {
                port.arrived(client, channel);
                received.accept(client, data);
            };
            register(channel, new Reader(arrived, failure -> {}));
        }

        /** Sends a datagram to a client, and returns false if it was dropped. */
        boolean send(InetSocketAddress client, ByteBuffer data) {
            try {
                port.send(data, client);
                return !data.hasRemaining();
            } catch (IOException e) {
                return false;
            }
        }

        /** Closes the port. The system releases it when the thread next wakes up. */
        void close() {
            wildcards.remove(port);
            port.close();
            selector.wakeup();
        }
    }

    /** Opens a forwarded port. Nothing is read from it before {@link Port#receive}. */
    Port bind(InetSocketAddress address) throws IOException {
        DatagramChannel channel = open();
        try {
            if (address.isUnresolved()) {
                throw new IOException("unknown host");
            }
            return new Port(channel.bind(address));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private void followAddresses(long now) {
        if (wildcards.isEmpty() || (!portsChanged && now - followedNanos < FOLLOW_NANOS)) {
            return;
        }
        portsChanged = false;
        followedNanos = now;
        List<InetAddress> addresses = UdpPort.ambiguousAddresses(LocalNetwork.KERNEL).stream()
                .limit(MAX_FURTHER_SOCKETS / Math.max(1, wildcards.size()))
                .toList();
        wildcards.forEach(port -> port.follow(addresses));
    }

    /**
     * Opens a flow's port towards one address of a service. The port has two sockets: only a connected one learns that
     * nothing listens, and only an unconnected one receives from other sources and sends empty datagrams.
     */
    UdpServices.Socket connect(InetSocketAddress service, UdpServices.Receiver receiver) throws IOException {
        InetAddress own = LocalNetwork.KERNEL.towards(service.getAddress());
        if (own == null) {
            throw new NoRouteToHostException("no route");
        }
        Reader reader = new Reader(receiver::received, receiver::failed);
        Service socket = new Service(service, open());
        try {
            socket.unconnected.bind(new InetSocketAddress(own, 0));
            if (socket.unconnected.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
                // The port is shared only after it was chosen, so that no other flow is given the same one.
                socket.unconnected.setOption(StandardSocketOptions.SO_REUSEPORT, true);
                socket.connected = open();
                socket.connected
                        .setOption(StandardSocketOptions.SO_REUSEPORT, true)
                        .bind(socket.unconnected.getLocalAddress())
                        .connect(service);
                register(socket.connected, reader);
            }
            register(socket.unconnected, reader);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private final class Service implements UdpServices.Socket {
        private final InetSocketAddress address;
        private final DatagramChannel unconnected;
        /** The same as {@link #unconnected} on a system on which sockets cannot share a port. */
        private DatagramChannel connected;

        private Service(InetSocketAddress address, DatagramChannel unconnected) {
            this.address = address;
            this.unconnected = unconnected;
            this.connected = unconnected;
        }

        @Override
        public void send(ByteBuffer data, InetSocketAddress to) throws IOException {
            (data.hasRemaining() && to.equals(address) ? connected : unconnected).send(data, to);
        }

        @Override
        public void close() {
            UdpSockets.this.close(connected);
            UdpSockets.this.close(unconnected);
        }
    }

    /** Closes a socket. The system releases its port when the thread next wakes up. */
    private void close(DatagramChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // A failure to close has no consequences.
        }
        selector.wakeup();
    }

    /** Waits until the ports of the sockets that were closed are free. The caller must not hold the flows' lock. */
    void awaitRelease() {
        long released = rounds.get() + 2; // the current round may have begun before a socket was closed
        try {
            for (int waited = 0; rounds.get() < released && waited < MAX_RELEASE_MILLIS; waited++) {
                selector.wakeup();
                Thread.sleep(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.end();
        try {
            selector.close();
        } catch (IOException e) {
            // A failure to close has no consequences.
        }
        thread.join();
    }
}
