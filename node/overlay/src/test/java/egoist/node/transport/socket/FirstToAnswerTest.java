package egoist.node.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.transport.link.HandshakeFailures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstToAnswerTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final FirstToAnswer caller =
            new FirstToAnswer(new InetSocketAddress(0).getAddress(), Await.DEADLINE, System::nanoTime);

    private static InetSocketAddress closed() {
        return new InetSocketAddress(HOST, Loopback.freePort());
    }

    @Test
    void theFirstToAnswerWinsAndUntriedAddressesRemain() throws Exception {
        try (ServerSocket good = new ServerSocket(0, 5, HOST)) {
            InetSocketAddress there = (InetSocketAddress) good.getLocalSocketAddress();
            InetSocketAddress last = closed();
            List<InetSocketAddress> addresses = new ArrayList<>(List.of(closed(), there, last));
            try (Socket socket = caller.call(addresses);
                    Socket accepted = good.accept()) {
                assertEquals(there, socket.getRemoteSocketAddress());
                assertEquals(List.of(last), addresses);
                Thread reader = new Thread(() -> {
                    try {
                        assertEquals(1, socket.getInputStream().read());
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                });
                reader.start();
                Thread.sleep(50);
                socket.getOutputStream().write(2); // writes while the other thread is blocked reading
                assertEquals(2, accepted.getInputStream().read());
                accepted.getOutputStream().write(1);
                reader.join(Await.DEADLINE_MILLIS);
                assertTrue(!reader.isAlive());
            }
        }
    }

    @Test
    void theFirstFailureIsThrownIfAllFail() throws Exception {
        List<InetSocketAddress> addresses = new ArrayList<>(List.of(closed(), closed()));
        IOException why = assertThrows(IOException.class, () -> caller.call(addresses));
        assertEquals("connect-refused", HandshakeFailures.reason(why));
        assertEquals(List.of(), addresses);
    }
}
