package egoist.node.address;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A UDP port that replies to each sender from the same local IP address to which the sender has sent. This matters on a
 * machine with several addresses. There, a socket that is bound to the wildcard address replies from whichever address
 * the kernel prefers, and NATs and connected UDP sockets drop replies from an unexpected address. Java cannot set the
 * source address of a datagram, so this class binds an additional socket to each local address. This class is
 * thread-safe.
 */
public final class UdpPort implements AutoCloseable {
    private static final int MAX_ADDRESSES = 64;
    private static final int MAX_SENDERS = 8192;

    private final DatagramChannel main;
    private final InetSocketAddress bound;
    private final Reader reader;

    @GuardedBy("this")
    private final Map<InetAddress, DatagramChannel> further = new HashMap<>();

    /** The socket at which each sender's latest datagram arrived, least recent first. */
    @GuardedBy("this")
    private final Map<InetSocketAddress, DatagramChannel> arrivals = new LinkedHashMap<>();

    /** Starts reading a further socket of the port. */
    public interface Reader {
        void read(DatagramChannel socket) throws IOException;
    }

    /** Creates a port from its bound socket, which the caller reads. */
    public UdpPort(DatagramChannel main, Reader reader) throws IOException {
        this.main = main;
        this.bound = (InetSocketAddress) main.getLocalAddress();
        this.reader = reader;
    }

    /** Returns the addresses that need a socket of their own, because the machine has others of the same family. */
    public static List<InetAddress> ambiguousAddresses(LocalNetwork network) {
        List<InetAddress> all = network.cards().stream()
                .flatMap(card -> card.addresses().stream())
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .distinct()
                .toList();
        long ipv4 = all.stream().filter(Inet4Address.class::isInstance).count();
        return all.stream()
                .filter(address -> (address instanceof Inet4Address ? ipv4 : all.size() - ipv4) > 1)
                .limit(MAX_ADDRESSES)
                .toList();
    }

    /** Returns whether the port listens on all addresses of the machine. */
    public boolean isWildcard() {
        return bound.getAddress().isAnyLocalAddress();
    }

    /** Keeps further sockets for exactly these addresses. Has no effect on a port that has one address. */
    public synchronized void follow(List<InetAddress> addresses) {
        if (!isWildcard() || !main.isOpen()) {
            return;
        }
        further.forEach((address, socket) -> {
            if (!addresses.contains(address)) {
                close(socket);
            }
        });
        if (further.keySet().retainAll(addresses)) {
            arrivals.values().removeIf(socket -> !socket.isOpen());
        }
        addresses.forEach(address -> further.computeIfAbsent(address, this::open));
    }

    private @Nullable DatagramChannel open(InetAddress address) {
        DatagramChannel socket = null;
        try {
            // The main socket was bound without this option, so it has detected any other user of the port. Unlike
            // SO_REUSEADDR, the option does not let another user's process take the port's datagrams.
            main.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            socket = DatagramChannel.open();
            socket.setOption(StandardSocketOptions.SO_REUSEPORT, true)
                    .setOption(StandardSocketOptions.SO_RCVBUF, main.getOption(StandardSocketOptions.SO_RCVBUF))
                    .setOption(StandardSocketOptions.SO_SNDBUF, main.getOption(StandardSocketOptions.SO_SNDBUF))
                    .bind(new InetSocketAddress(address, bound.getPort()))
                    .configureBlocking(false);
            reader.read(socket);
            return socket;
        } catch (IOException | UnsupportedOperationException | IllegalStateException e) {
            close(socket);
            return null; // the main socket receives for this address until the next attempt
        }
    }

    /**
     * Records the socket at which a sender's datagram has arrived; null forgets the sender.
     *
     * @return the previous socket, with which the caller can undo this call if the datagram turns out to be forged
     */
    public synchronized @Nullable DatagramChannel arrived(InetSocketAddress sender, @Nullable DatagramChannel socket) {
        if (further.isEmpty()) {
            return null;
        }
        DatagramChannel before = arrivals.remove(sender);
        if (socket != null && !socket.equals(main)) {
            arrivals.put(sender, socket);
        }
        if (arrivals.size() > MAX_SENDERS) {
            arrivals.remove(arrivals.keySet().iterator().next());
        }
        return before;
    }

    /** Sends a datagram without blocking, and returns the number of bytes sent. */
    public int send(ByteBuffer datagram, InetSocketAddress to) throws IOException {
        DatagramChannel socket;
        synchronized (this) {
            socket = arrivals.getOrDefault(to, main);
        }
        return socket.send(datagram, to);
    }

    @Override
    public synchronized void close() {
        further.values().forEach(UdpPort::close);
        close(main);
    }

    private static void close(@Nullable DatagramChannel socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            // A failure to close has no consequences.
        }
    }
}
