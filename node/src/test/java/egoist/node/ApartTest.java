package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.OverlayKeys;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.LostMember;
import egoist.node.view.Member;
import egoist.protocol.message.Leaving;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes merge their overlays, and report whom they have lost and why their links have changed. */
@Tag("slow")
class ApartTest {
    @TempDir
    private Path directory;

    @Test
    void overlaysThatShareOnlyARosterMergeAndThenTellACrashFromADeparture() throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(
                directory, LocalOverlay.fast(3).with("drain", "300ms").with("ping", "1s"))) {
            for (int number = 1; number <= 4; number++) {
                List<Endpoint> bootstraps = List.of(overlay.endpoint(0), overlay.endpoint(number <= 2 ? 1 : 3));
                overlay.start(overlay.settings(number)
                        .withHidden(NodeSettings.Hidden.FALSE)
                        .withBootstraps(bootstraps));
            }
            List<Node> nodes = overlay.members();
            overlay.await(
                    "two overlays",
                    Await.DEADLINE,
                    () -> nodes.stream().allMatch(node -> node.status().ready()));
            overlay.bootstrap();
            overlay.await(
                    "one overlay",
                    Await.DEADLINE,
                    () -> nodes.stream().allMatch(node -> node.links().size() == 6));

            Node first = nodes.get(0);
            Node crashes = nodes.get(2);
            Node leaves = nodes.get(3);
            overlay.crash(crashes);
            leaves.leave(Await.DEADLINE);
            overlay.await(
                    "the loss",
                    Await.DEADLINE,
                    () -> first.lostMembers().stream()
                            .map(one -> one.name() + " " + one.cause())
                            .toList()
                            .equals(List.of("n3 " + LostMember.Cause.NO_ANSWER)));
            assertTrue(first.status().ready());
            assertLogged(overlay, "n1 .*=LINK_OPENED, peer=" + crashes.id() + ", reason=(choice|ring|start)");
            assertLogged(overlay, "n1 .*=LINK_LOST, peer=" + crashes.id() + ", reason=timeout");
            assertLogged(overlay, "n1 .*=LINK_(LOST|CLOSED), peer=" + leaves.id() + ", reason=departure");
            assertTrue(first.forgetName("n3"));
            assertEquals(List.of(), first.lostMembers());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStrangerAtALostMembersAddressIsNotTakenForIt(boolean sameOverlayName) throws Exception {
        try (LocalOverlay overlay =
                new LocalOverlay(directory, LocalOverlay.fast(1).with("ping", "1s"))) {
            Node first =
                    overlay.start(overlay.settings(1).withBootstraps(List.of()).withHidden(NodeSettings.Hidden.FALSE));
            Node second = overlay.start(overlay.settings(2)
                    .withBootstraps(List.of(first.endpoint()))
                    .withHidden(NodeSettings.Hidden.FALSE));
            overlay.await("joining", Await.DEADLINE, () -> first.status().ready());
            overlay.crash(second);
            String name = sameOverlayName ? first.settings().overlay() : "other";
            Credentials foreign = Credentials.sharedKey(
                    Identity.selfSigned("stranger", name),
                    OverlayKeys.of("a key of another overlay"),
                    DenyList.empty());
            overlay.start(NodeSettings.of(
                    name, second.endpoint(), directory.resolve("stranger"), foreign, LocalOverlay.fast(1)));

            overlay.await(
                    "the cause",
                    Await.DEADLINE,
                    () -> first.formerMembers().stream().anyMatch(one -> one.cause() == LostMember.Cause.STRANGER));
            assertEquals(List.of(), first.status().refusals());
            assertTrue(first.forgetName("n*"));
            assertEquals(List.of(), first.formerMembers());
        }
    }

    @Test
    void aPathBeginsWithAnOpenLinkWhateverTheNodeHasAnnounced() {
        assertEquals(Set.of(), withPath());
        assertEquals(Set.of("b", "c"), withPath(new Link("b", true, false, 1)));
        assertEquals(Set.of("b", "c"), withPath(new Link("b", false, false, -1)));
        assertEquals(Set.of("b", "c"), withPath(new Link("c", false, false, -1)), "messages cross one-way links");
    }

    /** Returns whom a reaches, if the announced links are a chain from a to d whose last link is not counted. */
    private static Set<String> withPath(Link... open) {
        List<Member> members = Stream.of("a", "b", "c", "d")
                .map(id -> new Member(id, id, "", Member.State.ALIVE, id.equals("a"), -1, -1, "none"))
                .toList();
        List<Announced> chain = List.of(link("a", "b", 1), link("b", "c", 1), link("c", "d", -1));
        return new NodeSnapshot(null, members, List.of(open), chain, true, 0, "").withPath();
    }

    private static Announced link(String from, String to, int counted) {
        return new Announced(from, 1, 1, Leaving.NO, List.of(new Announced.Target(to, 1, counted)));
    }

    private static void assertLogged(LocalOverlay overlay, String pattern) {
        List<String> log = List.copyOf(overlay.log);
        assertTrue(log.stream().anyMatch(line -> line.matches(".* " + pattern + ".*")), pattern + " in " + log);
    }
}
