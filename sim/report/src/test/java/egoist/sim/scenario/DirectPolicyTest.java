package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.ForwardingRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The policy {@code direct} has no relays, whatever runs on its links. */
class DirectPolicyTest {
    private static final ScenarioReader READER = new ScenarioReader();

    @TempDir
    private Path folder;

    /** Runs three peers, of which the outer two are 200 ms apart and 10 ms from the third. */
    private Map<String, Double> onTriangle(SmallRun.Kind kind, String setting) throws IOException {
        Path file = Files.writeString(folder.resolve("rtt.csv"), "0,20,400\n20,0,20\n400,20,0\n");
        String latency = "network.latency={model: matrix, file: '" + file + "', choose: first, missing: none}";
        return SmallRun.of(READER, kind, List.of("peers=3", "k=2", "policies=direct", latency), setting)
                .numbers();
    }

    @Test
    void noApplicationRelaysUnderDirect() throws IOException {
        List<String> rules = List.copyOf(ForwardingRules.withPieceRules().names());
        String entries = rules.stream()
                .map(rule -> "{application: propagation, validation: 0s, as: " + rule + ", forwarding: " + rule + "}")
                .collect(Collectors.joining(", "));
        Map<String, Double> numbers = onTriangle(
                SmallRun.Kind.GAME,
                "applications=[{application: propagation, validation: 0s}, updates, disjoint-paths, multipath, "
                        + entries + "]");
        double direct = (200 + 10 + 200) / 3.0;
        assertEquals(direct, numbers.get("propagation-p99-ms:"), 1e-9);
        assertEquals(direct, numbers.get("tree/propagation-p99-ms:"), 1e-9);
        assertEquals(200, numbers.get("update-latency-p95-ms:"));
        assertEquals(1, numbers.get("edge-disjoint-paths:"));
        assertEquals(1, numbers.get("multipath-gain:"));
        rules.forEach(rule -> assertTrue(!(numbers.get(rule + "/propagation-p99-ms:") < direct - 1e-9), rule));
    }

    @Test
    void noPublishedMessageIsRelayedUnderDirect() throws IOException {
        for (String rule : List.of("flood", "tree", "flood, repair: false", "tree, repair: false")) {
            Map<String, Double> numbers = onTriangle(
                    SmallRun.Kind.PROTOCOL, "messages={rate: 2, from: 30s, deadline: 10s, forwarding: " + rule + "}");
            assertEquals(1, numbers.get("messages-delivered-share:"), rule);
            assertEquals(200, numbers.get("messages-p99-ms:p99"), 2, rule);
        }
    }
}
