package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.Endpoint;
import egoist.node.cli.HangUps;
import egoist.node.cli.NodeCommand;
import egoist.node.view.FakeNode;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import egoist.protocol.PeerRecipe;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the controls of the live map, and checks that it never shows old data as current. */
@Tag("slow")
class MapControlsTest {
    private static final int MEMBERS = 8;
    private static final String STALE = "document.body.classList.contains('stale')";

    private final FakeNode node = FakeNode.ring(MEMBERS);

    @TempDir(cleanup = CleanupMode.NEVER) // the exiting browser may still write to its directory
    private Path profile;

    private StatusServer server;
    private Browser browser;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Browser.installed().isPresent(), "no Chromium on this machine");
        About about = new About(
                "1", List::of, AdminOperations.NONE, PeerRecipe.bestResponse(2).config());
        server = StatusServer.start(new Endpoint("127.0.0.1", 0), node, about, Token.keptIn(profile.resolve("token")));
        browser = Browser.start(Browser.installed().orElseThrow(), profile);
    }

    @AfterEach
    void stop() {
        if (browser != null) {
            browser.close();
            server.close();
        }
    }

    private void open(String hash, int width) throws Exception {
        browser.command("Page.navigate", "{\"url\":\"about:blank\"}");
        browser.await("location.href === 'about:blank'");
        browser.open("http://127.0.0.1:" + server.port() + "/" + hash, width, 800, "light");
        browser.await("document.documentElement.dataset.ready === 'true'");
    }

    private String text(String id) throws Exception {
        return browser.value("document.getElementById('" + id + "').textContent")
                .asString();
    }

    private int count(String selector) throws Exception {
        return browser.value("document.querySelectorAll('" + selector + "').length")
                .asInt();
    }

    /** Returns what {@code egoist node path} prints, in the punctuation of the map. */
    private String printedPath(int from, int to) {
        StringWriter out = new StringWriter();
        String[] arguments = {"path", "n" + from, "n" + to, "--api", "127.0.0.1:" + server.port()};
        assertEquals(
                0,
                NodeCommand.commandLineFor(Map.of(), new HangUps(), arguments)
                        .setOut(new PrintWriter(out))
                        .execute(arguments));
        return String.join(": ", out.toString().lines().toList())
                .replace("->", "→")
                .replace(", direct -", "")
                .replace(" (one way)", ", all one way");
    }

    @Test
    void theKeyboardChoosesThePathThatTheCommandPrints() throws Exception {
        node.wire(3, List.of(4, 7), 10_350);
        node.carry(2, 4);
        open("", 1280);
        for (int from : List.of(0, 1)) {
            browser.value("document.getElementById('pathTo').focus()");
            browser.press("Home", 36);
            for (int to = 0; to < MEMBERS; to++) {
                browser.press("ArrowDown", 40);
                String expected = from == to ? "Choose two different members." : printedPath(from, to);
                browser.await("document.getElementById('pathText').textContent === '" + expected + "'");
                assertEquals(expected.chars().filter(sign -> sign == '→').count(), count("#map .band"), expected);
            }
            browser.value("document.getElementById('pathFrom').focus()");
            browser.press("ArrowDown", 40);
        }
        open(browser.value("location.hash").asString(), 1280);
        assertEquals(printedPath(2, 7), text("pathText"));
        assertEquals(2, count("#map .stream.link"), "the route of streams is drawn apart");
        assertTrue(browser.value("""
                [...document.querySelectorAll('#map .cost, #figures dd, .traffic td')].map(text => text.textContent)
                  .every(text => !/ ms(?! one way| round trip)/.test(text))""").asBoolean());
        assertEquals(List.of(), browser.complaints);
    }

    @Test
    void aPickedMemberStaysPickedAndThePageStaysStill() throws Exception {
        node.hide(5);
        open("", 390);
        browser.tap(".node[aria-label^=n5]", 15);
        browser.await("document.getElementById('detail').textContent.startsWith('n5 ')");
        assertTrue(text("detail").contains("behind a NAT or firewall; members ask it to connect through n1"));
        assertEquals(1, count(".node.picked .hole"));

        open(browser.value("location.hash").asString(), 1280);
        assertTrue(text("detail").startsWith("n5 "), text("detail"));
        browser.value("document.querySelector('.node[aria-label^=n3]').focus()");
        browser.press("Enter", 13);
        browser.value("scrollTo(0, 10000)");
        int scrolled = browser.value("scrollY").asInt();
        node.state(3, Member.State.FAILED);
        node.tell(new NodeEvent(NodeEvent.Kind.IN_LINK_CLOSED, FakeNode.id(3), "observed", ""));
        browser.await("document.activeElement.getAttribute('aria-label') === 'n3 (failed)'");
        assertEquals(scrolled, browser.value("scrollY").asInt());
        assertTrue(text("events").endsWith("the link from n3 ended"), text("events"));
        assertTrue(text("detail").endsWith("it has stopped answering this node"), text("detail"));
        assertFalse(text("detail").contains(" ms"), text("detail"));
        assertEquals(4, count("#map .link.gone"));
        assertTrue(browser.value("[...document.querySelectorAll('aside section')]"
                        + ".every(panel => panel.scrollHeight <= panel.clientHeight)")
                .asBoolean());
        assertEquals(List.of(), browser.complaints);
    }

    private String column(String table, int column) throws Exception {
        return browser.value(
                        "[...document.querySelectorAll('#%s tbody tr')].map(row => row.cells[%d].textContent).join('|')"
                                .formatted(table, column))
                .asString();
    }

    private boolean isInView(String id) throws Exception {
        return browser.value("(box => box.top > -1 && box.bottom < innerHeight + 1)(document.getElementById('" + id
                        + "').getBoundingClientRect())")
                .asBoolean();
    }

    @Test
    void namesAndPicksTheBusiestMemberAndTheSlowestLink() throws Exception {
        node.wire(6, List.of(2, 5), 164_000).wire(1, List.of(2, 5, 4), 10_000).wire(3, List.of(5), 10_000);
        open("", 390);
        assertEquals("busiest membern5: 6 linksslowest link, one wayn6 → n5: 165.0 ms", text("extremes"));
        browser.tap("#extremes button", 0);
        browser.await("document.getElementById('detail').textContent.startsWith('n5 ')");
        assertTrue(isInView("detail"));
        assertTrue(browser.value("(box => box.clientWidth >= 140)(document.getElementById('pathTo'))")
                .asBoolean());

        // The two directions of n2's links are one row, and the slower one counts.
        node.wire(6, List.of(2), 164_000);
        browser.await("document.getElementById('extremes').textContent.endsWith('n2 ↔ n6: 164.0 ms')");
        browser.tap("#extremes [data-end]", 0);
        browser.await("document.getElementById('detailTitle').textContent === 'Link'");
        open(browser.value("location.hash").asString(), 1280);
        assertTrue(text("detail").endsWith("n2 → n611.0 msn6 → n2164.0 ms"), text("detail"));
        assertEquals(1, count("#map .link.chosen"));
        assertEquals(2, count("#map .node.picked"));

        node.state(6, Member.State.FAILED);
        browser.await("document.getElementById('extremes').textContent.endsWith('n1 → n4: 12.0 ms')");
        node.metric("bandwidth");
        browser.await("document.getElementById('extremes').textContent.endsWith(': 10.0 Mbit/s')");
        assertEquals(List.of(), browser.complaints);
    }

    @Test
    void tablesSortAndKeepTheirOrderInTheAddress() throws Exception {
        node.wire(6, List.of(2, 5), 98_000).wire(3, List.of(5), 9_000).call(1, "n10");
        open("#links=open&members=open", 1280);
        assertTrue(column("links", 3).startsWith("99.0 ms|11.0 ms, back 98.0 ms|11.0 ms|"), column("links", 3));
        assertEquals("6|4|4|3|3|3|3|2", column("members", 2));
        browser.tap("#members [data-column=name]", 0);
        browser.await("location.hash.includes('members-order=name')");
        assertEquals("n0|n2|n3|n4|n5|n6|n7|n10", column("members", 0));
        for (String order : List.of("-ping", "ping")) {
            browser.tap("#members [data-column=ping]", 0);
            browser.await("location.hash.includes('members-order=" + order + "')");
            assertTrue(column("members", 0).endsWith("|n0"), "it has no ping to itself");
        }
        browser.tap("#links [data-column=cost]", 0);
        browser.await("location.hash.includes('links-order=cost')");
        open(browser.value("location.hash").asString(), 1280);
        assertEquals("n10|n2|n3|n4|n5|n6|n7|n0", column("members", 0));
        assertTrue(column("links", 3).startsWith("9.0 ms|10.0 ms|"), column("links", 3));
        browser.tap("#members tbody button", 0);
        browser.await("document.getElementById('detail').textContent.startsWith('n10 ')");
        assertTrue(isInView("detail"));
        assertEquals(List.of(), browser.complaints);
    }

    @Test
    void selectedTextStaysSelectedWhileItChangesAndMoves() throws Exception {
        open("#links=open&node=n3", 1280);
        String row = "#links [data-key=\"%s %s\"]".formatted(FakeNode.id(3), FakeNode.id(4));
        int cost = 20;
        for (String selector : List.of("#detail table", row, "#extremes [data-end]", "#seenBy")) {
            browser.value("getSelection().selectAllChildren(document.querySelector('" + selector + "'))");
            node.wire(3, List.of(7, 4), 1000L * ++cost);
            browser.await("document.getElementById('detail').textContent.includes('" + (cost + 1) + ".0 ms')");
            assertEquals(
                    browser.value("document.querySelector('" + selector + "').textContent")
                            .asString(),
                    browser.value("getSelection().getRangeAt(0).toString()").asString(),
                    selector);
        }
        browser.value("(text => getSelection().setBaseAndExtent(text, 0, text, 4))"
                + "(document.querySelector('#detail td.number').firstChild)");
        node.wire(3, List.of(7, 4), 77_000);
        browser.await("String(getSelection()) === '77.0'");
    }

    @Test
    void aSharedAddressFindsMembersByNameOrSaysWhyNot() throws Exception {
        open("", 1280);
        browser.tap(".node[aria-label^=n5]", 0);
        browser.await("location.hash === '#node=n5'");

        // As after a restart of 'egoist node dev', the name now belongs to another id.
        node.call(5, "old");
        node.call(6, "n5");
        open("#node=n5&from=%3Cb%3Egone&to=" + FakeNode.id(2), 1280);
        assertTrue(text("detail").startsWith("n5 " + FakeNode.id(6).substring(0, 8)), text("detail"));
        assertEquals("The page's address names \"<b>gone\", but this node knows no such member.", text("unknown"));
        assertEquals("", text("pathText"), "no other member takes its place");

        node.call(7, "n5");
        open("#node=n5", 1280);
        assertTrue(text("unknown").endsWith("several members have that name."), text("unknown"));
        browser.tap(".node[data-id=\"" + FakeNode.id(7) + "\"]", 0);
        browser.await("location.hash === '#node=" + FakeNode.id(7) + "'");
        assertEquals("", text("unknown"));
    }

    @Test
    void aPastedAddressShowsWhatANewTabWould() throws Exception {
        String view = """
                [...document.querySelectorAll('details')].map(box => box.open && box.querySelector('table').textContent)
                  .concat(['detail', 'pathText'].map(id => document.getElementById(id).textContent)).join()""";
        List<String> addresses = List.of(
                "#members=open&members-order=-name&node=n3&link-to=n4",
                "#members=open&members-order=name&links=open&from=n2&to=n6",
                "#node=n1");
        List<String> expected = new ArrayList<>();
        for (String address : addresses) {
            open(address, 1280);
            expected.add(browser.value(view).toString());
        }
        for (int i = 0; i < addresses.size(); i++) {
            browser.value("location.hash = '" + addresses.get(i) + "'");
            browser.await(view + " === " + expected.get(i));
        }
    }

    @Test
    void theFocusStaysWhereItsButtonWasAndEscapeClearsTheChoice() throws Exception {
        String inside = "document.getElementById('%s').contains(document.activeElement)";
        open("#node=n3&links=open", 1280);
        browser.value("document.querySelector('#detail [data-end]').focus()");
        browser.enter();
        browser.await("document.getElementById('detailTitle').textContent === 'Link'");
        assertTrue(browser.value(inside.formatted("detail")).asBoolean());
        browser.press("Escape", 27);
        browser.await("location.hash === '#links=open'");
        assertEquals(0, count("#map .picked.node"));
        assertTrue(browser.value(inside.formatted("detail")).asBoolean());

        String row = "document.querySelector('#links [data-key=\"%s %s\"] button')"
                .formatted(FakeNode.id(3), FakeNode.id(4));
        browser.value(row + ".focus()");
        node.wire(3, List.of(6), 10_000);
        browser.await(row + " === null");
        assertTrue(browser.value(inside.formatted("links")).asBoolean());
    }

    @Test
    void aMembersDelaysSayWhetherTheyAreDirect() throws Exception {
        open("#members=open&members-order=name", 1280);
        assertTrue(text("members").contains("path from this node, one waydirect from this node, one way"));
        List<String> paths = List.of(column("members", 3).split("\\|", -1));
        List<String> direct = List.of(column("members", 4).split("\\|", -1));
        for (int to = 1; to < MEMBERS; to++) {
            String printed = printedPath(0, to);
            assertTrue(printed.contains("path " + paths.get(to) + ", direct " + direct.get(to)), printed);
        }
    }

    @Test
    void deploymentsAndEventsAreInPlainWords() throws Exception {
        open("", 1280);
        browser.await("document.querySelector('#chart .series') !== null");
        PeerRecipe recipe = new PeerRecipe(4, "best-response", Map.of("links", "both-ways"), "delay", Map.of());
        node.deploy(7, recipe, 16_000);
        browser.await("document.querySelector('#chart .deployment text')?.textContent"
                + " === 'best-response (links both-ways) with k = 4'");

        String error = "ping: java.lang.IllegalStateException: closed at egoist.node.Node.leave(Node.java:7)";
        node.tell(new NodeEvent(NodeEvent.Kind.WARNING, "", "failed", error));
        browser.await("document.getElementById('events').textContent"
                + ".endsWith(\" ping: an unexpected error occurred, which the node's log describes\")");
        assertEquals(1, count("#events [title$=\"(Node.java:7)\"]"));
    }

    @Test
    void aCrashShowsBesideADeploymentAndInTheRoutes() throws Exception {
        node.measureRoutes(2, 4);
        open("", 1280);
        browser.await("document.querySelector('#chart .series') !== null");
        node.deploy(7, PeerRecipe.bestResponse(4), 16_000);
        node.state(4, Member.State.FAILED);
        browser.await("[...document.querySelectorAll('#chart .mark text')].map(text => text.textContent).join()"
                + " === 'best-response with k = 4,n4 failed'");
        browser.await("document.getElementById('routes').textContent.includes('via n4 (failed), ')");
        browser.snapshot(Path.of("target", "map", "crash.png"));
    }

    @Test
    void tenTabsAllStayCurrent() throws Exception {
        open("", 1280);
        browser.value("window.tabs = [window]");
        for (int tab = 1; tab < 10; tab++) {
            browser.command(
                    "Runtime.evaluate", "{\"expression\":\"tabs.push(open(location.href))\",\"userGesture\":true}");
            browser.await("tabs.at(-1).document.documentElement?.dataset.ready === 'true'");
        }
        node.tell(new NodeEvent(NodeEvent.Kind.MEMBER_JOINED, FakeNode.id(3), "", ""));
        browser.await("""
                tabs.every(({document}) => document.getElementById('state').textContent === 'ready'
                  && document.getElementById('events').textContent.endsWith('n3 joined'))""");
    }

    @ParameterizedTest
    @ValueSource(ints = {-3_600_000, 3_600_000})
    void theNodesClockDecidesWhatIsNew(int browserAheadMillis) throws Exception {
        node.carry(2, 4); // a stream that began 250 s ago
        open("", 1280);
        // The page highlights a change for only a few seconds, so the wrong clock also stands still.
        browser.value("Date.now = (now => () => now)(Date.now() + " + browserAheadMillis + ")");
        node.wire(5, List.of(3), 7_000);
        browser.await("document.querySelector('svg .link.dropped') !== null");
        assertTrue(text("events").matches("[\\d:]+ n5 .*"), text("events"));
        assertTrue(text("streams").matches("(?s).*\\D\\d min\\s*"), text("streams"));
    }

    @Test
    void membersWithoutLinksDoNotSqueezeTheOthers() throws Exception {
        int linked = 5;
        for (int i = 0; i < MEMBERS; i++) {
            node.wire(i, i < linked ? List.of((i + 1) % linked, (i + 2) % linked) : List.of(), 10_000);
        }
        open("", 1280);
        assertEquals(MEMBERS, count("svg .node"));
        double share = browser.value("""
                (([links, nodes]) => links.width * links.height / (nodes.width * nodes.height))(
                  ['.link', '.node'].map(kind => document.querySelector('#map ' + kind).parentNode.getBBox()))""").asDouble();
        assertTrue(share > 0.25, "the links take " + share + " of the map");
    }

    @Test
    void dataLookStaleWhileTheNodeHangs() throws Exception {
        open("", 1280);
        assertFalse(browser.value(STALE).asBoolean());
        node.silentFor(60_000);
        browser.await(STALE + " && document.getElementById('state').textContent.includes('stuck')");
        node.silentFor(0);
        browser.await("!" + STALE);

        // The browser holds back every request, as a stopped process would.
        browser.command("Fetch.enable", "{}");
        browser.await(STALE + " && document.getElementById('state').textContent === 'this node does not answer'");
        assertTrue(text("staleNotice").matches("No current data. What you see is \\d+ .* old, from .*"));
        browser.command("Fetch.disable", "{}");
        browser.await("!" + STALE + " && document.getElementById('state').textContent === 'ready'");

        server.close();
        browser.await(STALE + " && document.getElementById('state').textContent.includes('has stopped')");
    }
}
