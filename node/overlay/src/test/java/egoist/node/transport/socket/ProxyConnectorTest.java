package egoist.node.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.HttpProxy;
import egoist.node.address.DnsCache;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.rig.TestProxy;
import egoist.node.rig.TestService;
import egoist.node.transport.HopConnections;
import egoist.node.transport.socket.ProxyException.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ProxyConnectorTest {
    /** The example of RFC 7617. */
    private static final String ALADDIN = "QWxhZGRpbjpvcGVuIHNlc2FtZQ==";

    private final DnsCache names = new DnsCache(InetAddress::getAllByName);

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        names.close();
    }

    private ProxyConnector connector(Endpoint proxy, Path credentials) {
        return new ProxyConnector(new HttpProxy(proxy, credentials, List.of()), names, System::nanoTime);
    }

    private static Socket call(ProxyConnector connector, Endpoint... targets) throws ProxyException {
        return connector.call(new ArrayList<>(List.of(targets)), InetAddress.getLoopbackAddress(), Await.DEADLINE);
    }

    @Test
    void aSilentAndARefusedDestinationDoNotHideTheOneThatWorks() throws IOException {
        try (TestService echo = new TestService(TestService.Work::echo);
                TestProxy proxy = new TestProxy(request -> request.contains("silent")
                        ? ""
                        : request.contains("[::2]")
                                ? "HTTP/1.1 503 No\r\n\r\n"
                                : "HTTP/1.1 100 Go\n\n" + TestProxy.OPEN);
                Socket tunnel = call(
                        connector(proxy.address(), null),
                        new Endpoint("silent.invalid", 1),
                        new Endpoint("::2", 1),
                        new Endpoint("good.invalid", echo.port()))) {
            tunnel.getOutputStream().write(7);
            assertEquals(7, tunnel.getInputStream().read());
            assertTrue(proxy.requests.stream().noneMatch(request -> request.contains("Authorization")));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP/1.1 407 No~Proxy-Authenticate: Basic realm=x~~ | AUTHENTICATION | set http-proxy.credentials-file",
                "HTTP/1.1 407 No~Proxy-Authenticate: NTLM~~ | AUTHENTICATION | demands NTLM authentication",
                "HTTP/1.0 403 Forbidden~~ | FORBIDDEN | allow CONNECT to port 61223",
                "HTTP/1.1 503 Connection refused~~ | UNREACHABLE | cannot connect to n1.invalid:61223 (503",
                "SSH-2.0-OpenSSH~ | UNUSABLE | does not answer in HTTP",
                "HTTP/9~~ | UNUSABLE | does not answer in HTTP"
            })
    void aFailureNamesItsCause(String reply, Kind kind, String text) throws IOException {
        try (TestProxy proxy = new TestProxy(request -> reply.replace("~", "\r\n"))) {
            ProxyException failure = assertThrows(
                    ProxyException.class, () -> call(connector(proxy.address(), null), Endpoint.parse("n1.invalid")));
            assertEquals(kind, failure.kind());
            assertTrue(failure.getMessage().contains(text), failure.getMessage());
        }
    }

    @Test
    void aStoppedProxyDoesNotLookLikeAStoppedNode() {
        ProxyException failure = assertThrows(
                ProxyException.class,
                () -> call(connector(Loopback.freeEndpoint(), null), Endpoint.parse("n1.invalid")));
        assertEquals(Kind.UNUSABLE, failure.kind());
        assertFalse(HopConnections.isNotListening(failure));
    }

    @Test
    void aWrongPasswordIsNotRepeatedAndACorrectedOneWorksAtOnce() throws IOException {
        Path file = Files.writeString(directory.resolve("credentials"), "Aladdin:wrong\n");
        try (TestService echo = new TestService(TestService.Work::echo);
                TestProxy proxy =
                        new TestProxy(request -> request.contains("\r\nProxy-Authorization: Basic " + ALADDIN + "\r\n")
                                ? TestProxy.OPEN
                                : "HTTP/1.1 407 No\r\n\r\n")) {
            ProxyConnector connector = connector(proxy.address(), file);
            Endpoint target = new Endpoint("n1.invalid", echo.port());
            for (int attempt = 0; attempt < 3; attempt++) {
                assertTrue(assertThrows(ProxyException.class, () -> call(connector, target))
                        .getMessage()
                        .contains("rejects the user or password"));
            }
            assertEquals(1, proxy.requests.size());
            Files.writeString(file, "Aladdin:open sesame\n");
            call(connector, target).close();
        }
    }

    @ParameterizedTest
    @CsvSource({"ann:old, '[0, 1, 5, 21, 81, 141]'", "'ann:old ', '[0, 0, 1, 5, 21, 81, 141]'"})
    void thePauseAfterARejectionGrows(String line, String minutes) throws IOException {
        Path file = Files.writeString(directory.resolve("credentials"), line);
        AtomicLong minute = new AtomicLong();
        List<Long> sent = new CopyOnWriteArrayList<>();
        try (TestProxy proxy = new TestProxy(request -> {
            sent.add(minute.get());
            return "HTTP/1.1 407 No\r\n\r\n";
        })) {
            ProxyConnector connector = new ProxyConnector(
                    new HttpProxy(proxy.address(), file, List.of()),
                    names,
                    () -> TimeUnit.MINUTES.toNanos(minute.get()));
            for (; minute.get() < 150; minute.incrementAndGet()) {
                assertEquals(Kind.AUTHENTICATION, failure(connector, Endpoint.parse("n1.invalid")));
            }
        }
        assertEquals(minutes, sent.toString());
    }

    @Test
    void aSlowRejectionCostsOneAttemptForAllAddresses() throws IOException {
        Path file = Files.writeString(directory.resolve("credentials"), "ann:old");
        AtomicLong nanos = new AtomicLong();
        Semaphore clockReads = new Semaphore(0);
        try (TestProxy proxy = new TestProxy(request -> {
            if (nanos.compareAndSet(0, TimeUnit.SECONDS.toNanos(2))) {
                clockReads.drainPermits();
                clockReads.acquireUninterruptibly(20); // the connector has seen that the head start is over
            }
            return "HTTP/1.1 407 No\r\n\r\n";
        })) {
            ProxyConnector connector =
                    new ProxyConnector(new HttpProxy(proxy.address(), file, List.of()), names, () -> {
                        clockReads.release();
                        return nanos.get();
                    });
            assertThrows(
                    ProxyException.class,
                    () -> call(connector, Endpoint.parse("a.invalid"), Endpoint.parse("b.invalid")));
            assertEquals(1, proxy.requests.size());
        }
    }

    @Test
    void aSilentDestinationDelaysOtherRequestsOnlyOnce() throws ProxyException {
        AtomicLong nanos = new AtomicLong();
        ProxyLogin login = new ProxyLogin("Aladdin:open sesame", nanos::get);
        assertEquals(ALADDIN, login.take());
        assertNull(login.take());
        nanos.set(TimeUnit.SECONDS.toNanos(3));
        assertEquals(ALADDIN, login.take());
        assertEquals(ALADDIN, login.take());
    }

    /** The first proxy expects the space, and the second does not. */
    @ParameterizedTest
    @CsvSource({"QWxhZGRpbjpvcGVuIHNlc2FtZSA=, 2", ALADDIN + ", 3"})
    void aTrailingSpaceIsSentUnlessTheProxyRejectsIt(String expected, int requests) throws IOException {
        Path file = Files.writeString(directory.resolve("credentials"), "Aladdin:open sesame \r\n");
        try (TestService echo = new TestService(TestService.Work::echo);
                TestProxy proxy = new TestProxy(
                        request -> request.contains(expected) ? TestProxy.OPEN : "HTTP/1.1 407 No\r\n\r\n")) {
            ProxyConnector connector = connector(proxy.address(), file);
            call(connector, new Endpoint("n1.invalid", echo.port())).close();
            call(connector, new Endpoint("n1.invalid", echo.port())).close();
            assertEquals(requests, proxy.requests.size());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http://proxy, proxy:80",
        "HTTP://proxy:/, proxy:80",
        "http://[::1]/, [::1]:80",
        "proxy:3128, proxy:3128"
    })
    void theDefaultPortOfAUrlIs80(String url, String address) {
        assertEquals(Endpoint.parse(address), HttpProxy.parseAddress(url));
    }

    @Test
    void tinyproxyChecksThePasswordAndThePort() throws Exception {
        Path program = Path.of("/usr/bin/tinyproxy");
        Assumptions.assumeTrue(Files.isExecutable(program), "there is no tinyproxy here");
        Endpoint at = Loopback.freeEndpoint();
        Path file = Files.writeString(directory.resolve("credentials"), "ann:wrong\n");
        try (TestService echo = new TestService(TestService.Work::echo)) {
            Path settings = Files.writeString(
                    directory.resolve("tinyproxy.conf"),
                    "Listen 127.0.0.1\nPort " + at.port() + "\nBasicAuth ann right\nConnectPort " + echo.port() + "\n");
            Process process = new ProcessBuilder(program.toString(), "-d", "-c", settings.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                ProxyConnector connector = connector(at, file);
                Endpoint target = new Endpoint(Loopback.HOST, echo.port());
                Await.until("tinyproxy", () -> failure(connector, target) == Kind.AUTHENTICATION, () -> process);
                Files.writeString(file, "ann:right\n");
                assertEquals(Kind.FORBIDDEN, failure(connector, Loopback.freeEndpoint()));
                try (Socket tunnel = call(connector, target)) {
                    tunnel.getOutputStream().write(7);
                    assertEquals(7, tunnel.getInputStream().read());
                }
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private static Kind failure(ProxyConnector connector, Endpoint target) {
        return assertThrows(ProxyException.class, () -> call(connector, target)).kind();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void credentialsMayComeFromAWindowsEditor(String charset) throws IOException {
        Path file = Files.writeString(
                directory.resolve("credentials"), "\uFEFFAladdin:open sesame\r\n", Charset.forName(charset));
        assertEquals(
                ALADDIN, ProxyConnector.credentials(new HttpProxy(Endpoint.parse("proxy.invalid:1"), file, List.of())));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.200.3.4, false",
        "10.0.0.0/8, 11.0.0.1, true",
        "192.168.1.128/25, 192.168.1.127, true",
        "0.0.0.0/0, 8.8.8.8, false",
        "0.0.0.0/0, ::1, true",
        "fd00::/8, fd12::1, false",
        "[::1]:61223, 0:0:0:0:0:0:0:1, false",
        "10.0.0.0/8, 10.example, true",
        "0.1, 10.0.0.1, true",
        ".Lab.example, n1.lab.example., false",
        "lab.example, slab.example, true",
        "lab.example:443, lab.example, true",
        "*, n1, false"
    })
    void exceptionsCoverDomainsAddressesAndRanges(String entry, String host, boolean carried) {
        HttpProxy proxy = new HttpProxy(Endpoint.parse("proxy.invalid:1"), null, List.of(entry));
        assertEquals(carried, proxy.carries(new Endpoint(host, Endpoint.DEFAULT_PORT)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://ann:secret@proxy:3128", "https://secret:3128", "socks5://secret:1080", "secret"})
    void anUnsupportedAddressIsRefusedWithoutRepeatingIt(String url) {
        assertFalse(assertThrows(IllegalArgumentException.class, () -> HttpProxy.parseAddress(url))
                .getMessage()
                .contains(url));
    }
}
