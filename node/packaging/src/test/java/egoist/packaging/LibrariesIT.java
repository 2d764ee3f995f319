package egoist.packaging;

import static egoist.packaging.Installation.said;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The archive's jars hold only parts of some libraries, whereas all other tests have them whole. These tests follow the
 * references between classes, and use each feature that could load more by reflection.
 */
class LibrariesIT {
    private static final Pattern TRIMMED_CLASS =
            Pattern.compile("(?:org/bouncycastle|org/apache/commons|io/micrometer|io/prometheus)/[\\w/$]+");

    /** Links each peer to the next ones. Its measure of centrality needs a further library of JGraphT's. */
    private static final String POLICY = """
        import egoist.protocol.overlay.*;
        import egoist.protocol.policy.*;
        import org.jgrapht.alg.scoring.ApBetweennessCentrality;
        import org.jgrapht.graph.*;

        public record Next() implements WiringPolicy {
            public Wiring choose(WiringProblem problem) {
                var graph = new SimpleGraph<Integer, DefaultEdge>(DefaultEdge.class);
                graph.addVertex(0);
                int step = STEP + new ApBetweennessCentrality<>(graph, false, 20).getVertexScore(0).intValue();
                return Wiring.of((problem.self() + 1) % 8, (problem.self() + step) % 8);
            }
        }
        """;

    private static final String WITH_LIBRARIES = """
        import egoist.protocol.overlay.*;
        import egoist.protocol.policy.*;

        public record Keys() implements WiringPolicy {
            public Keys {
                %s
                for (Class<?> type : new Class<?>[] {%s}) {
                    if (type.getClassLoader() != Keys.class.getClassLoader()) {
                        throw new IllegalStateException(type + " is the node's");
                    }
                }
                OverlayGraphView.class.asSubclass(org.jgrapht.Graph.class);
            }

            public Wiring choose(WiringProblem problem) {
                return problem.current();
            }
        }
        """;

    private static final String LISTED_JARS =
            "(bc(prov|pkix|util)|commons-(text|lang3)|micrometer|prometheus|netty|sqlite|jgrapht|slf4j).*\\.jar";

    /** For each trimmed library, a statement that goes beyond the parts that the node uses. */
    private static final List<String> BEYOND_THE_NODES_PARTS = List.of(
            "org.bouncycastle.asn1.x9.ECNamedCurveTable.getByName(\"secp256k1\").getG()",
            "new org.bouncycastle.jce.provider.BouncyCastleProvider()",
            "new org.apache.commons.text.similarity.CosineDistance().apply(\"a b\", \"a c\")",
            "new io.netty.channel.local.LocalChannel().config()",
            "new io.micrometer.core.instrument.binder.db.DatabaseTableMetrics(null, \"a\", \"b\", null)",
            "org.sqlite.SQLiteJDBCLoader.getVersion()");

    /** One class of each of those libraries, which must come from the policy's own jars. */
    private static final List<String> TRIMMED = List.of(
            "org.bouncycastle.asn1.ASN1Object",
            "org.bouncycastle.cert.X509CertificateHolder",
            "org.apache.commons.text.similarity.LevenshteinDistance",
            "io.micrometer.core.instrument.Tag",
            "io.prometheus.metrics.model.snapshots.Labels",
            "io.netty.buffer.ByteBuf",
            "org.sqlite.SQLiteConfig");

    private static Installation installed;

    @TempDir
    private Path folder;

    @BeforeAll
    static void unpack() throws Exception {
        installed = Installation.unpack(LibrariesIT.class);
    }

    @Test
    void theArchiveHasUnderFortyMegabytes() throws IOException {
        long bytes = Files.size(installed.archive());
        assertTrue(bytes < 40_000_000, bytes + " bytes");
    }

    /** A file at the root of a jar, such as logback.xml, would configure the program that depends on it. */
    @Test
    void onlyTheCommandConfiguresTheLog() throws IOException {
        try (ZipFile command =
                new ZipFile(installed.home().resolve("lib/egoist-node.jar").toFile())) {
            assertTrue(command.getEntry("logback.xml") != null);
        }
        for (String module : List.of("node", "sim")) {
            try (Stream<Path> files = Files.list(Installation.ROOT.resolve(module + "/target"));
                    ZipFile jar = new ZipFile(files.filter(file -> file.getFileName()
                                    .toString()
                                    .matches("egoist-" + module + "-[\\d.]+(-SNAPSHOT)?\\.jar"))
                            .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                            .orElseThrow()
                            .toFile())) {
                assertEquals(
                        List.of(),
                        jar.stream()
                                .map(ZipEntry::getName)
                                .filter(name -> name.matches("[^/]+\\.(xml|properties)|.*services/org.slf4j.*"))
                                .toList());
            }
        }
    }

