package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.Endpoint;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.FakeNode;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import egoist.node.wire.DeploymentState;
import egoist.protocol.PeerRecipe;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests the live map in a real browser, and saves screenshots in {@code target/map} for inspection. */
@Tag("slow")
class MapPageTest {
    private static final Path SNAPSHOTS = Path.of("target", "map");

    @TempDir(cleanup = CleanupMode.NEVER) // the exiting browser may still write to its directory
    private Path profile;

    @Test
    void showsTheOverlayAndItsRewiringsAsTheyHappen() throws Exception {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "no Chromium on this machine");
        FakeNode node = FakeNode.ring(14);
        About about = new About(
                "1", List::of, AdminOperations.NONE, PeerRecipe.bestResponse(2).config());
        try (StatusServer server = StatusServer.start(
                        new Endpoint("127.0.0.1", 0), node, about, Token.keptIn(profile.resolve("token")));
                Browser browser = Browser.start(chromium.get(), profile)) {
            String address = "http://127.0.0.1:" + server.port() + "/";
            browser.open(address, 1280, 900, "light");
            browser.await("document.documentElement.dataset.ready === 'true'");
            assertEquals(
                    14,
                    browser.value("document.querySelectorAll('svg .node').length")
                            .asInt());
            assertEquals(
                    27, // n2 uses links both ways, so those between it and n9 are one
                    browser.value("document.querySelectorAll('svg path.link').length")
                            .asInt());
            assertEquals(
                    2,
                    browser.value("document.querySelectorAll('svg path.link.own').length")
                            .asInt());
            assertEquals(
                    "ready",
                    browser.value("document.getElementById('state').textContent")
                            .asString());

            // The page highlights a change for only a few seconds, so stop its clock.
            browser.value("Date.now = (now => () => now)(Date.now())");
            node.wire(5, List.of(9, 0), 7_000);
            node.tell(new NodeEvent(NodeEvent.Kind.REJECTED, FakeNode.id(4), "bad-frame", "<b>length</b> 900000"));
            browser.await("document.querySelectorAll('svg path.link.fresh').length === 2");
            assertEquals(
                    2,
                    browser.value("document.querySelectorAll('svg path.link.dropped').length")
                            .asInt());
            browser.await("document.querySelectorAll('#events li').length === 2");
            assertEquals(
                    0,
                    browser.value("document.querySelectorAll('#events b').length")
                            .asInt(),
                    "text stays text");
            assertTrue(browser.value("document.getElementById('lost').hidden").asBoolean());
            node.lose(20, "<b>nas");
            node.lose(21, "a-sensor-in-the-second-warehouse");
            browser.await("document.querySelectorAll('#lost:not([hidden]) li').length === 2");
            String lost = browser.value("document.querySelector('#lost li').textContent")
                    .asString();
            assertTrue(lost.matches("<b>nas since .*202[56].*: it answers pings over UDP.*"), lost);
            browser.snapshot(SNAPSHOTS.resolve("light.png"));
            String light = background(browser);

            browser.value("document.querySelector('svg .node:nth-child(4)').dispatchEvent(new Event('click'))");
            browser.await("document.querySelectorAll('svg .node.picked').length === 1");
            assertTrue(browser.value("document.getElementById('detail').textContent")
                    .asString()
                    .contains("round trip"));

            node.drain(6);
            node.carry(2, 4);
            node.measureRoutes(2, 4);
            node.call(0, "a-node-with-a-long-name");
            node.streamRules(StreamRules.of(
                    "22 to n1 n2, 80=8080 proxy-protocol to all",
                    "5432 -> n2:5432, 2222 -> <b>n3:22 direct, 2223 -> n3:22 via n5",
                    "1080",
                    "",
                    StreamRules.Limits.USUAL));
            for (int i = 0; i < 5; i++) {
                node.tell(
                        new NodeEvent(NodeEvent.Kind.WARNING, "", "stream-unknown-member", "no member is called db7"));
            }
            browser.open(address, 1280, 900, "dark");
            browser.await("document.documentElement.dataset.ready === 'true'");
            browser.await("document.querySelectorAll('svg .node.draining').length === 1");
            browser.await("document.querySelectorAll('svg path.link.stream').length === 2");
            browser.await("document.querySelector('#events .repeats')?.textContent === '5 times'");
            assertEquals(
                    3,
                    browser.value("document.querySelectorAll('#events li').length")
                            .asInt());
            assertEquals(
                    "22|127.0.0.1:22|n1, n2|0;80|127.0.0.1:8080 (PROXY protocol)|all|0", rows(browser, "services"));
            assertEquals(
                    "127.0.0.1:5432|n2:5432|via n4, 61.0 ms round trip;127.0.0.1:2222|<b>n3:22|direct only;127.0.0.1:2223|n3:22|via n5 only;"
                            + "127.0.0.1:1080|any member (SOCKS)|best route",
                    rows(browser, "forwards"));
            assertTrue(rows(browser, "streams")
                    .startsWith(
                            "127.0.0.1:40122|n2:5432|via n4, 61.0 ms round trip (reason: throughput)|1.3 MB|357 MB|"));
            assertEquals(
                    "n2|direct, 96.0 ms round trip|tcp 2.0 %\nudp 10.4 % out, 0.0 % in|download 960 kbit/s|-;"
                            + "n2|via n4, 61.0 ms round trip|udp 0.0 % out, 0.1 % in|download 88.0 Mbit/s\nudp 128 kbit/s"
                            + "|download (throughput)\ninteractive (default)\nudp (loss)",
                    rows(browser, "routes"));
            browser.tap("#linksTitle", 0);
            browser.await("document.querySelector('#links td') !== null");
            assertTrue(rows(browser, "links").contains("n1|n2|in one direction|10.0 ms"), "as the commands print it");
            assertNotEquals(light, background(browser));

            // The arrows of a burst of messages disappear at the next poll, which a slow test could miss.
            browser.value(
                    "new MutationObserver(() => window.arrows ||= document.querySelectorAll('path.link.message').length)"
                            + ".observe(document.getElementById('map'), {childList: true})");
            node.carryMessages();
            node.carryFlows(2, 4);
            node.measureRoutes(2, 4);
            browser.await("document.querySelectorAll('#streams tbody tr').length === 2");
            assertTrue(rows(browser, "streams")
                    .startsWith("127.0.0.1:40124|n4:53/udp|direct over TCP, 30.0 ms round trip|"));

            browser.await("window.arrows === 2");
            assertEquals("news|n1 n2|1|12|3,400|5;logs|not listed|0|30|0|0", rows(browser, "topics"));
            assertEquals("n1|2.0 kB|900 kB|0 B;n2|800 kB|1.0 kB|16 kB", rows(browser, "partners"));
            browser.snapshot(SNAPSHOTS.resolve("dark.png"));

            server.showSpread(List.of(
                    new MessageHop(FakeNode.id(3), FakeNode.id(4), 10_000),
                    new MessageHop(FakeNode.id(4), FakeNode.id(5), 25_000)));
            browser.open(address, 390, 844, "light");
            browser.await(
                    "document.documentElement.dataset.ready === 'true' && document.querySelectorAll('svg .node').length > 0");
            assertTrue(
                    browser.value("document.documentElement.scrollWidth <= 390").asBoolean(),
                    "nothing sticks out of a narrow window");
            browser.await("document.querySelectorAll('#events li').length === 3");
            assertTrue(
                    browser.value("(box => box.scrollHeight <= box.clientHeight)(document.getElementById('events'))")
                            .asBoolean(),
                    "all three events are visible");
            assertTrue(
                    browser.value(
                                    "[...document.querySelectorAll('svg text.name')].map(text => text.getBoundingClientRect())"
                                            + ".every(box => box.left >= 10 && box.right <= 380)")
                            .asBoolean(),
                    "no label is cut off");
            assertEquals(
                    "n4: the message arrived after 10.0 ms, one way,n5: the message arrived after 25.0 ms, one way",
                    browser.value(
                                    "[...document.querySelectorAll('path.message title')].map(text => text.textContent).join()")
                            .asString());
            browser.snapshot(SNAPSHOTS.resolve("narrow.png"));
            assertEquals(List.of(), browser.complaints);
            assertTrue(
                    browser.requests.stream()
                            .allMatch(request -> request.startsWith(address) || request.startsWith("data:")),
                    () -> "asked elsewhere: " + browser.requests);
        }
    }

    @Test
    void chartsTheCostAndShowsNeighboursOnce() throws Exception {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "no Chromium on this machine");
        FakeNode node = new FakeNode(4);
        PeerRecipe twoWay = new PeerRecipe(2, "balanced-best-response", Map.of(), "delay", Map.of());
        for (int i = 0; i < 4; i++) {
            node.wire(i, List.of((i + 1) % 4, (i + 3) % 4), 9_000).run(i, twoWay);
        }
        About about = new About("1", List::of, AdminOperations.NONE, twoWay.config());
        try (StatusServer server = StatusServer.start(
                        new Endpoint("127.0.0.1", 0), node, about, Token.keptIn(profile.resolve("token")));
                Browser browser = Browser.start(chromium.get(), profile)) {
            browser.open("http://127.0.0.1:" + server.port() + "/#links=open", 390, 844, "dark");
            browser.await("document.documentElement.dataset.ready === 'true'");
            assertEquals(
                    4,
                    browser.value("document.querySelectorAll('path.link').length")
                            .asInt());
            assertEquals(4, rows(browser, "links").split("in both directions", -1).length - 1);
            assertTrue(text(browser, "figures").contains("neighbours2"), text(browser, "figures"));
            assertTrue(
                    text(browser, "detail")
                            .contains("neighboursdelay, one wayn19.0 ms, back 10.0 msn310.0 ms, back 9.0 ms"),
                    text(browser, "detail"));

            // Each member's paths cost 9, 10 and 18 ms.
            browser.await("document.getElementById('chartNow').textContent === '12.3 ms'");
            node.deploy(7, twoWay, 16_000);
            browser.await("document.querySelector('#chart .mark.deployment') !== null");
            for (int member = 0; member < 3; member++) {
                node.report(member, 7, DeploymentState.Stage.SWITCHED);
            }
            browser.await(
                    "document.getElementById('chartNow').textContent === '12.3 ms; 3 of 4 members have switched'");
            node.report(3, 7, DeploymentState.Stage.SWITCHED);
            browser.await("document.getElementById('chartNow').textContent.includes('%')");
            assertEquals(
                    "12.3 ms; the last deployment has changed it from 16.0 ms to 12.3 ms (−22.9 %) so far;"
                            + " 4 of 4 members have switched, and their links are settling",
                    text(browser, "chartNow"));
            node.call(2, "<b>db");
            node.state(2, Member.State.FAILED);
            browser.await(
                    "document.querySelector('#chart .mark.crash title')?.textContent.endsWith('<b>db stopped answering')");
            node.wire(0, List.of(1, 3), 30_000);
            browser.await("!document.getElementById('chartNow').textContent.startsWith('12.3 ms')");
            assertTrue(text(browser, "chartNow").contains("cannot be judged"), text(browser, "chartNow"));
            assertTrue(
                    browser.value("document.documentElement.scrollWidth <= 390").asBoolean());
            browser.snapshot(SNAPSHOTS.resolve("chart.png"));
            assertEquals(List.of(), browser.complaints);
        }
    }

    @Test
    void aCrashLooksLikeALossAndAPhoneShowsTheLinks() throws Exception {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "no Chromium on this machine");
        FakeNode node = FakeNode.ring(20);
        node.carry(2, 4);
        node.streamRules(StreamRules.of("", "5432 -> n2:5432", "", "", StreamRules.Limits.USUAL));
        About about = new About(
                "1", List::of, AdminOperations.NONE, PeerRecipe.bestResponse(2).config());
        try (StatusServer server = StatusServer.start(
                        new Endpoint("127.0.0.1", 0), node, about, Token.keptIn(profile.resolve("token")));
                Browser browser = Browser.start(chromium.get(), profile)) {
            server.showSpread(List.of(new MessageHop(FakeNode.id(3), FakeNode.id(4), 10_000)));
            // A phone of 390 pixels is this wide with text of 200 %.
            browser.open("http://127.0.0.1:" + server.port() + "/", 195, 422, "light");
            browser.await("document.querySelectorAll('path.link.stream').length === 2");
            assertEquals(
                    195, browser.value("document.documentElement.scrollWidth").asInt());
            assertEquals(
                    0,
                    browser.value("document.querySelectorAll('path.message.link').length")
                            .asInt());
            browser.value("document.getElementById('showMessages').click()");
            browser.await("document.querySelectorAll('path.message.link').length === 1");

            node.state(2, Member.State.FAILED);
            node.wire(2, List.of(), 1_000);
            node.tell(new NodeEvent(NodeEvent.Kind.WARNING, FakeNode.id(2), "stream-failed", "n2: Connection refused"));
            browser.await("document.querySelectorAll('path.link.stream').length === 0");
            assertEquals("127.0.0.1:5432|n2:5432|no route to n2 (failed)", rows(browser, "forwards"));
            browser.await("document.querySelectorAll('#events .wiring.loss, #events .warning').length === 2");
            assertEquals(
                    " n2: Connection refused",
                    browser.value("document.querySelector('#events .warning').lastChild.textContent")
                            .asString());
            assertEquals(List.of(), browser.complaints);
        }
    }

    @Test
    void noLabelCoversAnotherAndAllNeighboursAreInView() throws Exception {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "no Chromium on this machine");
        int size = 14;
        FakeNode node = new FakeNode(size);
        PeerRecipe twoWay = new PeerRecipe(6, "balanced-best-response", Map.of(), "delay", Map.of());
        for (int i = 0; i < size; i++) {
            int from = i;
            node.wire(
                            i,
                            Stream.of(1, 2, 5, 9, 12, 13)
                                    .map(step -> (from + step) % size)
                                    .toList(),
                            9_000)
                    .run(i, twoWay);
            node.call(i, "warehouse-" + i);
        }
        About about = new About("1", List::of, AdminOperations.NONE, twoWay.config());
        try (StatusServer server = StatusServer.start(
                        new Endpoint("127.0.0.1", 0), node, about, Token.keptIn(profile.resolve("token")));
                Browser browser = Browser.start(chromium.get(), profile)) {
            for (int width : List.of(1366, 390)) {
                browser.value("document.documentElement.dataset.ready = false");
                browser.open("http://127.0.0.1:" + server.port() + "/", width, 768, "light");
                browser.await("document.documentElement.dataset.ready === 'true'");
                assertEquals(
                        size,
                        browser.value("document.querySelectorAll('text.name').length")
                                .asInt());
                assertTrue(browser.value("document.querySelectorAll('text.cost').length")
                                .asInt()
                        >= 3);
                assertTrue(browser.value("""
                        [...document.querySelectorAll('#map text')].map(text => text.getBoundingClientRect())
                          .every((a, i, all) => all.slice(0, i).every(b =>
                            a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top))""").asBoolean(), "labels overlap at " + width);
                assertEquals(6, browser.value("""
                        [...document.querySelectorAll('#detail td.number')].filter(cell =>
                          cell.getBoundingClientRect().bottom <= cell.closest('section').getBoundingClientRect().bottom).length""").asInt());
            }
            assertEquals(List.of(), browser.complaints);
        }
    }

    private static String text(Browser browser, String id) throws Exception {
        return browser.value("document.getElementById('" + id + "').textContent")
                .asString();
    }

    private static String rows(Browser browser, String id) throws Exception {
        return browser.value("[...document.querySelectorAll('#" + id + " tbody tr')]"
                        + ".map(row => [...row.cells].map(cell => cell.textContent).join('|')).join(';')")
                .asString();
    }

    private static String background(Browser browser) throws Exception {
        return browser.value("getComputedStyle(document.body).backgroundColor").asString();
    }
}
