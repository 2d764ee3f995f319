package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.LocalOverlay;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.StreamProbes;
import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Measurements;
import egoist.node.view.NodeProblem;
import egoist.protocol.PeerRecipe;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @CsvSource({"load,load,false", "bandwidth,bandwidth,false", "delay,load,false", "load,delay,false", "load,load,true"
    })
    void aStreamTakesTheShortestRelayUnderEveryMetric(String entryMetric, String metric, boolean hidden)
            throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2));
                TestService echo = new TestService(TestService.Work::echo)) {
            // The relay n0 is nearer to the entry n1, but only n3 is near the exit n2.
            overlay.delaysMicros = new int[][] {
                {0, 0, 200_000, 0}, {0, 0, 150_000, 20_000}, {200_000, 150_000, 0, 0}, {0, 20_000, 0, 0}
            };
            for (int number = 0; number < 4; number++) {
                overlay.recipe = recipe(3, number == 1 ? entryMetric : metric);
                boolean relays = number == 0 || number == 3;
                if (hidden && !relays) {
                    overlay.lans.put(overlay.endpoint(number), "lan" + number);
                }
                overlay.start(overlay.settings(number)
                                .withHidden(hidden && !relays ? NodeSettings.Hidden.TRUE : NodeSettings.Hidden.FALSE))
                        .streams()
                        .follow(StreamOverlay.rules("80=" + echo.port() + " to all", "", relays ? "all" : "nobody"));
            }
            Node entry = overlay.nodes.get(1);
            Node exit = overlay.nodes.get(2);
            overlay.await("joining", TIMEOUT, () -> overlay.acquainted() && StreamProbes.isCarriedBy(entry, exit.id()));
            int port = StreamOverlay.freePort();
            entry.streams().follow(StreamOverlay.rules("", port + " -> n2:80", "nobody"));
            try (Socket session = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(session);
                overlay.await(
                        "the relay n3",
                        TIMEOUT,
                        () -> StreamProbes.routeTo(entry, exit.id()).startsWith("by n3"));
            }
        }
    }

    private static PeerRecipe recipe(int k, String metric) {
        return new PeerRecipe(
                k, "best-response", Map.of(), metric, LocalOverlay.fast(k).protocol());
    }

    @ParameterizedTest
    @ValueSource(strings = {"delay", "bandwidth"})
    void aFactorAboveOneMakesALinkWorse(String metric) throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, recipe(2, metric))) {
            overlay.delaysMicros = new int[][] {{0, 0, 5000}, {0, 0, 5000}, {5000, 5000, 0}};
            overlay.member(0);
            overlay.member(1);
            overlay.recipe = recipe(1, metric);
            Node chooser = overlay.member(2);
            for (int wanted : new int[] {0, 1}) {
                chooser.follow(LinkRules.of("", "n" + wanted + "=x0.01, n" + (1 - wanted) + "=x100"));
                List<String> expected = List.of(overlay.nodes.get(wanted).id().toString());
                AtomicInteger polls = new AtomicInteger();
                overlay.await("a lasting link to n" + wanted, TIMEOUT, () -> {
                    boolean linked = chooser.links().stream()
                            .filter(Link::out)
                            .map(Link::peer)
                            .toList()
                            .equals(expected);
                    return polls.updateAndGet(count -> linked ? count + 1 : 0) > 160; // longer than an epoch
                });
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"on-change, refresh", "periodic, announce-period"})
    void aMemberThatAnnouncesTooRarelyIsReportedUntilItIsCorrected(String announce, String timer) throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            Node first = start(overlay, 0, "delay");
            overlay.recipe = overlay.recipe
                    .with("expiry", "3h")
                    .with("announce", announce)
                    .with(timer, "1h");
            Node slow = start(overlay, 1, "delay");
            overlay.await("the report", TIMEOUT, () -> problems(first).matches(".*links of n1 .* to 3h.*"));
            assertFalse(problems(slow).contains("expiry"));
            overlay.crash(slow);
            overlay.recipe = LocalOverlay.fast(2);
            start(overlay, 1, "delay");
            overlay.await(
                    "the end of the report",
                    TIMEOUT,
                    () -> overlay.whole() && !problems(first).contains("expiry"));
        }
    }
}
