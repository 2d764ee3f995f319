package egoist.node.rig;

import egoist.node.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** An HTTP proxy that tunnels to the requested port of 127.0.0.1, whatever the requested host is. */
public final class TestProxy implements AutoCloseable {
    public static final String OPEN = "HTTP/1.1 200 Connection established\r\nVia: test\r\n\r\n";

    public final List<String> requests = new CopyOnWriteArrayList<>();
    private final TestService server;

    /**
     * Starts the proxy.
     *
     * @param replies returns the reply to a request; after an empty one the proxy stays silent
     */
    public TestProxy(UnaryOperator<String> replies) throws IOException {
        server = new TestService(client -> serve(client, replies));
    }

    public Endpoint address() {
        return new Endpoint(Loopback.HOST, server.port());
    }

    private void serve(Socket client, UnaryOperator<String> replies) throws IOException {
        InputStream in = client.getInputStream();
        StringBuilder request = new StringBuilder();
        while (request.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                return;
            }
            request.append((char) next);
        }
        requests.add(request.toString());
        String reply = replies.apply(request.toString());
        if (!reply.endsWith(OPEN)) {
            client.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
            in.readAllBytes();
            return;
        }
        int port = Endpoint.parse(request.toString().split(" ", -1)[1]).port();
        try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
            target.setTcpNoDelay(true);
            client.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
            Thread back = new Thread(() -> copy(target, client));
            back.setDaemon(true);
            back.start();
            copy(client, target);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One end has disconnected.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
