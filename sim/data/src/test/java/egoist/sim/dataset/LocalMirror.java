package egoist.sim.dataset;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import egoist.io.Sha256;
import egoist.sim.dataset.DataSet.RemoteFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A web server on loopback. It also answers requests that are addressed to it as a proxy for plain HTTP. */
final class LocalMirror implements AutoCloseable {
    /** The target of each request, as the client wrote it. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    /**
     * Handlers that override the normal answers of the server. Each handler answers one request, instead of the
     * requested file being served.
     */
    final Queue<HttpHandler> next = new ConcurrentLinkedQueue<>();

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private final HttpServer server;

    LocalMirror() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().toString());
                HttpHandler special = next.poll();
                byte[] content = files.get(exchange.getRequestURI().getPath());
                if (special != null) {
                    special.handle(exchange);
                } else if (content == null) {
                    exchange.sendResponseHeaders(404, -1);
                } else {
                    send(exchange, content);
                }
            }
        });
        server.start();
    }

    static void send(HttpExchange exchange, byte[] content) throws IOException {
        exchange.sendResponseHeaders(200, content.length);
        exchange.getResponseBody().write(content);
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    RemoteFile publish(String path, String text) {
        return publish(path, text.getBytes(StandardCharsets.UTF_8));
    }

    RemoteFile publish(String path, byte[] content) {
        files.put(path, content);
        return new RemoteFile(URI.create(address() + path), content.length, Sha256.of(content));
    }

    /** Returns a cache below {@code cache} that downloads from this server, unless {@code variables} name another mirror. */
    DataSets sets(List<DataSet> catalogue, Path cache, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("XDG_CACHE_HOME", cache.toString());
        environment.putIfAbsent("EGOIST_DATA_MIRROR", address());
        return new DataSets(catalogue, environment, Duration.ZERO, new PrintWriter(Writer.nullWriter()));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
