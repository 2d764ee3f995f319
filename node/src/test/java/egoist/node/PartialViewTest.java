package egoist.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.client.ApiClient;
import egoist.node.http.About;
import egoist.node.http.AdminOperations;
import egoist.node.http.StatusServer;
import egoist.node.http.Token;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.StreamProbes;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.Subscription;
import egoist.node.topic.TopicMessage;
import egoist.node.transport.member.NodeRecords;
import egoist.node.view.Member;
import egoist.node.wire.Records;
import egoist.node.wire.SignedRecord;
import egoist.protocol.PeerRecipe;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.overlay.Wiring;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A few real nodes with partial views. They have no bootstrap node, and each joins through the one before it. */
@Timeout(600)
@Tag("slow")
class PartialViewTest {
    @TempDir
    private Path directory;

    private LocalOverlay overlay;

    @BeforeEach
    void create() {
        overlay = new LocalOverlay(directory, LocalOverlay.partial(LocalOverlay.fast(2)));
    }

    @AfterEach
    void stop() {
        overlay.close();
    }

    private NodeSettings settings(int number) throws Exception {
        return overlay.settings(number).withBootstraps(number == 0 ? List.of() : List.of(overlay.endpoint(number - 1)));
    }

    private List<Node> start(int count) throws Exception {
        for (int number = 0; number < count; number++) {
            overlay.start(settings(number));
        }
        await("the joins", overlay::whole);
        return List.copyOf(overlay.nodes);
    }

    private void usePolicy(String policy) {
        overlay.recipe = new PeerRecipe(4, policy, Map.of(), "delay", overlay.recipe.protocol());
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        overlay.await(what, Await.DEADLINE, condition);
    }

    /** Forwards a new port to a service, and returns a connection that has carried a byte both ways. */
    private Socket connect(Node entry, Node exit, TestService echo, String relay) throws Exception {
        int port = StreamOverlay.freePort();
        exit.streams().follow(StreamOverlay.rules("80=" + echo.port() + " to all", "", relay));
        await("news of the service", () -> StreamProbes.isCarriedBy(entry, exit.id()));
        entry.streams()
                .follow(StreamOverlay.rules("", port + " -> " + exit.status().name() + ":80", relay));
        Socket socket = StreamOverlay.connect(port);
        StreamOverlay.echoMillis(socket);
        return socket;
    }

    private static Subscription session(Node node) {
        node.follow(TopicRules.parse("meter from all"));
        return node.topics().subscribe("recorder", List.of("meter"), CatchUp.NONE);
    }

    private static void deliver(Node source, String text, Subscription to) throws Exception {
        source.topics().publishDurably("meter", text.getBytes(UTF_8)).get();
        assertEquals(
                text,
                assertInstanceOf(TopicMessage.class, to.poll(Await.DEADLINE)).text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "partial"})
    void streamsAndMessagesOutlastTheFirstNodeAndAnyMemberIntroducesANewcomer(String view) throws Exception {
        overlay.recipe = LocalOverlay.fast(2, view);
        List<Node> nodes = start(5);
        try (TestService echo = new TestService(TestService.Work::echo);
                Subscription meter = session(nodes.get(4));
                Socket socket = connect(nodes.get(1), nodes.get(4), echo, "nobody")) {
            deliver(nodes.get(2), "before", meter);
            overlay.crash(nodes.get(0));
            await("the repair", overlay::whole);
            Node newcomer = overlay.start(settings(5));
            await("the newcomer", overlay::whole);
            deliver(newcomer, "after", meter);
            StreamOverlay.echoMillis(socket);
            assertEquals(1, echo.served.get());
        }
    }

    @Test
    void aMemberWithTheOtherViewIsRefusedWithTheReason() throws Exception {
        Node partial = overlay.start(settings(0));
        Node full = overlay.start(settings(1).withPeer(PeerRecipe.bestResponse(2)));
        await("the refusal", () -> full.status().notReady().contains("n0 has a partial view and n1 a full one"));
        assertEquals(1, partial.members().size());
    }

