package egoist.node.doctor;

import com.sun.management.UnixOperatingSystemMXBean;
import egoist.cli.UserError;
import egoist.io.FileTrouble;
import egoist.node.Endpoint;
import egoist.node.HttpProxy;
import egoist.node.NodeSettings;
import egoist.node.address.DnsCache;
import egoist.node.client.RunningNode;
import egoist.node.config.NodeConfig;
import egoist.node.config.Secrets;
import egoist.node.identity.Credentials;
import egoist.node.identity.DeploymentStore;
import egoist.node.identity.Expiry;
import egoist.node.identity.RevocationStore;
import egoist.node.mqtt.MqttSettings;
import egoist.node.state.StoredTime;
import egoist.node.stream.rule.Protocol;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Runs the checks of {@code egoist node doctor}, which test whether a node with a given configuration can work on this
 * machine. The checks cover the node's ports, addresses, bootstrap nodes, data directory and keys, and the system
 * clock. If the node is running, this class also asks it for its current problems. Otherwise it tests the ports by
 * binding them briefly.
 */
public final class Examination {
    /** The name of the check of the node's own port. */
    public static final String TCP_PORT = "TCP port";

    /** The name of the check of the bootstrap addresses. */
    public static final String BOOTSTRAP = "bootstrap";

    private static final int MAX_PARALLEL_ADDRESSES = 64;
    private static final int TIMEOUT_MILLIS = 2000;
    private static final long FEW_DESCRIPTORS = 4096;

    private static final Instant LONG_AGO = Instant.parse("2026-01-01T00:00:00Z");

    private final NodeConfig config;
    private final List<Finding> findings = new ArrayList<>();
    private final @Nullable RunningNode running;

    /** The severity of a finding. */
    public enum Verdict {
        OK,
        NOTE,
        FAILED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The result of one check. */
    public record Finding(Verdict verdict, String what, String text) {}

    /** Prepares the checks; {@code timeout} limits each request to the running node. */
    public Examination(NodeConfig config, Duration timeout) {
        this.config = config;
        this.running = RunningNode.of(config, timeout);
    }

    public List<Finding> findings() {
        if (running == null) {
            tcp(TCP_PORT, config.listen());
            udp();
        } else {
            found(Verdict.OK, "ports", config.listen() + " is in use by " + config.name() + ", which is running");
        }
        addresses();
        bootstraps();
        data();
        secrets();
        clock();
        descriptors();
        mqtt();
        if (running != null) {
            problems(running);
            admission(running.status());
            reach(running);
            relaying(running);
        }
        return findings;
    }

    /**
     * Runs only the checks of the ports, the data directory and the clock, which need no secrets.
     *
     * @param stopping a node that will stop before this one starts, of whose ports only the addresses are checked
     */
    public List<Finding> ofMachine(@Nullable NodeConfig stopping) {
        Set<Integer> own = Stream.ofNullable(stopping)
                .flatMap(other -> Stream.of(ports(other), forwards(other, Protocol.UDP)))
                .flatMap(ports -> ports.values().stream())
                .map(Endpoint::port)
                .collect(Collectors.toSet());
        UnaryOperator<Endpoint> free =
                address -> own.contains(address.port()) ? new Endpoint(address.host(), 0) : address;
        ports(config).forEach((what, address) -> tcp(what, free.apply(address)));
        forwards(config, Protocol.UDP).forEach((what, address) -> udp(what, free.apply(address)));
        if (!own.contains(config.listen().port())) {
            udp();
        }
        data();
        clock();
        return findings;
    }

    /** Returns the TCP ports on which a node listens, by the names of their checks. */
    private static Map<String, Endpoint> ports(NodeConfig config) {
        Map<String, Endpoint> ports = new TreeMap<>(Map.of(TCP_PORT, config.listen()));
        Optional.ofNullable(config.api().listen()).ifPresent(api -> ports.put("api.listen", api));
        Optional.ofNullable(config.mqtt()).ifPresent(mqtt -> ports.put("mqtt", mqtt.listen()));
        Optional.ofNullable(config.streams().socks()).ifPresent(socks -> ports.put("socks", socks));
        ports.putAll(forwards(config, Protocol.TCP));
        return ports;
    }

