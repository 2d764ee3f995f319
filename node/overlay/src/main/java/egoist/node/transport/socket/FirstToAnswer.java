package egoist.node.transport.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Races TCP connections to several addresses, as in Happy Eyeballs (RFC 8305). The next attempt starts as soon as one
 * fails, or after 250 ms without a response, so an address that drops packets costs only that long.
 */
public final class FirstToAnswer {
    private static final long HEAD_START_NANOS = 250_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final InetAddress from;
    private final long timeoutNanos;
    private final LongSupplier nanoClock;

    /**
     * Creates a connector.
     *
     * @param from the local address to dial from; the system chooses one if this is the wildcard address
     */
    public FirstToAnswer(InetAddress from, Duration timeout, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.from = from;
        this.timeoutNanos = timeout.toNanos();
    }

    /**
     * Returns a socket connected to the first address that responds.
     *
     * @param addresses at least one address; the winner and those that failed are removed
     * @throws IOException the first failure, if no address responds
     */
    public Socket call(List<InetSocketAddress> addresses) throws IOException {
        if (addresses.size() == 1) {
            return callOne(addresses.remove(0));
        }
        try (Selector selector = Selector.open()) {
            Race race = new Race(selector, addresses);
            try {
                return race.run();
            } finally {
                race.end();
            }
        }
    }

    private Socket callOne(InetSocketAddress address) throws IOException {
        Socket socket = new Socket();
        try {
            Sockets.bindLike(socket, from);
            socket.connect(address, (int) (timeoutNanos / NANOS_PER_MILLI));
            return socket;
        } catch (IOException | IllegalArgumentException e) {
            Sockets.close(socket);
            throw e;
        }
    }

    private final class Race {
        private final Selector selector;
        private final List<InetSocketAddress> addresses;
        private final Deque<InetSocketAddress> waiting;
        private final long endNanos = nanoClock.getAsLong() + timeoutNanos;
        private @Nullable SocketChannel first;
        private @Nullable IOException why;

        private Race(Selector selector, List<InetSocketAddress> addresses) {
            this.selector = selector;
            this.addresses = addresses;
            this.waiting = new ArrayDeque<>(addresses);
        }

        private Socket run() throws IOException {
            while (first == null && (!waiting.isEmpty() || !selector.keys().isEmpty())) {
                boolean calling = !waiting.isEmpty() && begin(waiting.remove());
                long left = endNanos - nanoClock.getAsLong();
                if (left <= 0) {
                    failed(new SocketTimeoutException("no response"));
                    break;
                }
                if (first == null && (calling || waiting.isEmpty())) {
                    selector.select(Math.max(1, (waiting.isEmpty() ? left : HEAD_START_NANOS) / NANOS_PER_MILLI));
                    selector.selectedKeys().forEach(this::answered);
                    selector.selectedKeys().clear();
                    selector.selectNow(); // deregisters the selector keys of failed connections
                }
            }
            SocketChannel good = first;
            if (good == null) {
                addresses.clear();
                throw why == null ? new IOException("there is no address to dial") : why;
            }
            return good.socket();
        }

        private void failed(IOException reason) {
            why = why == null ? reason : why;
        }

        /**
         * Starts connecting to an address. Returns true if the attempt is pending, and false if it has already
         * succeeded or failed.
         */
        private boolean begin(InetSocketAddress address) {
            SocketChannel channel = null;
            try {
                channel = SocketChannel.open();
                if (!from.isAnyLocalAddress()) {
                    channel.bind(new InetSocketAddress(from, 0));
                }
                channel.configureBlocking(false);
                if (channel.connect(address)) {
                    addresses.remove(address);
                    first = channel;
                    return false;
                }
                channel.register(selector, SelectionKey.OP_CONNECT, address);
                return true;
            } catch (IOException | IllegalArgumentException e) {
                addresses.remove(address);
                failed(e instanceof IOException io ? io : new IOException(e.getMessage(), e));
                close(channel);
                return false;
            }
        }

        private void answered(SelectionKey key) {
            SocketChannel channel = (SocketChannel) key.channel();
            if (first != null) {
                return; // another address won; this one stays in the list for a later attempt
            }
            addresses.remove((InetSocketAddress) key.attachment());
            try {
                if (channel.finishConnect()) {
                    first = channel;
                    return;
                }
            } catch (IOException e) {
                failed(e);
            }
            close(channel);
        }

        /** Closes all channels except the winner, and switches the winner to blocking mode. */
        private void end() throws IOException {
            selector.keys().stream()
                    .map(key -> (SocketChannel) key.channel())
                    .filter(channel -> !channel.equals(first))
                    .forEach(Race::close);
            selector.close();
            if (first != null) {
                first.configureBlocking(true);
            }
        }

        private static void close(@Nullable SocketChannel channel) {
            if (channel != null) {
                try {
                    channel.close();
                } catch (IOException e) {
                    return; // a failure to close has no consequences
                }
            }
        }
    }
}