    /** A class counts as missing if the whole libraries, which are on this test's class path, have it. */
    @Test
    void theNodeHasEveryClassThatItCanReach() throws IOException {
        Set<String> missing = new TreeSet<>();
        Set<String> reached = new HashSet<>();
        try (ZipFile jar =
                new ZipFile(installed.home().resolve("lib/egoist-node.jar").toFile())) {
            Deque<ZipEntry> next = new ArrayDeque<>(jar.stream()
                    .filter(entry -> entry.getName().matches("(egoist|org/jgrapht)/.*\\.class"))
                    .toList());
            while (!next.isEmpty()) {
                Matcher names = TRIMMED_CLASS.matcher(
                        new String(jar.getInputStream(next.pop()).readAllBytes(), ISO_8859_1));
                while (names.find()) {
                    String file = names.group() + ".class";
                    if (!reached.add(file) || ClassLoader.getSystemResource(file) == null) {
                        continue;
                    }
                    if (jar.getEntry(file) == null) {
                        missing.add(file);
                    } else {
                        next.add(jar.getEntry(file));
                    }
                }
            }
        }
        assertTrue(reached.contains("org/bouncycastle/math/ec/rfc8032/Ed25519.class"), "no reference was followed");
        assertEquals(Set.of(), missing, "classes that the filters in node/pom.xml must keep");
    }

