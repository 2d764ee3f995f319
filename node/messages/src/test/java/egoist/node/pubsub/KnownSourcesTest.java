package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.address.AdminClientNames;
import egoist.node.identity.GlobalId;
import egoist.node.rig.Effort;
import egoist.node.stream.rule.TopicRules;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to a source while the subscriber's node is stopped has the effects that it has on a running node. */
@Tag("slow")
class KnownSourcesTest extends GuestFixture {
    /** Leaves the stopped hub with the store that version 0.15 would have written. */
    private void deleteSavedSources() throws SQLException {
        execute(hub, "DELETE FROM fact WHERE key LIKE 'sources/%'");
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 3", "false, 0", "false, 3"})
    void anExpiryWhileTheNodeWasStoppedIsNamedUntilItHasOneGap(boolean hasPublished, int restarts) {
        meetGuest(hasPublished);
        missTheEnd();
        hub.start();
        for (int i = 0; i < restarts; i++) {
            fleet.run(2);
            hub.reboot(Duration.ofSeconds(5), Duration.ZERO);
        }
        fleet.run(3);
        assertEquals(List.of("n2 away"), lags());
        fleet.run(STARTED);
        assertEquals(GAP, news());
        assertEquals(List.of(), lags());
        hub.restart();
        fleet.run(STARTED);
        assertEquals("", news());
        assertEquals(List.of(), lags());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aGuestThatHasReturnedUnseenIsNamedFromTheStartUntilItsGap(boolean hasPublished, boolean leaves) {
        meetGuest(hasPublished);
        if (leaves) {
            sensor.leave();
        } else {
            sensor.crash();
        }
        fleet.run(10);
        sensor.start();
        missTheEnd();
        hub.start();
        String items = "";
        for (int i = 0; i < STARTED && items.isEmpty(); i++) {
            assertEquals(List.of("n2 away"), lags(), "after " + i + " s");
            fleet.run(1);
            items = news();
        }
        assertEquals(GAP, items);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAdminClientIsNoSourceUnlessItHasPublished(boolean hasPublished) {
        String name = AdminClientNames.of(1);
        hub.names.put(sensor.self(), name);
        meetGuest(hasPublished);
        hub.stop();
        fleet.run(70);
        hub.start();
        fleet.run(3);
        assertEquals(hasPublished ? List.of(name + " away") : List.of(), lags());
        fleet.run(STARTED);
        assertEquals(hasPublished ? GAP : "", news());
    }

    @Test
    void aSourceThatHasBegunItsLogUnseenAndFailedIsNamedFromTheFirstPoll() {
        meetGuest(false);
        hub.stop();
        sensor.publish(durable("meter", "1"));
        fleet.run(1);
        sensor.crash();
        hub.start();
        fleet.run(1);
        assertEquals(List.of("n2 away"), lags());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExpiryEndsRetainedMessagesAndDeliversWills(boolean stopped) {
        meetGuest(true);
        sensor.state.wills.register("plug", durable("plug", "offline"), Duration.ofHours(1));
        sensor.publish(durable("unit", "kWh").retained(true));
        fleet.run(3);
        assertEquals("unit=kWh", news());
        if (stopped) {
            missTheEnd();
            hub.start();
        }
        fleet.run(70);
        assertEquals(
                List.of(GAP, "plug=offline"),
                List.of(news().split(", ")).stream().sorted().toList());
        assertEquals("", read(hub.subscribe("unit")));
    }

    @Test
    void aGuestThatWasRenewedMeanwhileHasNoGap() {
        meetGuest(true);
        missTheEnd();
        hub.start();
        fleet.run(20);
        sensor.expiryNanos = Long.MAX_VALUE;
        fleet.run(STARTED);
        assertEquals("meter=2", news());
        assertEquals(List.of(), lags());
    }

    @Test
    void aRenewedGuestThatWasNeverSeenRunningHasAGapForItsSecondExpiry() {
        meetGuest(true);
        fleet.run(70);
        assertEquals(GAP, news());
        hub.restart();
        hub.records.put(sensor, fleet.nanos + 60 * SECOND);
        fleet.run(3);
        assertEquals(List.of("n2 away"), lags());
        fleet.run(70);
        assertEquals(GAP, news());
    }

    @Test
    void aNodeWhoseOwnCertificateSeemsExpiredDrawsNoConclusions() {
        meetGuest(true);
        hub.expiryNanos = sensor.expiryNanos;
        missTheEnd();
        hub.start();
        fleet.run(2 * STARTED);
        assertEquals("", news());
        assertEquals(List.of("n2 away", "n3 away"), lags());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpgradeFindsTheExpiryThatVersion015HasMissed(boolean recordIsGone) throws SQLException {
        meetGuest(true);
        missTheEnd();
        deleteSavedSources();
        if (recordIsGone) {
            hub.records.remove(sensor);
        }
        hub.start();
        fleet.run(STARTED);
        assertEquals(recordIsGone ? "" : GAP, news());
        assertEquals(recordIsGone ? List.of(sensor.id + " away") : List.of(), lags());
    }

    @Test
    void anUpgradeNamesNoMemberThatHasNeverPublished() throws SQLException {
        meetGuest(false);
        sensor.leave();
        fleet.run(3);
        hub.stop();
        deleteSavedSources();
        hub.start();
        fleet.run(STARTED);
        assertEquals(List.of(), lags());
    }

    /** Version 0.15 updates the records, but not what this version has noted. */
    @Test
    void aSourceThatHasRunAgainDuringADowngradeIsNamed() throws IOException {
        session(hub).detach();
        sensor.publish(durable("meter", "1"));
        fleet.run(3);
        sensor.leave();
        fleet.run(3);
        Map<String, byte[]> beforeDowngrade = hub.backUp();
        sensor.start();
        fleet.run(3);
        sensor.crash();
        other.crash();
        hub.restore(beforeDowngrade);
        fleet.run(3);
        assertEquals(List.of("n2 away", "n3 away"), lags());
    }

    @Test
    void aStoreFromBeforeTheExpiryReportsItAgain() throws IOException {
        meetGuest(true);
        other.leave();
        fleet.run(2);
        Map<String, byte[]> backup = hub.backUp();
        fleet.run(70);
        assertEquals(GAP, news());
        hub.restore(backup);
        fleet.run(STARTED);
        assertEquals(GAP, news());
    }

    @Test
    void aRuleThatNamesTheGuestGetsItsGap() {
        hub.rules = "meter from n2";
        hub.state.deliveries.follow(TopicRules.parse(hub.rules));
        meetGuest(true);
        missTheEnd();
        other.crash();
        hub.start();
        fleet.run(3);
        assertEquals(List.of("n2 away"), lags());
        fleet.run(STARTED);
        assertEquals(GAP, news());
        assertEquals(List.of(), lags(), "no rule accepts n3");
    }

    @Test
    void aSourceWhoseNameHasGoneToAnotherWhileTheNodeWasStoppedHasAGap() {
        session(hub).detach();
        sensor.publish(durable("meter", "1"));
        fleet.run(3);
        assertEquals("meter=1", news());
        hub.stop();
        GlobalId replaced = sensor.id;
        sensor.rejoin();
        hub.removed.remove(replaced); // an overlay with a shared key has no revocations
        hub.start();
        fleet.run(STARTED);
        assertEquals(1, List.of(news().split(", ")).stream().filter(GAP::equals).count());
        assertEquals(List.of(), lags());
    }

    @Test
    void aSourceStaysNamedUntilItsRecordIsGone() {
        sensor.publish(durable("meter", "1").retained(true));
        fleet.run(3);
        assertEquals("", news());
        sensor.crash();
        fleet.run(10);
        hub.heardNanos.remove(sensor);
        fleet.run(STARTED);
        assertEquals(List.of("n2 away"), lags());
        hub.records.remove(sensor);
        fleet.run(2);
        assertEquals(List.of(), lags());
        assertEquals(GAP, news());
        assertEquals("meter=1*", read(hub.subscribe("meter")), "it was not removed");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRestartKeepsWhatTheStatusSays(boolean hasPublished, boolean leaves) {
        session(hub).detach();
        if (hasPublished) {
            sensor.publish(durable("meter", "1"));
        }
        fleet.run(3);
        if (leaves) {
            sensor.leave();
        } else {
            sensor.crash();
        }
        fleet.run(100);
        List<String> before = datedLags();
        assertEquals(hasPublished && !leaves ? 1 : 0, before.size());
        for (Runnable restart : List.<Runnable>of(hub::restart, () -> hub.reboot(Duration.ofHours(1), Duration.ZERO))) {
            restart.run();
            assertEquals(before, datedLags());
            fleet.run(STARTED);
            assertEquals(before, datedLags());
        }
    }

    private List<String> datedLags() {
        return hub.state.deliveries.lags().stream()
                .map(lag -> lag.name() + " " + lag.state() + " " + lag.since())
                .toList();
    }

    @Test
    void aStuckSourceIsStillStuckAfterARestart() {
        session(hub).detach();
        sensor.publish(durable("meter", "1"));
        fleet.run(3);
        hub.cut = true;
        sensor.publish(durable("meter", "2"));
        fleet.run(70);
        sensor.diskStalls = true;
        hub.cut = false;
        fleet.run(130);
        List<String> before = datedLags();
        assertEquals(List.of("n2 stuck"), lags());
        hub.restart();
        fleet.run(3);
        assertEquals(before, datedLags());
    }

    @Test
    void aQuietGuestThatHasLeftInOrderExpiresWithoutAGap() {
        meetGuest(false);
        sensor.leave();
        fleet.run(3);
        hub.heardNanos.remove(sensor);
        fleet.run(70);
        assertEquals("", news());
    }

    private static IntStream seeds() {
        return IntStream.range(0, Effort.cases(12, 400));
    }

    /** The guest only ends once, because nobody can tell the hub of a run that it has missed entirely. */
    @ParameterizedTest
    @MethodSource("seeds")
    void afterEveryRestartEachMissingMessageHasAGapOrANamedSource(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        meetGuest(random.nextBoolean());
        List<String> steps = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (int step = 0; step < 8; step++) {
            hub.crash();
            fleet.run(random.nextInt(20));
            if (sensor.up && fleet.nanos < sensor.expiryNanos) {
                missing.add("meter=m" + step);
                sensor.publish(durable("meter", "m" + step));
                fleet.run(1);
                switch (random.nextInt(5)) {
                    case 0 -> sensor.crash();
                    case 1 -> sensor.leave();
                    default -> {}
                }
            }
            hub.reboot(Duration.ofSeconds(random.nextInt(10)), Duration.ZERO);
            int seconds = random.nextBoolean() ? STARTED : 3;
            fleet.run(seconds);
            List<String> items = List.of(news().split(", "));
            missing.removeIf(message -> items.contains(message) || items.contains(GAP));
            steps.add(items + " " + lags() + " after " + seconds + " s");
            assertTrue(missing.isEmpty() || lags().contains("n2 away"), () -> missing + " in " + steps);
        }
        fleet.run(60 + STARTED);
        assertTrue(news().contains(GAP) || missing.isEmpty(), () -> missing + " in " + steps);
        assertEquals(List.of(), lags());
    }
}
