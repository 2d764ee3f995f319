package egoist.node.rig;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A loopback test server that handles each connection on its own thread. */
public final class TestService implements AutoCloseable {
    private final ServerSocket server;
    private final Work work;
    public final AtomicInteger served = new AtomicInteger();
    public final Set<Socket> open = ConcurrentHashMap.newKeySet();

    /** Handles one connection, which is closed afterwards. */
    public interface Work {
        void serve(Socket socket) throws IOException;

        /** Echoes all input. */
        static void echo(Socket socket) throws IOException {
            byte[] buffer = new byte[64 * 1024];
            int read = socket.getInputStream().read(buffer);
            while (read >= 0) {
                socket.getOutputStream().write(buffer, 0, read);
                read = socket.getInputStream().read(buffer);
            }
        }
    }

    public TestService(Work work) throws IOException {
        this(InetAddress.getLoopbackAddress(), work);
    }

    public TestService(InetAddress at, Work work) throws IOException {
        this.work = work;
        this.server = new ServerSocket(0, 256, at);
        start(this::accept);
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "test service");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                socket.setTcpNoDelay(true);
                served.incrementAndGet();
                open.add(socket);
                start(() -> serve(socket));
            }
        } catch (IOException e) {
            // The server socket was closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            work.serve(socket);
        } catch (IOException e) {
            // The client has disconnected.
        } finally {
            open.remove(socket);
        }
    }

    public int port() {
        return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
