package egoist.sim.dataset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import egoist.sim.data.Quantity;
import egoist.sim.dataset.DataSet.RemoteFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the downloading and caching of data sets, using web servers on the loopback address. */
class DataSetsTest {
    private static final String PATH = "/owner/repository/commit/rtt.csv";
    private static final String CONTENT = "0,10\n10,0\n";

    @TempDir
    private Path cache;

    private LocalMirror server;
    private RemoteFile file;
    private DataSet set;

    @BeforeEach
    void publish() throws IOException {
        server = new LocalMirror();
        file = server.publish(PATH, CONTENT);
        set = new DataSet("small", Quantity.LATENCY, "two nodes", "MIT", "a test", Map.of(), List.of(), List.of(file));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Path fetch(Map<String, String> variables) {
        return server.sets(List.of(set), cache, variables).fetch(set, file);
    }

    /** Returns the message of a download that fails, after checking that it left nothing behind. */
    private String failure(Map<String, String> variables) throws IOException {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> fetch(variables))
                .getMessage());
        try (Stream<Path> left = Files.walk(cache)) {
            assertEquals(List.of(), left.filter(Files::isRegularFile).toList());
        }
        return message;
    }

    private static HttpHandler answer(String text) {
        return exchange -> LocalMirror.send(exchange, text.getBytes(StandardCharsets.UTF_8));
    }

    private static HttpHandler redirect(String location) {
        return exchange -> {
            exchange.getResponseHeaders().set("Location", location);
            exchange.sendResponseHeaders(308, -1);
        };
    }

    @Test
    void aFileIsDownloadedOnce() throws IOException {
        assertEquals(cache.resolve("egoist/small/rtt.csv"), fetch(Map.of()));
        assertEquals(CONTENT, Files.readString(fetch(Map.of())));
        assertEquals(List.of(PATH), server.requests);
    }

    @Test
    void theCacheIsInTheHomeFolderUnlessAnAbsolutePathIsSet() {
        Map<String, String> environment = Map.of("HOME", cache.toString(), "XDG_CACHE_HOME", "relative");
        DataSets sets = new DataSets(List.of(set), environment, Duration.ZERO, new PrintWriter(Writer.nullWriter()));
        assertEquals(cache.resolve(".cache/egoist/small/rtt.csv"), sets.fetch(set, file));
    }

    @Test
    void aMirrorReplacesSchemeAndHost() throws IOException {
        try (LocalMirror other = new LocalMirror()) {
            other.publish("/below" + PATH, CONTENT);
            assertEquals(CONTENT, Files.readString(fetch(Map.of("EGOIST_DATA_MIRROR", other.address() + "/below/"))));
            assertEquals(List.of(), server.requests);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "mirror", "ftp://127.0.0.1", "http://a b", "http://127.0.0.1:99999"})
    void aMirrorThatIsOffOrInvalidIsNamed(String mirror) throws IOException {
        assertTrue(failure(Map.of("EGOIST_DATA_MIRROR", mirror)).contains("EGOIST_DATA_MIRROR"));
        assertEquals(List.of(), server.requests);
    }

    @Test
    void redirectsAreFollowed() throws IOException {
        try (LocalMirror other = new LocalMirror()) {
            other.publish("/moved", CONTENT);
            server.next.addAll(List.of(redirect("../again"), redirect(other.address() + "/moved")));
            assertEquals(CONTENT, Files.readString(fetch(Map.of())));
            assertEquals(List.of(PATH, "/owner/repository/again"), server.requests);
        }
    }

    @Test
    void endlessRedirectsFail() throws IOException {
        server.next.addAll(Collections.nCopies(20, redirect(PATH)));
        assertTrue(failure(Map.of()).contains("more than 10 redirects"));
    }

    @Test
    void aServerErrorAndATruncatedResponseAreRetried() throws IOException {
        server.next.addAll(List.of(exchange -> exchange.sendResponseHeaders(503, -1), answer("0,10")));
        assertEquals(CONTENT, Files.readString(fetch(Map.of())));
        assertEquals(3, server.requests.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0,11\n10,0\n", "0,1", CONTENT + "more"})
    void wrongContentIsNeverKept(String content) throws IOException {
        server.next.addAll(Collections.nCopies(3, answer(content)));
        String message = failure(Map.of());
        assertTrue(message.contains(content.length() == CONTENT.length() ? "SHA-256" : "10 bytes"), message);
    }

    @Test
    void aMissingFileIsRequestedOnceHoweverOftenItIsNeeded() {
        server.next.add(exchange -> exchange.sendResponseHeaders(404, -1));
        DataSets sets = server.sets(List.of(set), cache, Map.of());
        assertThrows(IllegalArgumentException.class, () -> sets.fetch(set, file));
        assertThrows(IllegalArgumentException.class, () -> sets.fetch(set, file));
        assertEquals(1, server.requests.size());
    }

    @Test
    void aDamagedCopyIsReplaced() throws IOException {
        Files.writeString(fetch(Map.of()), "0,99\n10,0\n");
        assertEquals(CONTENT, Files.readString(fetch(Map.of())));
    }

    @Test
    void offlineTheErrorExplainsHowToSupplyTheFile() throws IOException {
        server.next.addAll(Collections.nCopies(20, exchange -> {
            throw new IOException("the server drops the connection");
        }));
        Path folder = cache.resolve("egoist/small");
        String message = failure(Map.of());
        assertTrue(message.contains("fetch " + file.address()) && message.contains(folder + " as rtt.csv"), message);
        Path supplied = Files.writeString(folder.resolve("rtt.csv"), CONTENT);
        assertEquals(supplied, fetch(Map.of()));
    }

    @Test
    void aProxyGetsTheRequestAndThePassword() throws IOException {
        String login = "Basic " + Base64.getEncoder().encodeToString("me:p@ss+1".getBytes(StandardCharsets.UTF_8));
        try (LocalMirror proxy = new LocalMirror()) {
            proxy.next.addAll(Collections.nCopies(2, exchange -> {
                if (login.equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"))) {
                    answer(CONTENT).handle(exchange);
                } else {
                    exchange.getResponseHeaders().set("Proxy-Authenticate", "Basic realm=\"office\"");
                    exchange.sendResponseHeaders(407, -1);
                }
            }));
            fetch(Map.of("http_proxy", proxy.address().replace("//", "//me:p%40ss+1@")));
            assertEquals(Collections.nCopies(2, server.address() + PATH), proxy.requests);
            assertEquals(List.of(), server.requests);
        }
    }

    @Test
    void anHttpsAddressUsesHttpsProxyAndItsPasswordIsNotShown() throws IOException {
        try (LocalMirror proxy = new LocalMirror()) {
            String message = failure(Map.of(
                    "EGOIST_DATA_MIRROR", server.address().replace("http:", "https:"),
                    "HTTPS_PROXY", proxy.address().replace("//", "//me:secret@")));
            assertTrue(message.contains("through the proxy in HTTPS_PROXY: Unable to tunnel"), message);
            assertFalse(message.contains("secret"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost, 127.0.0.1", "10.0.0.0/8,127.0.0.0/8"})
    void noProxyExemptsAHost(String exempt) throws IOException {
        try (LocalMirror proxy = new LocalMirror()) {
            fetch(Map.of("all_proxy", proxy.address(), "no_proxy", exempt));
            assertEquals(List.of(), proxy.requests);
        }
    }
}
