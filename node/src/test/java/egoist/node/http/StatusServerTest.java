package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Setting;
import egoist.node.Endpoint;
import egoist.node.LinkRules;
import egoist.node.rig.Await;
import egoist.node.view.FakeNode;
import egoist.node.view.NodeEvent;
import egoist.protocol.PeerRecipe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class StatusServerTest extends ServedFakeNode {
    private HttpResponse<String> settings() throws Exception {
        return client.send(
                request("/v1/config").header("Authorization", token.header()).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void reportsHealthAndReadiness() throws Exception {
        assertEquals(200, get("/healthz").statusCode());
        assertEquals(200, get("/readyz").statusCode());
        node.lose("accept");
        assertEquals("threads are missing: accept\n", get("/healthz").body());
        assertEquals(503, get("/healthz").statusCode());
        node.notReady("no links yet");
        node.silentFor(9_000);
        assertEquals(503, get("/healthz").statusCode(), "the peer's thread hangs");
        assertEquals(503, get("/readyz").statusCode());
        assertEquals("not ready: no links yet\n", get("/readyz").body());
    }

    @Test
    void servesTheOverlayAsJson() throws Exception {
        JsonNode status = json("/v1/status");
        assertEquals("n0", status.get("name").asString());
        assertEquals(6, status.get("members").asInt());
        assertEquals(5, status.get("cost").get("reachable").asInt());
        assertEquals(6, json("/v1/members").get("members").size());
        assertEquals(12, json("/v1/graph").get("links").size());
        assertEquals(6, json("/v1/lsdb").get("origins").size());
        assertEquals(1, json("/v1/lsdb?origin=n3").get("origins").size());
        assertEquals(401, get("/v1/config").statusCode(), "node.yaml is private");
        assertEquals(
                0,
                JsonMapper.shared().readTree(settings().body()).get("settings").size());
        Set<String> directions = new TreeSet<>();
        json("/v1/neighbors")
                .get("neighbors")
                .forEach(n -> directions.add(n.get("direction").asString()));
        assertEquals(Set.of("in", "out"), directions);
        json("/v1/neighbors")
                .get("neighbors")
                .forEach(link -> assertTrue(link.path("cost").asLong(0) > 0, link::toString));
    }

    @Test
    void reportsEachMembersLinkSettings() throws Exception {
        String entry = "{policy: bounded-best-response, redundancy: 0.05}";
        JsonNode members = json("/v1/members").get("members");
        assertEquals(entry, members.get(2).get("policyEntry").asString());
        assertEquals(
                "{\"redundancy\":0.05}", members.get(2).get("policyOptions").toString());
        assertEquals("unknown", members.get(3).get("policy").asString());
        String metrics = get("/metrics").body();
        assertTrue(
                metrics.contains("egoist_member_info{k=\"6\",links=\"both-ways\",metric=\"delay\",name=\"n2\",peer=\""
                        + FakeNode.id(2) + "\",policy=\"" + entry + "\"} 1"),
                metrics);
        assertTrue(metrics.contains("{k=\"unknown\",links=\"unknown\",metric=\"unknown\",name=\"n3\""), metrics);
    }

    @Test
    void reportsTheOperatorsLinkRules() throws Exception {
        node.rules(LinkRules.of("n5", "n3=+20ms"));
        JsonNode members = json("/v1/members").get("members");
        assertEquals("excluded", members.get(5).get("rule").asString());
        assertFalse(members.get(1).has("rule"));
        List<String> rules = json("/v1/neighbors")
                .get("neighbors")
                .valueStream()
                .map(one ->
                        one.path("name").asString("") + " " + one.path("rule").asString(""))
                .toList();
        assertTrue(rules.contains("n3 +20ms"), rules.toString());
        JsonNode hops = json("/v1/path?to=n3").get("hops");
        assertEquals("+20ms", hops.get(0).get("rule").asString());
    }

    @Test
    void findsPathsAndRoundTrips() throws Exception {
        node.wire(1, List.of(2), 30_000);
        JsonNode path = json("/v1/path?to=n5");
        assertEquals(
                List.of("n3", "n4", "n5"),
                path.get("hops")
                        .valueStream()
                        .map(hop -> hop.get("name").asString())
                        .toList(),
                "0 to 3 over the chord, then along the ring");
        assertEquals(11_000 + 10_000 + 10_000, path.get("cost").asInt());
        assertEquals((40_000 + 2_000 * 5) / 2, path.get("directCost").asInt());
        JsonNode measured = json("/v1/rtt?to=n2");
        assertEquals(44_000, measured.get("rttMicros").asInt());
        assertEquals("measured", measured.get("how").asString());
        JsonNode announced = json("/v1/rtt?from=n1&to=n2");
        assertEquals(60_000, announced.get("rttMicros").asInt());
        assertEquals("announced", announced.get("how").asString());
        JsonNode estimated = json("/v1/rtt?from=n1&to=" + FakeNode.id(3).substring(0, 6));
        assertEquals("path", estimated.get("how").asString());
    }

    /**
     * Paths avoid a draining node whenever an alternative exists, at any cost. Paths to and from that node are
     * unaffected.
     */
    @Test
    void pathsAvoidDrainingNodesIfPossible() throws Exception {
        node.wire(1, List.of(2), 30_000);
        node.drain(4);
        assertEquals(List.of("n1", "n2", "n5"), hops("/v1/path?to=n5"));
        assertEquals(List.of("n3", "n4"), hops("/v1/path?to=n4"));
        assertEquals(List.of("n5"), hops("/v1/path?from=n4&to=n5"));
        assertEquals(
                "drains",
                json("/v1/lsdb?origin=n4").get("origins").get(0).get("stay").asString());
        assertTrue(json("/v1/graph").get("nodes").toString().contains("\"draining\":true"));
        node.wire(2, List.of(3), 10_000);
        assertEquals(List.of("n3", "n4", "n5"), hops("/v1/path?to=n5"));
    }

    private List<String> hops(String page) throws Exception {
        return json(page)
                .get("hops")
                .valueStream()
                .map(hop -> hop.get("name").asString())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/path 400",
                "/v1/path?to=nobody 404",
                "/v1/path?to=n11 404",
                "/v1/path?to=%zz 400",
                "/v1/lsdb?origin=x 404",
                "/v1/events?since=-1 400",
                "/v1/statu 404",
                "/../etc/passwd 404",
                "/v1/leave 405",
                "/v1/reload 405",
                "/v1/loglevel?level=debug 405",
                "/v1/path?a=1&b=1&c=1&d=1&e=1&f=1&g=1&h=1&i=1 400"
            })
    void refusesWhatItCannotAnswer(String asked) throws Exception {
        String[] parts = asked.split(" ");
        String answer = raw("GET " + parts[0] + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n");
        assertTrue(answer.startsWith("HTTP/1.1 " + parts[1]), answer);
    }

    @Test
    void suggestsTheNearestName() throws Exception {
        assertTrue(get("/v1/statu").body().contains("/v1/status"));
        assertTrue(
                get("/v1/path?to=m1").body().contains("did you mean 'n1'"),
                get("/v1/path?to=m1").body());
    }

    @Test
    void onlyHealthChecksNeedNoHost() throws Exception {
        for (String request : List.of("GET /healthz", "OPTIONS /healthz", "HEAD /readyz", "OPTIONS /readyz")) {
            assertTrue(raw(request + " HTTP/1.0\r\n\r\n").startsWith("HTTP/1.1 200"), request);
            assertTrue(raw(request + " HTTP/1.0\r\nHost: evil.example\r\n\r\n").startsWith("HTTP/1.1 421"), request);
        }
        assertTrue(raw("GET /v1/status HTTP/1.0\r\n\r\n").startsWith("HTTP/1.1 421"));
    }

    @Test
    void pagesOfOtherSitesReadNothing() throws Exception {
        String answer = raw("GET /v1/status HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n");
        assertTrue(answer.startsWith("HTTP/1.1 421"), answer);
        String policy = get("/").headers().firstValue("Content-Security-Policy").orElse("");
        assertTrue(policy.startsWith("default-src 'none'"), policy);
    }

    @Test
    void leavesOnlyWithTheToken() throws Exception {
        HttpRequest.BodyPublisher nothing = HttpRequest.BodyPublishers.noBody();
        HttpRequest bare = request("/v1/leave").POST(nothing).build();
        assertEquals(
                401, client.send(bare, HttpResponse.BodyHandlers.ofString()).statusCode());
        HttpRequest wrong = request("/v1/leave")
                .POST(nothing)
                .header("Authorization", "Bearer nonsense")
                .build();
        assertEquals(
                401, client.send(wrong, HttpResponse.BodyHandlers.ofString()).statusCode());
        assertFalse(node.left());
        HttpRequest allowed = request("/v1/leave")
                .POST(nothing)
                .header("Authorization", token.header())
                .build();
        assertEquals(
                202, client.send(allowed, HttpResponse.BodyHandlers.ofString()).statusCode());
        assertTrue(node.left());
        assertFalse(node.comesBack());
        for (String asked : List.of("restart 202", "restart=true 202", "restart=false 202", "restart=soon 400")) {
            String[] parts = asked.split(" ");
            HttpRequest back = request("/v1/leave?" + parts[0])
                    .POST(nothing)
                    .header("Authorization", token.header())
                    .build();
            HttpResponse<String> answer = client.send(back, HttpResponse.BodyHandlers.ofString());
            assertEquals(Integer.parseInt(parts[1]), answer.statusCode(), asked);
            assertTrue(answer.statusCode() == 400 || node.comesBack() != asked.contains("false"), asked);
        }
    }

    /** A node without links stops as soon as it is asked to leave, which may be before it has replied. */
    @Test
    void aRequestInProgressIsAnsweredWhenTheServerCloses() throws Exception {
        Thread closing = new Thread(() -> server.close());
        Supplier<List<Setting>> settings = () -> {
            closing.start();
            while (closing.isAlive() && !waitsForRequests(closing)) {
                Thread.onSpinWait();
            }
            return List.of();
        };
        server.close();
        About about = new About(
                "1.2.3",
                settings,
                AdminOperations.NONE,
                PeerRecipe.bestResponse(2).config());
        server = StatusServer.start(new Endpoint("127.0.0.1", 0), node, about, token);
        assertEquals(200, settings().statusCode());
        closing.join();
    }

    private static boolean waitsForRequests(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("awaitTermination"));
    }

    @Test
    void theTokenFileIsPrivate() throws Exception {
        Path file = directory.resolve("api.token");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(token.header(), Token.keptIn(file).header(), "kept from start to start");
    }

    @Test
    void streamsRewiringsAsTheyHappenAndWhatWasMissed() throws Exception {
        awaitFirstPoll();
        node.wire(2, List.of(0, 5), 9_000);
        String first = firstEvent("wiring", "0");
        assertTrue(first.contains("n2 links to n0, drops n3"), first);
        node.tell(new NodeEvent(NodeEvent.Kind.LINK_LOST, FakeNode.id(3), "timeout", "no sign of life"));
        String second = firstEvent("link-lost", "1");
        assertTrue(second.contains("link-lost n3 (timeout): no sign of life"), second);
        assertEquals(2, json("/v1/events").get("events").size());
        assertEquals(1, json("/v1/events?since=1").get("events").size());
    }

    private String firstEvent(String kind, String after) throws Exception {
        HttpRequest request = request("/v1/events")
                .header("Accept", "text/event-stream")
                .header("Last-Event-ID", after)
                .build();
        try (InputStream body = client.send(request, HttpResponse.BodyHandlers.ofInputStream())
                        .body();
                BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("data:") && line.contains("\"kind\":\"" + kind + "\"")) {
                    return line;
                }
            }
        }
        throw new AssertionError("the stream ended");
    }

    private String raw(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(Await.DEADLINE_MILLIS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
