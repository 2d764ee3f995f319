package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.protocol.PeerRecipe;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows a few real nodes on the live map. With partial views, the map itself must make its node fetch the links. */
@Tag("slow")
class MapOfRealNodesTest {
    @TempDir
    private Path directory;

    @TempDir(cleanup = CleanupMode.NEVER) // the exiting browser may still write to its directory
    private Path profile;

    private static String text(String id) {
        return "document.getElementById('" + id + "').textContent";
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "partial"})
    void showsThePathsOfOthersAndTellsADepartureFromACrash(String view) throws Exception {
        assumeTrue(Browser.installed().isPresent(), "no Chromium on this machine");
        PeerRecipe recipe = view.equals("full") ? LocalOverlay.fast(2) : LocalOverlay.partial(LocalOverlay.fast(2));
        try (LocalOverlay overlay = new LocalOverlay(directory, recipe)) {
            Node first = overlay.start(overlay.settings(0).withBootstraps(List.of()));
            for (int number = 1; number < 4; number++) {
                overlay.start(overlay.settings(number).withBootstraps(List.of(overlay.endpoint(0))));
            }
            List<Node> nodes = List.copyOf(overlay.nodes);
            overlay.await("the joins", Await.DEADLINE, overlay::whole);
            About about = new About("1", List::of, AdminOperations.NONE, recipe.config());
            try (StatusServer server = StatusServer.start(new Endpoint("127.0.0.1", 0), first, about, Token.unknown());
                    Browser browser = Browser.start(Browser.installed().orElseThrow(), profile)) {
                browser.open("http://127.0.0.1:" + server.port() + "/#from=n2&to=n3", 1280, 800, "light");
                browser.await("/^n2 →.* n3 .*: path \\d/.test(" + text("pathText") + ")");
                browser.await("/^[\\d.]+ ms$/.test(" + text("chartNow") + ")");
                browser.await("/^running members4without a path0[^?]*$/.test(" + text("figures") + ")");

                nodes.get(3).leave(Await.DEADLINE, false);
                browser.await(text("events") + ".includes('n3 left the overlay')");
                overlay.crash(nodes.get(2));
                browser.await(text("events") + ".includes('n2 stopped answering')");
                browser.await("document.querySelector('.node[aria-label=\"n2 (failed)\"]') !== null");
                assertEquals(List.of(), browser.complaints);
            }
        }
    }
}
