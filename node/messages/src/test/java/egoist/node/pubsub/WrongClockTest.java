package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.pubsub.message.Age;
import egoist.node.pubsub.message.Boot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends a message, and what does not. The store keeps messages for a day. */
@Tag("slow")
class WrongClockTest extends StoreFixture {
    private static final Duration TWO_DAYS = Duration.ofDays(2);

    /** Leaves one message in a session of the hub, and in the sensor's log for the other hub. */
    private SubscriptionFeed queueOne() {
        StoredSession session = session(hub);
        session.keepFor(Duration.ofDays(100));
        session.detach();
        SubscriptionFeed feed = other.subscribe("#");
        fleet.run(1);
        other.cut = true;
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        fleet.run(70);
        return feed;
    }

    private String atBoth(SubscriptionFeed feed) {
        other.cut = false;
        fleet.run(65);
        return drain(session(hub)) + " | " + read(feed);
    }

    @Test
    void linuxReportsItsBoot() {
        assumeTrue(Files.exists(Path.of("/proc/uptime")));
        Boot boot = Boot.current();
        assertEquals(36, boot.id().strip().length());
        assertTrue(boot.uptimeMillis().getAsLong() >= 1000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theReadingsOfABootWithAnOldClockArrive(boolean linux) {
        sensor.publish(durable("a", "0"));
        fleet.run(1);
        sensor.linux = linux;
        sensor.cut = true;
        sensor.reboot(TWO_DAYS, TWO_DAYS.negated());
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        sensor.wallMillis += TWO_DAYS.toMillis();
        sensor.restart();
        sensor.cut = false;
        fleet.run(5);
        assertEquals(linux ? "a LOST -1, a=1" : "a LOST -1", read(feed), "the gap is for the earlier boot");
    }

    @Test
    void aStepBeforeARestartDiscardsNothing() {
        hub.wallMillis += TWO_DAYS.toMillis();
        sensor.wallMillis += TWO_DAYS.toMillis();
        SubscriptionFeed feed = queueOne();
        hub.restart();
        sensor.restart();
        assertEquals("a=1 | a=1", atBoth(feed));
    }

    @Test
    void aBootWithAClockThatIsAheadDiscardsNothing() {
        SubscriptionFeed feed = queueOne();
        hub.reboot(Duration.ZERO, TWO_DAYS);
        sensor.reboot(Duration.ZERO, TWO_DAYS);
        assertEquals("a=1 | a=1", atBoth(feed));
    }

    @ParameterizedTest
    @CsvSource({"true, a SLOW_SUBSCRIBER 1 | a LOST 1", "false, a=1 | a=1"})
    void sleepCountsWhereTheUptimeShowsIt(boolean linux, String expected) {
        hub.linux = linux;
        sensor.linux = linux;
        hub.restart();
        sensor.restart();
        SubscriptionFeed feed = queueOne();
        hub.sleep(() -> sensor.sleep(() -> fleet.skip(TWO_DAYS)));
        assertEquals(expected, atBoth(feed));
    }

    @Test
    void theRunsOfSeveralBootsAddUpDespitePowerCuts() {
        SubscriptionFeed feed = queueOne();
        for (int boot = 0; boot < 3; boot++) {
            fleet.skip(Duration.ofHours(9));
            sensor.publish(durable("b", "" + boot));
            fleet.run(1);
            hub.reboot(Duration.ZERO, Duration.ofHours(-9));
            sensor.reboot(Duration.ZERO, Duration.ofHours(-9));
        }
        assertEquals("a SLOW_SUBSCRIBER -1, b=0, b=1, b=2 | a LOST -1, b=0, b=1, b=2", atBoth(feed));
    }

    @Test
    void whatIsOlderThanTheRememberedRunsStillAges() {
        SubscriptionFeed feed = queueOne();
        for (int run = 0; run < 70; run++) {
            sensor.restart();
        }
        fleet.skip(TWO_DAYS);
        assertEquals("a SLOW_SUBSCRIBER 1 | a LOST -1", atBoth(feed));
    }

    @Test
    void aStoreThatIsReadLateDoesNotMoveTheStartOfTheSubscribers(@TempDir Path disk) throws IOException {
        hub.publish(durable("own", "1"));
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        sensor.cut = true;
        hub.sleep(() -> fleet.skip(Duration.ofHours(1)));
        hub.stop();
        hub.wallMillis -= Duration.ofHours(2).toMillis();
        Files.move(file(hub), disk.resolve("unmounted"));
        Files.createSymbolicLink(file(hub), disk.resolve("moved.db"));
        hub.start();
        SubscriptionFeed feed = hub.subscribe("a");
        Files.move(disk.resolve("unmounted"), disk.resolve("moved.db"));
        fleet.run(10);
        sensor.publish(durable("a", "2"));
        sensor.cut = false;
        fleet.run(5);
        assertEquals("a=2", read(feed));
    }

    @Test
    void whatWasStoredJustBeforeAPowerCutAgesFromTheNextStart() {
        sensor.publish(durable("a", "1"));
        fleet.run(60);
        long millis = sensor.state.clock.millis();
        sensor.reboot(Duration.ofSeconds(20), Duration.ZERO);
        fleet.run(3);
        assertEquals(new Age(3000, 23_000, Age.UNBOUNDED), sensor.state.clock.age(millis));
    }

    @Test
    void aStepBackDoesNotHideASleepThatOnlyTheMachinesClockShows() {
        hub.linux = false;
        hub.cut = true;
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        hub.sleep(() -> {
            sensor.publish(durable("a", "1"));
            fleet.run(70);
        });
        hub.wallMillis -= 100_000;
        hub.cut = false;
        fleet.run(5);
        assertEquals("a LOST -1", read(feed));
    }

    @Test
    void theMessagesOfVersion07AgeFromTheUpgrade() throws SQLException {
        SubscriptionFeed feed = queueOne();
        for (Fleet.Member node : List.of(hub, sensor)) {
            node.stop();
            execute(node, "DELETE FROM fact WHERE key = 'clock'");
            node.wallMillis += TWO_DAYS.toMillis();
            node.start();
        }
        assertEquals("a=1 | a=1", atBoth(feed));
    }

    /** A crash may make a run's own time start a minute ahead, which must not shorten an expiry. */
    @ParameterizedTest
    @CsvSource({"0, a=1", "30, ''"})
    void anExpiryGoesByTheMachinesClockAsInMosquitto(int stepSeconds, String expected) {
        session(hub);
        hub.publish(durable("a", "1").lifetime(Duration.ofSeconds(30)));
        fleet.run(1);
        hub.crash();
        hub.endedMillis += 60_000;
        hub.wallMillis += 1000L * stepSeconds;
        hub.start();
        fleet.run(1);
        assertEquals(expected, drain(session(hub)));
    }

    @ParameterizedTest
    @CsvSource({"0, a LOST -1", "48, ''"})
    void aPowerCutCountsNoDeliveredMessageAsLost(int hoursBetween, String expected) {
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        fleet.skip(Duration.ofHours(hoursBetween));
        sensor.stop();
        hub.reboot(Duration.ofMinutes(1), Duration.ZERO);
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.reboot(Duration.ofMinutes(1), Duration.ZERO);
        fleet.run(5);
        assertEquals(expected, read(feed));
    }

    @Test
    void aQueuedGapKeepsItsCountWhenTheMessagesAroundItAreDiscarded() {
        session(hub).keepFor(Duration.ofDays(100));
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        hub.cut = true;
        sensor.publish(durable("b", "2"));
        fleet.run(1);
        hub.sleep(() -> fleet.skip(TWO_DAYS));
        hub.cut = false;
        fleet.run(65);
        sensor.publish(durable("c", "3"));
        fleet.run(1);
        hub.restart();
        fleet.skip(TWO_DAYS);
        fleet.run(5);
        assertEquals("a SLOW_SUBSCRIBER 1, b LOST 1, c SLOW_SUBSCRIBER -1", drain(session(hub)));
    }

    @Test
    void aDiscardedMessageThatAnEarlierRunMayHaveDeliveredIsCountedOnlyForSessions() {
        session(hub).keepFor(Duration.ofDays(100));
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        hub.crash();
        sensor.publish(durable("b", "2"));
        fleet.run(1);
        fleet.skip(TWO_DAYS);
        hub.switchOff();
        hub.start();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(5);
        assertEquals("a=1, b LOST 1 | b LOST -1", drain(session(hub)) + " | " + read(feed));
    }
}