    /** The policy also brings JGraphT, whose graphs it must still be able to exchange with Egoist. */
    @Test
    void aPolicyOnANodeGetsTheWholeLibrariesThatItLists() throws Exception {
        String jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> Path.of(jar).getFileName().toString().matches(LISTED_JARS))
                .collect(Collectors.joining("', '", "['", "']"));
        String uses = BEYOND_THE_NODES_PARTS.stream().collect(Collectors.joining(";\n", "", ";"));
        String classes = TRIMMED.stream().collect(Collectors.joining(".class, ", "", ".class"));
        Files.writeString(folder.resolve("Keys.java"), WITH_LIBRARIES.formatted(uses, classes));
        Files.writeString(folder.resolve("overlay.key"), "a key that only this test knows, and that is long enough");
        Files.writeString(
                folder.resolve("node.yaml"),
                "{name: server, security: {overlay-key-file: overlay.key}, policy: {policy: Keys.java, jars: " + jars
                        + "}}");
        installed.egoist(folder, "node", "config", "check");
    }

    @Test
    void aMachineJoinsWithACertificateAndIsRemoved() throws Exception {
        Path server = Files.createDirectory(folder.resolve("server"));
        Path laptop = Files.createDirectory(folder.resolve("laptop"));
        Path token = folder.resolve("token");
        String api = freeAddress();
        said(
                setUp(server, api, "invite", "--name=server", "--for=laptop", "--topics=news from all")
                        .redirectErrorStream(false)
                        .redirectOutput(token.toFile())
                        .redirectError(ProcessBuilder.Redirect.INHERIT),
                0);
        List<Process> nodes = new ArrayList<>();
        try {
            nodes.add(start(server, "advertised as", "node", "start"));
            said(setUp(laptop, freeAddress(), "join").redirectInput(token.toFile()), 0);
            nodes.add(start(laptop, "advertised as", "node", "start"));
            installed.egoist(laptop, "node", "status", "--wait=300");
            installed.egoist(laptop, "node", "publish", "--durable", "news", "hello");
            URI page = URI.create("http://" + api + "/metrics");
            try (InputStream in = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                String metrics = new String(in.readAllBytes(), ISO_8859_1);
                for (String name : List.of("egoist_tls_handshakes", "jvm_memory_used", "process_uptime", "_bucket{")) {
                    assertTrue(metrics.contains(name), name + " is not in " + metrics);
                }
            }
            String advice = said(installed.command(server, "node", "config", "check", "--set=polisy=k-random"), 2);
            assertTrue(advice.contains("did you mean 'policy'"), advice);
            installed.egoist(server, "node", "remove", "laptop");
        } finally {
            for (Process node : nodes) {
                node.destroyForcibly().waitFor();
            }
        }
    }

    private static ProcessBuilder setUp(Path machine, String api, String... words) throws IOException {
        ProcessBuilder builder = installed.command(machine, "node");
        builder.command().addAll(List.of(words));
        builder.command().addAll(List.of("--no-start", "--listen=" + freeAddress(), "--api.listen=" + api));
        return builder;
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    /** Starts a command, and waits until it has printed a text. */
    private static Process start(Path where, String text, String... arguments) throws Exception {
        Path log = where.resolve("output");
        Process process =
                installed.command(where, arguments).redirectOutput(log.toFile()).start();
        await(process, log, () -> Files.readString(log, ISO_8859_1).contains(text));
        return process;
    }

    private static void await(Process process, Path log, Callable<Boolean> condition) throws Exception {
        for (int tenths = 0; !condition.call(); tenths++) {
            if (!process.isAlive() || tenths > 6_000) {
                process.destroyForcibly();
                throw new AssertionError("the command has ended or hangs:\n" + Files.readString(log, ISO_8859_1));
            }
            Thread.sleep(100);
        }
    }

    @Test
    void aStudyIsTestedAndDrawnInEveryFormat() throws Exception {
        Files.writeString(folder.resolve("s.yaml"), "{peers: 8, k: 2, seeds: 3, policies: [k-random, best-response]}");
        String ranking = installed.egoist(folder, "sim", "run", "s.yaml", "--quiet", "--out=s");
        assertTrue(ranking.contains("+-") && ranking.matches("(?s).* <?0\\.\\d{3} .*"), ranking);
        Map<String, String> marks = Map.of("png", "IEND", "svg", "</svg>", "pdf", "/FontFile2", "graphml", "<edge ");
        for (Map.Entry<String, String> mark : marks.entrySet()) {
            installed.egoist(folder, "sim", "plot", "s", "--format=" + mark.getKey());
            Path plot = files(folder.resolve("s/plots"), mark.getKey()).get(0);
            assertTrue(Files.readString(plot, ISO_8859_1).contains(mark.getValue()), plot.toString());
        }
    }

    private static List<Path> files(Path directory, String ending) throws IOException {
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    @Test
    void aSpreadsheetIsRead() throws Exception {
        Path file = Installation.ROOT.resolve("sim/data/src/test/resources/tables/two-sheets.xlsx");
        String summary = installed.egoist(folder, "sim", "data", file.toString());
        assertTrue(summary.contains("March"), summary);
    }

    @Test
    void anInterruptedRunContinuesFromItsCheckpoint() throws Exception {
        Files.writeString(
                folder.resolve("s.yaml"),
                "{mode: protocol, peers: 8, k: 2, seeds: 1, policies: [k-random], duration: 300d}");
        Path log = folder.resolve("output");
        String[] run = {"sim", "run", "s.yaml", "--out=s", "--checkpoint-every=1s"};
        Process first =
                installed.command(folder, run).redirectOutput(log.toFile()).start();
        await(first, log, () -> !files(folder.resolve("s/cells"), ".checkpoint").isEmpty());
        first.destroyForcibly().waitFor();
        start(folder, "resumes from a checkpoint", run).destroyForcibly().waitFor();
    }

    /** Only a launcher with real jars caches a compiled policy. */
    @Test
    void aJavaPolicyUsesJGraphTAndIsCompiledAgainAfterAnEdit() throws Exception {
        Files.writeString(folder.resolve("s.yaml"), "{peers: 8, k: 2, seeds: 1, policies: [Next.java]}");
        String first = linksWithStep(2);
        assertNotEquals(first, linksWithStep(3));
        assertEquals(first, linksWithStep(2));
    }

    private String linksWithStep(int step) throws Exception {
        Files.writeString(folder.resolve("Next.java"), POLICY.replace("STEP", Integer.toString(step)));
        installed.egoist(folder, "sim", "run", "s.yaml", "--allow-programs", "--force", "--quiet", "--out=s");
        return Files.readString(folder.resolve("s/wirings.csv"));
    }
}