    /** Each member opens one link, so some are linked neither to the issuer nor to each other. */
    @Test
    void dueCertificatesAreRenewedAndAllMembersLearnOfThat() throws Exception {
        overlay.recipe = LocalOverlay.partial(LocalOverlay.fast(1));
        CertificateAuthority authority = CertificateAuthority.create(LocalOverlay.NAME, Duration.ofDays(3650));
        Path issuer = directory.resolve("keys0/ca");
        authority.store(issuer.resolve("ca.p12"), "secret".toCharArray());
        Files.writeString(issuer.resolve("ca.password"), "secret");
        AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
        for (int number = 0; number < 5; number++) {
            Path keys = Files.createDirectories(directory.resolve("keys" + number));
            try (AuthorityFolder folder = AuthorityFolder.open(authority, issuer, Instant::now)) {
                folder.issue("n" + number, null).store(keys.resolve("node.p12"), new char[0]);
            }
            authority.writeCertificate(keys.resolve("ca.crt"));
            NodeSettings usual = settings(number);
            Path data = Files.createDirectories(usual.dataDirectory());
            Credentials credentials = Credentials.certified(
                    new CertificateFiles(
                            LocalOverlay.NAME, keys.resolve("node.p12"), null, keys.resolve("ca.crt"), data),
                    DenyList.empty(),
                    () -> Instant.now().plus(ahead.get()));
            overlay.start(NodeSettings.of(LocalOverlay.NAME, usual.listen(), data, credentials, overlay.recipe)
                    .withLimits(usual.limits())
                    .withBootstraps(usual.bootstraps()));
        }
        await("the joins", overlay::whole);
        ahead.set(Duration.ofDays(100));
        Instant later = Instant.now().plus(Duration.ofDays(400));
        for (Node node : overlay.nodes) {
            Await.until(
                    "the renewed records",
                    () -> storedExpiries(node).filter(later::isBefore).count() == 4,
                    overlay::snapshot);
        }
        await("the overlay", overlay::whole);
    }

    private static Stream<Instant> storedExpiries(Node node) throws IOException, CertificateException {
        Path file = node.settings().dataDirectory().resolve("nodes");
        Stream.Builder<Instant> expiries = Stream.builder();
        byte[] stored = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        for (SignedRecord record : Records.parseFrom(stored).getRecordsList()) {
            expiries.add(NodeRecords.certificate(record.getCertificate())
                    .getNotAfter()
                    .toInstant());
        }
        return expiries.build();
    }

    @Test
    void aProgramCannotChooseWhatNeedsAllLinks() throws Exception {
        MessageSettings trees = MessageSettings.DEFAULT.withForwarding(
                ForwardingRules.registry().get("tree").create(Map.of()));
        for (NodeSettings refused :
                List.of(settings(0).withMessages(trees), settings(0).withJournal(directory.resolve("journal")))) {
            assertThrows(IllegalArgumentException.class, () -> overlay.start(refused));
        }
    }

    @Test
    void onlyRequestsThatShowTheLinksOfOthersFetchThem() throws Exception {
        usePolicy("bitcoin");
        Node node = start(5).get(0);
        About about = new About("1", List::of, AdminOperations.NONE, overlay.recipe.config());
        try (StatusServer server = StatusServer.start(new Endpoint("127.0.0.1", 0), node, about, Token.unknown())) {
            ApiClient api = new ApiClient(new Endpoint("127.0.0.1", server.port()), Await.DEADLINE);
            URI metrics = URI.create("http://127.0.0.1:" + server.port() + "/metrics");
            try (InputStream in = metrics.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                assertTrue(new String(in.readAllBytes(), UTF_8).contains("egoist_members_unreachable NaN"));
            }
            api.get("/v1/members");
            api.get("/v1/neighbors");
            JsonNode status = api.get("/v1/status");
            assertEquals("partial", status.path("view").asString());
            assertTrue(status.path("cost").isEmpty());
            long shuffled = node.traffic().bytesOut().getOrDefault("shuffle", 0L);
            await("a few shuffles", () -> node.traffic().bytesOut().getOrDefault("shuffle", 0L) > shuffled + 500);
            assertFalse(node.knowsAllLinks());
            assertEquals(
                    1,
                    node.database().stream()
                            .filter(one -> !one.links().isEmpty())
                            .count());

            await(
                    "all paths",
                    () -> api.get("/v1/routes")
                                    .path("routes")
                                    .valueStream()
                                    .filter(route -> route.path("reachable").asBoolean())
                                    .count()
                            == 4);
            await(
                    "every member's links",
                    () -> api.get("/v1/lsdb")
                                    .path("origins")
                                    .valueStream()
                                    .filter(origin -> !origin.path("links").isEmpty())
                                    .count()
                            == 5);
        }
    }

    /** Delays only grow on a busy machine, so those of the emulation are lower bounds. */
    @Test
    void membersMeasureAllPairsOnRequestAndStreamsFindTheRelayThatShortensTheirRoute() throws Exception {
        usePolicy("bitcoin"); // it measures no strangers itself
        int count = 6;
        overlay.delaysMicros = IntStream.range(0, count)
                .mapToObj(from -> IntStream.range(0, count)
                        .map(to -> from == 3 || to == 3 ? 5_000 : 150_000)
                        .toArray())
                .toArray(int[][]::new);
        List<Node> nodes = start(count);
        nodes.forEach(node -> node.streams().follow(StreamOverlay.rules("", "", "all")));
        try (TestService echo = new TestService(TestService.Work::echo);
                Socket socket = connect(nodes.get(0), nodes.get(5), echo, "all")) {
            Await.until(
                    "the relay",
                    () -> StreamOverlay.echoMillis(socket) >= 0
                            && StreamProbes.routeTo(nodes.get(0), nodes.get(5).id())
                                    .equals("by n3"),
                    overlay::snapshot);
        }
        Await.until(
                "all pairs",
                () -> {
                    Map<String, Map<String, Long>> costs =
                            nodes.get(1).measurements().costs();
                    for (int from = 0; from < count; from++) {
                        for (int to = 0; to < count; to++) {
                            long cost = costs.getOrDefault(nodes.get(from).id().toString(), Map.of())
                                    .getOrDefault(nodes.get(to).id().toString(), 0L);
                            if (from != to
                                    && (cost < overlay.delaysMicros[from][to]
                                            || cost > overlay.delaysMicros[from][to] + 100_000)) {
                                return false;
                            }
                        }
                    }
                    return true;
                },
                overlay::snapshot);
    }

