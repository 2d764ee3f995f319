package egoist.node.demo;

import com.sun.net.httpserver.HttpServer;
import egoist.cli.Terminal;
import egoist.node.Node;
import egoist.node.http.SlowClientLimits;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.NodeEvent;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Generates sample TCP traffic in the demonstration overlay of {@code egoist node dev}. The second node offers a web
 * page to the other members, and the first node forwards local ports through the overlay to that page. A background
 * thread fetches the page every two seconds.
 */
public final class DevStreams implements AutoCloseable {
    private static final int SERVICE = 80;
    private static final long PERIOD_SECONDS = 2;
    private static final int TIMEOUT_MILLIS = 5000;
    private static final int PORT_ATTEMPTS = 10;

    private final HttpServer page;
    private final int port;
    private final Optional<Integer> pinnedPort;
    private final ScheduledExecutorService reader = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "reader");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Starts the page, the stream rules and the periodic fetch.
     *
     * @param out receives a line whenever the route to the page changes
     */
    public DevStreams(List<Node> members, PrintWriter out) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        page = SlowClientLimits.createServer(new InetSocketAddress(loopback, 0), 0);
        page.createContext("/", exchange -> {
            byte[] text = "A page of n2, brought by the overlay.\n".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, text.length);
            exchange.getResponseBody().write(text);
            exchange.close();
        });
        page.start();
        int[] ports = forward(members.get(0));
        port = ports[0];
        pinnedPort = members.get(0).hasPartialView() ? Optional.empty() : Optional.of(ports[1]);
        members.subList(1, members.size()).forEach(this::attach);
        members.get(0).listen(event -> {
            if (event.kind() == NodeEvent.Kind.WAY) {
                Terminal.say(out, "n1 to n2: " + event.detail());
                out.flush();
            }
        });
        var unused = reader.scheduleWithFixedDelay(this::read, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Lets a node relay and, if it is the second, expose the page. Must be called after each start of any node but the
     * first.
     */
    public void attach(Node member) {
        boolean serves = member.settings().credentials().identity().name().equals("n2");
        String expose = serves ? SERVICE + "=" + page.getAddress().getPort() + " to all" : "";
        member.streams()
                .follow(StreamRules.of(expose, "", "", "all", StreamRules.Limits.USUAL)
                        .allowingTests("all"));
    }

    /** Forwards two free ports to the page. Tries again if another socket takes one before the node binds it. */
    private static int[] forward(Node entry) throws IOException {
        List<String> problems = List.of();
        for (int attempt = 0; attempt < PORT_ATTEMPTS; attempt++) {
            int[] ports;
            try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    ServerSocket second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports = new int[] {first.getLocalPort(), second.getLocalPort()};
            }
            String rules = ports[0] + " -> n2:" + SERVICE
                    + (entry.hasPartialView() ? "" : ", " + ports[1] + " -> n2:" + SERVICE + " overlay");
            problems = entry.streams().follow(StreamRules.of("", rules, "", "all", StreamRules.Limits.USUAL));
            if (problems.isEmpty()) {
                return ports;
            }
        }
        throw new IOException(problems.get(0));
    }

    /** Returns the local URL of the forwarded page. */
    public String address() {
        return "http://127.0.0.1:" + port + "/";
    }

    /** Returns the local URL at which the page is fetched over the links, which needs a full view. */
    public Optional<String> pinnedAddress() {
        return pinnedPort.map(pinned -> "http://127.0.0.1:" + pinned + "/");
    }

    private void read() {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(address()).toURL().openConnection();
            connection.setReadTimeout(TIMEOUT_MILLIS);
            // Close the connection after each fetch, so that the next fetch opens a new stream on the route that is
            // best by then.
            connection.setRequestProperty("Connection", "close");
            try (InputStream in = connection.getInputStream()) {
                in.readAllBytes();
            }
        } catch (IOException e) {
            // The nodes have not all found each other yet; the next periodic fetch retries.
        }
    }

    @Override
    public void close() {
        reader.shutdownNow();
        page.stop(0);
    }
}