    private static Map<String, Endpoint> forwards(NodeConfig config, Protocol protocol) {
        Map<String, Endpoint> ports = new TreeMap<>();
        config.streams().forwardedPorts(protocol).stream()
                .filter(forward -> forward.socket() == null)
                .forEach(forward -> ports.put("forward " + forward.listenText(), forward.listen()));
        return ports;
    }

    private void found(Verdict verdict, String what, String text) {
        findings.add(new Finding(verdict, what, text));
    }

    private void tcp(String what, Endpoint address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address.resolve());
            found(Verdict.OK, what, address + " is free");
        } catch (IOException e) {
            found(Verdict.FAILED, what, address + ": " + e.getMessage());
        }
    }

    private void mqtt() {
        MqttSettings mqtt = config.mqtt();
        if (mqtt == null) {
            return;
        }
        if (running == null) {
            tcp("mqtt", mqtt.listen());
        } else if (MessageNotes.mqtt(running.status()).isEmpty()) {
            found(Verdict.NOTE, "mqtt", "the node does not listen on " + mqtt.listen() + "; run 'egoist node reload'");
        } else {
            found(Verdict.OK, "mqtt", MessageNotes.mqtt(running.status()));
        }
        if (config.topics().sources().isEmpty()) {
            found(Verdict.NOTE, "mqtt", "clients get only this node's own messages, because 'topics' is empty");
        }
    }

    private void udp(String what, Endpoint address) {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.bind(address.resolve());
        } catch (IOException e) {
            found(Verdict.FAILED, what, address + ": " + e.getMessage());
        }
    }

    private void udp() {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.bind(config.listen().resolve());
            socket.setSoTimeout(TIMEOUT_MILLIS);
            byte[] bytes = {1};
            InetAddress own = socket.getLocalAddress();
            InetAddress to = own.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : own;
            socket.send(new DatagramPacket(bytes, 1, new InetSocketAddress(to, socket.getLocalPort())));
            socket.receive(new DatagramPacket(new byte[1], 1));
            found(Verdict.OK, "UDP port", config.listen() + " sends and receives");
        } catch (BindException e) {
            found(Verdict.FAILED, "UDP port", config.listen() + ": " + e.getMessage());
        } catch (IOException e) {
            found(Verdict.NOTE, "UDP port", config.listen() + ": " + e.getMessage() + "; probes will go over TCP");
        }
    }

    private void addresses() {
        List<Endpoint> reached = AddressNotes.announced(config);
        List<String> notes = AddressNotes.of(config, reached);
        if (notes.isEmpty()) {
            found(Verdict.OK, "address", "advertised as " + AddressNotes.text(reached));
        }
        notes.forEach(note -> found(Verdict.NOTE, "address", note));
    }

    private void bootstraps() {
        if (config.bootstraps().isEmpty()) {
            found(Verdict.NOTE, BOOTSTRAP, "none given: this node is the first one, or waits for others to connect");
        }
        HttpProxy proxy = config.httpProxy();
        if (proxy != null) {
            findings.addAll(ProxyExamination.findings(proxy, config.bootstraps()));
        }
        // A join token may list members that are gone. Each costs a timeout, so all are tried at once.
        List<CompletableFuture<Finding>> attempts = config.bootstraps().stream()
                .filter(bootstrap -> proxy == null || !proxy.carries(bootstrap))
                .map(bootstrap -> CompletableFuture.supplyAsync(
                        () -> bootstrap(bootstrap), task -> new Thread(task, "examine " + bootstrap).start()))
                .toList();
        attempts.forEach(attempt -> findings.add(attempt.join()));
    }

    private Finding bootstrap(Endpoint bootstrap) {
        String connectError =
                connectError(bootstrap, InetAddress::getAllByName, running == null ? null : config.listen());
        return connectError.isEmpty()
                ? new Finding(Verdict.OK, BOOTSTRAP, bootstrap + " is reachable")
                : new Finding(Verdict.NOTE, BOOTSTRAP, bootstrap + ": " + connectError);
    }

    /**
     * Tries to connect to each address of the host. Returns an empty string on the first success, otherwise the errors.
     *
     * @param listen where this node listens, if it runs; its own answer would prove nothing about the other bootstrap
     *     nodes
     */
    static String connectError(Endpoint bootstrap, DnsCache.Resolver resolver, @Nullable Endpoint listen) {
        try {
            return tryAll(
                    List.of(resolver.lookUp(bootstrap.host())), address -> addressError(bootstrap, address, listen));
        } catch (UnknownHostException e) {
            return "unknown host";
        }
    }

    /** Tries addresses side by side, because each silent one costs a timeout. An empty error means success. */
    static <T> String tryAll(List<T> addresses, Function<T, String> error) {
        ExecutorService threads = Executors.newFixedThreadPool(MAX_PARALLEL_ADDRESSES);
        try {
            List<CompletableFuture<String>> attempts = addresses.stream()
                    .map(address -> CompletableFuture.supplyAsync(() -> error.apply(address), threads))
                    .toList();
            StringJoiner errors = new StringJoiner("; ");
            for (CompletableFuture<String> attempt : attempts) {
                if (attempt.join().isEmpty()) {
                    return "";
                }
                errors.add(attempt.join());
            }
            return errors.toString();
        } finally {
            threads.shutdownNow();
        }
    }

    private static String addressError(Endpoint bootstrap, InetAddress address, @Nullable Endpoint listen) {
        String label = Endpoint.isNumeric(bootstrap.host()) ? "" : address.getHostAddress() + ": ";
        try (Socket socket = new Socket()) {
            if (listen != null && listen.port() == bootstrap.port() && listensOn(listen, address)) {
                return label + "this node's own address";
            }
            socket.connect(new InetSocketAddress(address, bootstrap.port()), TIMEOUT_MILLIS);
            return "";
        } catch (IOException e) {
            return label + e.getMessage();
        }
    }

    private static boolean listensOn(Endpoint listen, InetAddress address) throws IOException {
        InetAddress bound = InetAddress.getByName(listen.host());
        return bound.isAnyLocalAddress()
                ? address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null
                : bound.equals(address);
    }

    private void data() {
        Path directory = config.dataDirectory();
        if (Files.notExists(directory)) {
            missingData(directory);
            return;
        }
        try {
            Path file = Files.createTempFile(directory, "doctor", ".tmp");
            try {
                Files.writeString(file, "an empty file would fit on a full disk");
            } finally {
                Files.delete(file);
            }
            found(Verdict.OK, "data", directory + " can be written");
        } catch (IOException e) {
            found(Verdict.FAILED, "data", directory + " cannot be written: " + FileTrouble.reason(e));
        }
    }

    /** Checks that a missing data directory could be created, without creating it. */
    private void missingData(Path directory) {
        Path above = directory.toAbsolutePath().getParent();
        while (above != null && Files.notExists(above)) {
            above = above.getParent();
        }
        if (above != null && Files.isDirectory(above) && Files.isWritable(above)) {
            found(Verdict.OK, "data", directory + " does not exist yet and can be created");
        } else {
            found(Verdict.FAILED, "data", directory + " cannot be created: " + above + " cannot be written");
        }
    }

    private void secrets() {
        Verdict verdict = SecurityNotes.isChosen(config) ? Verdict.NOTE : Verdict.FAILED;
        SecurityNotes.ofAdmission(config).forEach(note -> found(verdict, "secrets", note));
        for (Path file : SecretModes.exposed(config)) {
            found(
                    SecretModes.isReachable(file) ? Verdict.FAILED : Verdict.NOTE,
                    "secrets",
                    String.valueOf(Secrets.exposure(file)));
        }
        try {
            Credentials certified = Secrets.certificates(config);
            if (certified != null) {
                certificate(certified);
                signedFiles(certified);
            } else if (config.security().keyStore() != null) {
                found(Verdict.OK, "certificate", "the key store holds " + Secrets.identity(config));
            } else {
                Secrets.check(config);
            }
        } catch (IOException e) {
            found(
                    Verdict.FAILED,
                    config.security().keyStore() == null ? "secrets" : "certificate",
                    FileTrouble.text(e));
        }
    }

    /**
     * Reports unusable files of deployments and revocation lists, unless the node is running and reports them itself.
     * The files need no repair, because other members send them again.
     */
    private void signedFiles(Credentials certified) throws IOException {
        Path directory = config.dataDirectory();
        List<IOException> problems = new ArrayList<>();
        if (running == null && Files.isReadable(directory)) {
            DeploymentStore.read(List.of(directory), config.overlay(), certified.authorities(), problems);
            RevocationStore.read(directory, certified.authorities(), problems);
        }
        problems.forEach(problem -> found(Verdict.NOTE, "data", FileTrouble.text(problem)));
    }

    /** Adds the problems that the node reports. They overrule a check of the same name that found nothing. */
    private void problems(RunningNode node) {
        for (JsonNode problem : node.status().path("problems")) {
            String cause = problem.path("cause").asString();
            String text = problem.path("text").asString();
            findings.removeIf(finding ->
                    finding.text().equals(text) || (finding.what().equals(cause) && finding.verdict() == Verdict.OK));
            found(problem.path("blocking").asBoolean() ? Verdict.FAILED : Verdict.NOTE, cause, text);
        }
    }

    private void admission(JsonNode status) {
        if (status.has("notReady")) {
            found(
                    Verdict.NOTE,
                    "ready",
                    "the node is not ready: " + status.path("notReady").asString());
        }
        for (JsonNode refusal : status.path("refusals")) {
            String text = refusal.path("address").asString() + ": "
                    + refusal.path("text").asString();
            if (status.has("notReady") && refusal.path("reason").asString().endsWith("view")) {
                found(
                        Verdict.FAILED,
                        "refused",
                        text + ". Set 'protocol.view: " + config.recipe().view().other()
                                + "' here, and restart the node");
            } else {
                found(Verdict.NOTE, "refused", text);
            }
        }
    }

    private void reach(RunningNode node) {
        String summary = ReachNotes.summary(node.status());
        if (!summary.isEmpty()) {
            found(ReachNotes.isCutOff(node.status()) ? Verdict.NOTE : Verdict.OK, "reach", summary);
        }
        boolean detected = node.status().path("hidden").asBoolean() && config.hidden() == NodeSettings.Hidden.AUTO;
        if (detected && AddressNotes.isSetToRelay(config)) {
            found(Verdict.NOTE, "reach", AddressNotes.HIDDEN_RELAY);
        }
        ReachNotes.warnings(node.status()).forEach(warning -> found(Verdict.NOTE, "reach", warning));
        List<String> lost = ReachNotes.lost(node.status());
        lost.forEach(member -> found(Verdict.NOTE, "lost", member));
        if (!lost.isEmpty()) {
            found(
                    Verdict.NOTE,
                    "lost",
                    "if a member is gone for good, run 'egoist node members --forget NAME'; * in NAME matches any text");
        }
        DegreeNotes.unreached(config.recipe(), node.status()).forEach(note -> found(Verdict.NOTE, "links", note));
    }

    private void relaying(RunningNode node) {
        try {
            String gain = node.relayGain();
            if (!gain.isEmpty()) {
                found(Verdict.OK, "relaying", gain);
            }
        } catch (UserError e) {
            found(Verdict.NOTE, "relaying", "not known: " + e.getMessage());
        }
    }

    private void clock() {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        boolean wrong = now.isBefore(LONG_AGO);
        Instant stored = StoredTime.in(config.dataDirectory());
        if (!wrong && running == null && stored.isAfter(now.plus(Duration.ofDays(1)))) {
            found(
                    Verdict.NOTE,
                    "clock",
                    now + " is before this node's last run, at " + stored + ": the clock is behind, or was ahead then");
        } else {
            found(wrong ? Verdict.FAILED : Verdict.OK, "clock", now + (wrong ? " is in the past" : ""));
        }
    }

    private void descriptors() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            long limit = unix.getMaxFileDescriptorCount();
            boolean few = limit < FEW_DESCRIPTORS;
            String text = limit + " can be open" + (few ? "; raise the limit (ulimit -n) for large overlays" : "");
            found(few ? Verdict.NOTE : Verdict.OK, "files", text);
        }
    }

    private void certificate(Credentials certified) {
        Optional<String> refusal = Expiry.refusal(certified);
        Optional<String> warning = Expiry.of(certified).warning(certified.now());
        Verdict verdict = refusal.isPresent() ? Verdict.FAILED : warning.isPresent() ? Verdict.NOTE : Verdict.OK;
        found(
                verdict,
                "certificate",
                refusal.or(() -> warning)
                        .orElse("certificate of " + certified.identity().name() + " expires " + certified.expiry()));
    }
}
