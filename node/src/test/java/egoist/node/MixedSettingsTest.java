package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.view.Announced;
import egoist.node.view.Measurements;
import egoist.node.view.NodeProblem;
import egoist.protocol.PeerRecipe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs members with different policies and metrics in one overlay. */
@Tag("slow")
class MixedSettingsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private static Node start(LocalOverlay overlay, int number, String metric) throws Exception {
        PeerRecipe recipe = new PeerRecipe(
                2 + number,
                "epsilon-best-response",
                Map.of("epsilon", "0.0" + number),
                metric,
                overlay.recipe.protocol());
        NodeSettings usual = overlay.settings(number);
        return overlay.start(
                NodeSettings.of(usual.overlay(), usual.listen(), usual.dataDirectory(), usual.credentials(), recipe)
                        .withLimits(usual.limits())
                        .withBootstraps(number == 0 ? List.of() : usual.bootstraps()));
    }

    private static List<Long> costs(Node reader, Node origin) {
        return reader.database().stream()
                .filter(announced -> announced.origin().equals(origin.id().toString()))
                .flatMap(announced -> announced.links().stream())
                .map(Announced.Target::cost)
                .sorted()
                .toList();
    }

    private static boolean readsTruly(Node reader, Node origin) {
        return !costs(reader, origin).isEmpty() && costs(reader, origin).equals(costs(origin, origin));
    }

    private static String problems(Node node) {
        return node.problems().stream().map(NodeProblem::text).toList().toString();
    }

    @ParameterizedTest
    @CsvSource({"delay,bandwidth,1", "load,delay,1000000"})
    void anotherMetricIsReportedAndNeverReadUntilItIsCorrected(String usual, String odd, long standIn)
            throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            Node first = start(overlay, 0, usual);
            Node second = start(overlay, 1, usual);
            Node stranger = start(overlay, 2, odd);
            overlay.await("a whole overlay", TIMEOUT, overlay::whole);
            overlay.await(
                    "nominal costs in both directions",
                    TIMEOUT,
                    () -> costs(first, stranger).equals(List.of(1_000_000L, 1_000_000L))
                            && costs(stranger, first).equals(List.of(standIn, standIn)));
            overlay.await("true costs among equals", TIMEOUT, () -> readsTruly(first, second));
            overlay.await(
                    "both reports",
                    TIMEOUT,
                    () -> problems(first).contains("but " + odd + " on n2:")
                            && problems(stranger).contains("but " + usual + " on n0, n1:"));
            assertEquals(
                    "{policy: epsilon-best-response, epsilon: 0.02} on " + odd + ", k 4, links one-way",
                    first.linkSettings().get(stranger.id().toString()).text());

            AtomicReference<Measurements> survey = new AtomicReference<>();
            overlay.await("a survey", TIMEOUT, () -> {
                survey.set(first.measurements());
                return !survey.get()
                        .costs()
                        .getOrDefault(second.id().toString(), Map.of())
                        .isEmpty();
            });
            assertTrue(survey.get()
                    .costs()
                    .getOrDefault(stranger.id().toString(), Map.of())
                    .isEmpty());

            overlay.crash(stranger);
            Node corrected = start(overlay, 2, usual);
            overlay.await("true costs", TIMEOUT, () -> readsTruly(first, corrected) && readsTruly(corrected, first));
            overlay.await(
                    "the end of the report", TIMEOUT, () -> !problems(first).contains("metric"));
            assertFalse(problems(corrected).contains("metric"));
        }
    }
}
