package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.stream.rule.TopicRules;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a member begins in the log of a source. */
@Tag("slow")
class RuleStartTest extends StoreFixture {
    @Test
    void aWiderRuleKeepsItsStartAndGetsNothingEarlier() {
        hub.rules = "a from n2";
        hub.restart();
        StoredSession session = session(hub);
        sensor.cut = true;
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        sensor.publish(durable("b", "2"));
        fleet.run(1);
        hub.state.deliveries.follow(TopicRules.parse("+/# from all"));
        fleet.run(1);
        sensor.publish(durable("b", "3"));
        fleet.run(1);
        sensor.cut = false;
        fleet.run(5);
        assertEquals("a=1, b=3", drain(session));
    }

    @Test
    void aStalledDiskSkipsNothing() {
        session(hub);
        hub.restart();
        hub.crash();
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        sensor.diskStalls = true;
        hub.start();
        fleet.run(700);
        sensor.diskStalls = false;
        fleet.run(50);
        assertEquals("a=1", drain(session(hub)));
    }

    @ParameterizedTest
    @CsvSource({"1, true, a=1", "0, false, a=1", "0, true, a LOST -1"})
    void aClockThatIsBehindSkipsNothingSilently(int secondsTogether, boolean reboots, String expected) {
        session(hub);
        fleet.run(secondsTogether);
        hub.crash();
        sensor.publish(durable("a", "1"));
        fleet.run(40);
        hub.wallMillis -= 120_000;
        if (reboots) {
            hub.switchOff();
        }
        hub.start();
        fleet.run(5);
        assertEquals(expected, drain(session(hub)));
    }

    @Test
    void oneMessageUnderARuleShowsThatAllLaterOnesAreToo() {
        session(hub);
        fleet.skip(Duration.ofSeconds(1));
        sensor.publish(durable("a", "1"));
        sensor.runStore();
        sensor.send();
        hub.receive(sensor);
        hub.runStore();
        hub.crash(); // before it has had a page
        sensor.publish(durable("a", "2"));
        fleet.run(40);
        hub.reboot(Duration.ZERO, Duration.ofMinutes(-2));
        fleet.run(5);
        assertEquals("a=1, a=2", drain(session(hub)));
    }

    @Test
    void aSourceThatRestartsWithItsClockAheadSkipsNothingForTheSubscribersOfThisRun() {
        session(hub);
        sensor.publish(durable("a", "0"));
        fleet.run(3);
        sensor.cut = true;
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(1);
        sensor.publish(durable("a", "2"));
        fleet.run(1);
        sensor.reboot(Duration.ZERO, Duration.ofMinutes(1));
        sensor.cut = false;
        fleet.run(5);
        assertEquals("a=2", read(feed));
    }

    @ParameterizedTest
    @CsvSource({"false, a=2", "true, a LOST -1"})
    void onlyARebootLetsASourcesCorrectedClockHideWhichCameFirst(boolean reboots, String expected) {
        session(hub);
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        sensor.cut = true;
        hub.wallMillis += 60_000;
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(1);
        sensor.publish(durable("a", "2"));
        fleet.run(1);
        sensor.stop();
        if (reboots) {
            sensor.switchOff();
        }
        sensor.wallMillis += 60_000;
        sensor.start();
        sensor.cut = false;
        fleet.run(5);
        assertEquals(expected, read(feed));
        assertEquals("a=1, a=2", drain(session(hub)));
    }

    @Test
    void aPageThatIsNotTheLastShowsThatLaterMessagesFollowTheRule() {
        session(hub);
        sensor.cut = true;
        fleet.skip(Duration.ofSeconds(1));
        sensor.publish(durable("a", "1" + " ".repeat(30_000)));
        sensor.publish(durable("a", "2" + " ".repeat(30_000)));
        fleet.run(70);
        sensor.cut = false;
        fleet.tick();
        SubscriptionFeed feed = hub.subscribe("#");
        for (int step = 0; step < 100 && feed.peek() == null; step++) {
            hub.send();
            sensor.receive(hub);
            sensor.runStore();
            sensor.send();
            hub.receive(sensor);
        }
        hub.runStore();
        hub.crash();
        fleet.run(40);
        hub.reboot(Duration.ZERO, Duration.ofMinutes(-2));
        fleet.run(5);
        assertEquals("a=1, a=2", drain(session(hub)));
    }

    @Test
    void aSourceThatHadNoLogUnderTheRuleNeedsNoClockAfterItsRestart() {
        session(hub);
        fleet.run(1);
        sensor.cut = true;
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        hub.restart();
        hub.members.put(sensor.id, new TopicContext.Standing(0, false, true)); // as while it reads its store
        hub.state.poll();
        sensor.reboot(Duration.ZERO, Duration.ofMinutes(1));
        sensor.cut = false;
        fleet.run(5);
        assertEquals("a=1", drain(session(hub)));
    }

