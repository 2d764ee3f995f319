package egoist.node.address;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists this machine's network interfaces, and looks up the source address that the routing table selects for a
 * destination. A node uses both to decide which addresses it advertises to other nodes. Tests can supply a fake
 * implementation.
 */
public interface LocalNetwork {
    /** The real network configuration, as the kernel reports it. */
    LocalNetwork KERNEL = new LocalNetwork() {
        private static final int ANY_PORT = 9;

        @Override
        public @Nullable InetAddress towards(InetAddress other) {
            // Connecting a datagram socket looks up the route without sending anything.
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(other, ANY_PORT));
                InetAddress own = socket.getLocalAddress();
                return own == null || own.isAnyLocalAddress() ? null : own;
            } catch (IOException | UncheckedIOException e) {
                return null;
            }
        }

        @Override
        public List<Card> cards() {
            List<Card> cards = new ArrayList<>();
            try {
                for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                    if (card.isUp()) {
                        List<InetAddress> addresses = Collections.list(card.getInetAddresses());
                        cards.add(new Card(card.getName(), card.getIndex(), addresses));
                    }
                }
            } catch (SocketException e) {
                return List.of();
            }
            cards.sort(Comparator.comparingInt(Card::index));
            return cards;
        }
    };

    /**
     * An active network interface.
     *
     * @param index the kernel's interface index; older interfaces have lower ones
     */
    record Card(String name, int index, List<InetAddress> addresses) {}

    /** Returns the source address that packets to {@code other} would have, or null if there is no route. */
    @Nullable
    InetAddress towards(InetAddress other);

    /** Returns all active interfaces, oldest first. */
    List<Card> cards();
}
