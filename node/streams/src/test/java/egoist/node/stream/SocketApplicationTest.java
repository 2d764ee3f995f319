package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.tcp.StreamMemory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how an application sees the closing of its connection to the node, on real TCP sockets. */
@Timeout(600)
class SocketApplicationTest {
    @AutoClose
    private Socket atApplication;

    @AutoClose
    private Socket atNode;

    @BeforeEach
    void connect() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            atApplication = new Socket(server.getInetAddress(), server.getLocalPort());
            atNode = server.accept();
        }
        SocketApplication.configure(atNode);
    }

    /**
     * Closing the node's socket without further steps must reset the application's connection, because the kernel
     * closes the sockets of a killed process in the same way.
     */
    @Test
    void anUnpreparedCloseIsAReset() throws IOException {
        assertTrue(atNode.getKeepAlive());
        atNode.close();
        assertThrows(SocketException.class, () -> atApplication.getInputStream().read());
    }

    @Test
    void onlyTheSocketOfALocalApplicationGetsFixedBuffers() throws IOException {
        List<Integer> sizes = new ArrayList<>();
        for (String application : List.of("192.0.2.1", "192.0.2.2", "127.0.0.5")) {
            InetAddress own = InetAddress.getByName("192.0.2.1");
            InetAddress other = InetAddress.getByName(application);
            int before = sizes.size();
            try (Socket socket = new Socket() {
                @Override
                public InetAddress getInetAddress() {
                    return other;
                }

                @Override
                public InetAddress getLocalAddress() {
                    return own;
                }

                @Override
                public synchronized void setSendBufferSize(int size) {
                    sizes.add(size);
                }
            }) {
                SocketApplication.limitBuffers(socket);
            }
            assertEquals(application.equals("192.0.2.2") ? 0 : 1, sizes.size() - before, application);
        }
    }

    @Test
    void aNormalCloseDeliversTheLastData() throws IOException {
        atNode.getOutputStream().write(new byte[1000]);
        SocketApplication.close(atNode, true);
        assertEquals(1000, atApplication.getInputStream().readAllBytes().length);
    }

    @Test
    void aResetThatOnlyTheWriterSawIsNotTakenForAnEnd() {
        SocketApplication application = new SocketApplication(new CoreLock(), new StreamMemory(1 << 30), atNode) {
            @Override
            void greet() {}
        };
        SocketApplication.close(atApplication, false);
        while (application.deliver(new byte[1], 0, 1)) {
            Thread.onSpinWait();
        }
        assertThrows(IOException.class, () -> {
            assertEquals(-1, atNode.getInputStream().read());
            application.checkEndIsGenuine();
        });
    }
}