    @Test
    void aSubscriberThatHasHadAMessageGetsTheNextAfterTheSourcesClockIsCorrected() {
        hub.wallMillis += 60_000;
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.skip(Duration.ofSeconds(1));
        sensor.publish(durable("a", "1"));
        sensor.runStore();
        sensor.send();
        hub.receive(sensor);
        sensor.publish(durable("a", "2"));
        sensor.runStore();
        sensor.reboot(Duration.ZERO, Duration.ofMinutes(1));
        fleet.run(5);
        assertEquals("a=1, a=2", read(feed));
    }

    /** Without the uptime, the step may be sleep, and the message older than the rule. */
    @ParameterizedTest
    @CsvSource({"true, a=1", "false, a LOST -1"})
    void aStepOfTheSourcesClockKeepsItsFirstMessage(boolean linux, String expected) {
        sensor.linux = linux;
        sensor.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.cut = true;
        sensor.publish(durable("a", "1"));
        fleet.run(70);
        List.of(sensor, hub)
                .forEach(node -> node.wallMillis += Duration.ofDays(3).toMillis());
        sensor.cut = false;
        fleet.run(5);
        assertEquals(expected, read(feed));
    }

    /** After a reboot, the node cannot know that the clock was ahead, and decides for the message. */
    @ParameterizedTest
    @CsvSource({"false, ''", "true, a=1"})
    void onlyARebootLetsAClockThatWasAheadAdmitAMessageFromBeforeItsRule(boolean reboots, String expected) {
        sensor.wallMillis += Duration.ofSeconds(50).toMillis();
        sensor.publish(durable("a", "1"));
        fleet.run(20);
        sensor.crash();
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(60);
        if (reboots) {
            sensor.switchOff();
        }
        sensor.wallMillis -= 50_000;
        sensor.start();
        fleet.run(5);
        assertEquals(expected, read(feed));
    }

    @Test
    void aFirstValueFromJustBeforeTheRuleIsRetained() {
        hub.rules = "b from all";
        hub.restart();
        fleet.run(1);
        sensor.publish(durable("a", "1").retained(true));
        sensor.runStore();
        sensor.send();
        fleet.skip(Duration.ofSeconds(1));
        hub.state.deliveries.follow(TopicRules.parse("+/# from all"));
        fleet.run(10);
        assertEquals("a=1*", read(hub.subscribe("#")));
    }

    @Test
    void aRuleAndASessionFromWhenTheClockWasADayAheadSkipNothing() {
        hub.wallMillis += Duration.ofDays(1).toMillis();
        hub.rules = "a from all";
        hub.state.deliveries.follow(TopicRules.parse(hub.rules));
        session(hub);
        hub.runStore();
        hub.crash();
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        fleet.run(700);
        hub.start();
        fleet.run(5);
        assertEquals("a=1", drain(session(hub)));
    }

    @Test
    void aMessageFromAfterTheReceiversRestartNeedsNoClock() {
        session(hub);
        hub.runStore();
        hub.wallMillis += 5_000;
        hub.cut = true;
        hub.restart();
        fleet.run(1);
        sensor.wallMillis += 120_000;
        sensor.restart();
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        fleet.run(70);
        hub.cut = false;
        fleet.run(5);
        assertEquals("a=1", drain(session(hub)));
    }

    @Test
    void aDelayedMessageDoesNotPassANewRuleBecauseTheReceiversClockHasJumped() {
        hub.rules = "b from all";
        hub.restart();
        sensor.publish(durable("b", "1"));
        fleet.run(3);
        hub.cut = true;
        sensor.publish(durable("a", "2"));
        fleet.run(3);
        hub.state.deliveries.follow(TopicRules.parse("+/# from all"));
        SubscriptionFeed feed = hub.subscribe("a");
        fleet.run(1);
        hub.wallMillis += 60_000;
        hub.cut = false;
        fleet.run(5);
        assertEquals("a LOST -1", read(feed));
    }

    @Test
    void aMessageDoesNotPassARuleThatWasSetWhileTheReceiversClockWasBehind() {
        sensor.wallMillis += 60_000;
        sensor.restart();
        hub.rules = "b from all";
        hub.restart();
        session(hub);
        sensor.publish(durable("b", "1"));
        fleet.run(3);
        hub.cut = true;
        sensor.publish(durable("a", "2"));
        fleet.run(10);
        hub.rules = "+/# from all";
        hub.restart();
        fleet.run(1);
        hub.wallMillis += 60_000;
        hub.restart();
        hub.cut = false;
        fleet.run(5);
        assertEquals("b=1, a LOST -1", drain(session(hub)));
    }

    @Test
    void aSourceThatSeemsEmptyWhileItStartsReplaysNothing() {
        sensor.publish(durable("a", "1"));
        fleet.run(5);
        sensor.crash();
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        hub.members.put(sensor.id, new TopicContext.Standing(0, false, true));
        hub.state.poll();
        fleet.run(5);
        sensor.switchOff();
        sensor.start();
        fleet.run(5);
        assertEquals("a LOST -1", read(feed));
    }
}
