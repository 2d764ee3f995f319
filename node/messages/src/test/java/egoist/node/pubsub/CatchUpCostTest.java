package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static egoist.node.pubsub.StoreFixture.durable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what a member receives while the members catch up on a source, on virtual time. */
@Tag("slow")
class CatchUpCostTest {
    private static final int MAX_ENTRIES = 10;

    @TempDir
    private Path directory;

    private Fleet fleet;
    private Fleet.Member source;
    private List<SubscriptionFeed> feeds;

    /** @param far whether the source has no direct connections, as if it were several links away */
    private void start(int members, boolean far) throws IOException {
        fleet = new Fleet(
                directory,
                StoreLimits.DEFAULT,
                Collections.nCopies(members, "meter/# from all").toArray(String[]::new));
        source = fleet.node(1);
        source.hidden = far;
        feeds = fleet.nodes.stream()
                .skip(1)
                .map(node -> node.subscribe("meter/#"))
                .toList();
        fleet.run(3);
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    /** Asserts what all other members deliver after an action, and that none receives more than some entries. */
    private void assertCost(int maxEntries, String delivered, Runnable action) {
        fleet.nodes.forEach(node -> node.receivedEntries = 0);
        action.run();
        fleet.run(20);
        feeds.forEach(feed -> assertEquals(delivered, read(feed)));
        fleet.nodes.forEach(node -> assertTrue(node.receivedEntries <= maxEntries, node.receivedEntries + " entries"));
    }

    @ParameterizedTest
    @CsvSource({"8, false, true, false", "8, true, true, false", "8, true, false, true", "8, false, true, true"})
    void aFirstMessageAndARestartCostAFewEntries(int members, boolean far, boolean durable, boolean retained)
            throws IOException {
        start(members, far);
        assertCost(
                MAX_ENTRIES,
                "meter=1",
                () -> source.publish(Fleet.draft("meter", "1").durable(durable).retained(retained)));
        assertCost(MAX_ENTRIES, "meter=2", () -> {
            source.restart();
            source.publish(Fleet.draft("meter", "2").durable(durable).retained(retained));
        });
        assertCost(MAX_ENTRIES, "", source::restart);
        assertEquals(retained ? "meter=2*" : "", read(fleet.node(members).subscribe("meter")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void eightyMembersPayNoMore(boolean far) throws IOException {
        aFirstMessageAndARestartCostAFewEntries(80, far, true, true);
    }

    @Test
    void aMemberThatCatchesUpOnAllSourcesCostsTheOthersNothing() throws IOException {
        start(8, false);
        fleet.nodes.stream()
                .skip(1)
                .forEach(node ->
                        node.publish(durable("meter/" + node.id.low(), "1").retained(true)));
        fleet.run(5);
        feeds.forEach(Machine::read);
        assertCost(0, "", () -> {
            source.stop();
            source.rules = "meter/# from all, other from all";
            source.start();
        });
        assertEquals(7, read(source.subscribe("meter/#")).split(", ", -1).length);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manyRetainedMessagesAreRestatedOnceAfterARestart(boolean far) throws IOException {
        start(8, far);
        int values = 5;
        IntStream.range(0, values)
                .forEach(i -> source.publish(
                        durable("meter/" + i, "1" + " ".repeat(10_000)).retained(true)));
        fleet.run(5);
        feeds.forEach(Machine::read);
        assertCost(MAX_ENTRIES, "", source::restart);
        assertEquals(values, read(fleet.node(8).subscribe("meter/#")).split(", ", -1).length);
    }

    @Test
    void aMemberThatLacksTheEndOfTheLogDoesNotTakeTheOpening() throws IOException {
        start(3, true);
        assertCost(MAX_ENTRIES, "meter=1", () -> source.publish(durable("meter", "1")));
        source.publish(durable("meter", "2"));
        source.runStore();
        source.crash();
        assertCost(MAX_ENTRIES, "meter=2", source::start);
    }

    @Test
    void aDirectPageDoesNotOvertakeAPlainMessage() throws IOException {
        start(2, false);
        assertCost(MAX_ENTRIES, "meter=1", () -> source.publish(durable("meter", "1")));
        Fleet.Member member = fleet.node(2);
        member.cut = true;
        fleet.run(10);
        member.cut = false;
        source.publish(Fleet.draft("meter", "2"));
        source.publish(durable("meter", "3"));
        source.runStore();
        fleet.tick();
        for (int i = 0; i < 3; i++) { // the request and its page pass, while the stream waits for its signature
            source.receive(member);
            source.runStore();
            member.receive(source);
        }
        assertCost(MAX_ENTRIES, "meter=2, meter=3", () -> {});
    }
}