    @Test
    void twoMembersBehindNatsLinkAndReachEachOtherThroughARelay() throws Exception {
        start(3).forEach(node -> node.streams().follow(StreamOverlay.rules("", "", "all")));
        for (int number : List.of(3, 4)) {
            overlay.lans.put(overlay.endpoint(number), "lan " + number);
            overlay.start(settings(number).withBootstraps(List.of(overlay.endpoint(1))));
        }
        List<Node> nodes = overlay.nodes;
        await(
                "the NATs",
                () -> overlay.whole()
                        && nodes.stream()
                                .allMatch(node -> node.members().stream()
                                                .filter(Member::hidden)
                                                .count()
                                        == 2));
        try (TestService echo = new TestService(TestService.Work::echo);
                Subscription meter = session(nodes.get(4))) {
            connect(nodes.get(3), nodes.get(4), echo, "nobody").close();
            deliver(nodes.get(3), "across", meter);
        }
    }

    @Test
    void aNodeWithoutUdpSaysSoAndStillLinks() throws Exception {
        start(3);
        overlay.muted.add(overlay.endpoint(3));
        Node muted = overlay.start(settings(3));
        BooleanSupplier saysSo = () ->
                muted.problems().stream().anyMatch(problem -> problem.text().startsWith("UDP is blocked"));
        await(
                "the warning and a link of its own",
                () -> saysSo.getAsBoolean()
                        && overlay.whole()
                        && !muted.status().peer().wiring().equals(Wiring.EMPTY));
        overlay.muted.clear();
        await("the end of the warning", () -> !saysSo.getAsBoolean());
    }

    /** Its only contact has answered over TCP alone for a while, and then all contact ends. */
    @Test
    void aNodeThatHasLostItsNeighboursDoesNotBlameUdp() throws Exception {
        List<Node> nodes = start(3);
        Node lonely = nodes.get(2);
        overlay.muted.add(lonely.endpoint());
        await(
                "an answer over TCP",
                () -> lonely.members().stream()
                        .anyMatch(member -> member.probedBy().equals("tcp")));
        nodes.subList(0, 2).forEach(other -> overlay.cut(lonely.endpoint(), other.endpoint()));
        overlay.muted.clear();
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        BooleanSupplier quiet = () -> {
            assertFalse(lonely.problems().stream()
                    .anyMatch(problem -> problem.text().startsWith("UDP is blocked")));
            return System.nanoTime() - end > 0;
        };
        await("the end of the outage", quiet);
        overlay.heal();
        await("the return", () -> quiet.getAsBoolean() && overlay.whole());
    }

    @Test
    void aPartitionHealsAndTheRecordsThatChangedMeanwhileArrive() throws Exception {
        List<Node> nodes = start(6);
        for (Node one : nodes.subList(0, 3)) {
            nodes.subList(3, 6).forEach(other -> overlay.cut(one.endpoint(), other.endpoint()));
        }
        await(
                "the split",
                () -> nodes.stream()
                        .allMatch(node -> node.members().stream()
                                        .filter(member -> member.state() == Member.State.ALIVE)
                                        .count()
                                == 3));
        nodes.get(5).streams().follow(StreamOverlay.rules("80 to all", "", ""));
        overlay.heal();
        await("the merge", overlay::whole);
        await(
                "the record",
                () -> nodes.subList(0, 5).stream()
                        .allMatch(node ->
                                StreamProbes.isCarriedBy(node, nodes.get(5).id())));
    }

    @Test
    void runningNodesChangeTheirPolicyAndLowerTheirK() throws Exception {
        usePolicy("bitcoin");
        List<Node> nodes = start(5);
        PeerRecipe next = new PeerRecipe(2, PartialViewSettings.POLICY, Map.of(), "delay", overlay.recipe.protocol());
        nodes.forEach(node -> node.changePolicy(next));
        await(
                "one link each",
                () -> overlay.whole()
                        && nodes.stream()
                                .allMatch(node -> node.status().peer().wiring().size() <= 1));
        nodes.forEach(node -> assertFalse(node.traffic().rejected().containsKey("peer-failed"), overlay.log::toString));
    }
}
