package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeCli;
import egoist.node.demo.DevFolder;
import egoist.node.demo.DevNodes;
import egoist.node.demo.RecipeSettings;
import egoist.node.http.StatusServer;
import egoist.node.http.Token;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.sim.cli.SimCli;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Studies running nodes with partial views with the simulator's commands. */
@Tag("slow")
@Timeout(900)
class PartialOverlayStudyTest {
    private static final int NODES = 6;

    @TempDir
    private Path folder;

    private String home;

    /** The simulator asks a node through the launcher, whose stand-in runs the node under test. */
    @BeforeEach
    void install() throws IOException {
        home = System.setProperty("egoist.home", folder.toString());
        Files.copy(
                Path.of("../../scenarios/what-if.yaml"),
                Files.createDirectory(folder.resolve("scenarios")).resolve("what-if.yaml"));
        Files.writeString(
                folder.resolve("egoist"),
                "shift; exec '%s' -XX:TieredStopAtLevel=1 -cp '%s' %s \"$@\"\n"
                        .formatted(
                                Path.of(System.getProperty("java.home"), "bin", "java"),
                                System.getProperty("java.class.path"),
                                NodeCli.class.getName()));
    }

    @AfterEach
    void restore() {
        if (home == null) {
            System.clearProperty("egoist.home");
        } else {
            System.setProperty("egoist.home", home);
        }
    }

    @Test
    void aRecordingAndWhatIfSimulateTheOverlaysOwnView() throws Exception {
        Map<String, String> protocol = new TreeMap<>(PeerConfig.nodeDefaults());
        protocol.put("view", "partial");
        PeerRecipe recipe = new PeerRecipe(4, "bitcoin", Map.of(), "delay", protocol);
        Path token = folder.resolve("api.token");
        try (DevNodes nodes = new DevNodes(new DevFolder(Files.createDirectory(folder.resolve("nodes"))), recipe)) {
            join(nodes);
            Node first = nodes.running().get(0);
            try (StatusServer server = StatusServer.start(
                    new Endpoint("127.0.0.1", 0), first, RecipeSettings.about(first), Token.keptIn(token))) {
                String api = "--api=127.0.0.1:" + server.port();
                record(api, token);
                whatIf(api);
            }
        }
    }

    private static void join(DevNodes nodes) throws Exception {
        for (int started = 0; started < NODES; started++) {
            nodes.add();
        }
        nodes.connect();
        while (!nodes.running().stream()
                .allMatch(node -> node.status().ready() && node.members().size() == NODES)) {
            Thread.sleep(200);
        }
    }

    private void record(String api, Path token) throws IOException {
        Path recording = folder.resolve("recording");
        sim("record", api, "--token-file=" + token, "--for=15s", "--timeout=120", "--out=" + recording);
        Path scenario = recording.resolve("scenario.yaml");
        String text = Files.readString(scenario);
        assertTrue(text.contains("view: partial") && text.contains("peers: " + NODES), text);
        assertFalse(text.contains("ring:"), text);
        sim("run", scenario.toString(), "--set=seeds=1", "--out=" + folder.resolve("replayed"));
    }

    private void whatIf(String api) throws IOException {
        Path advice = folder.resolve("advice");
        sim("what-if", api, "--timeout=120", "--set=seeds=2", "--out=" + advice);
        List<String> policies = ResultFolder.open(advice).summary().stream()
                .map(row -> row.policy())
                .toList();
        assertTrue(policies.containsAll(List.of("today", "bitcoin", "bounded-best-response")), policies::toString);
        assertFalse(policies.contains("balanced-best-response"), policies::toString);
    }

    private static void sim(String... arguments) {
        StringWriter printed = new StringWriter();
        int code = SimCli.commandLine(null)
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute(arguments);
        System.out.println(printed);
        assertEquals(0, code, printed::toString);
    }
}
