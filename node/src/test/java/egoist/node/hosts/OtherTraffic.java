package egoist.node.hosts;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.concurrent.locks.LockSupport;

/** Sends datagrams at a constant rate. The arguments are a host's address and the rate in kbit/s, with headers. */
final class OtherTraffic {
    private OtherTraffic() {}

    public static void main(String[] arguments) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[1400], 1400, new InetSocketAddress(arguments[0], 9));
        long gapNanos = 1442 * 8_000_000L / Integer.parseInt(arguments[1]);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSendBufferSize(1 << 20);
            for (long due = System.nanoTime(); ; due += gapNanos) {
                LockSupport.parkNanos(due - System.nanoTime());
                socket.send(packet);
            }
        }
    }
}
