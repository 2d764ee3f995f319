package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.StoreLimits;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RemovedSourcesTest extends StoreFixture {
    private static final String GAP = "# LOST -1";

    /** Returns a session of the hub that has had one message of the sensor. */
    private StoredSession follow() {
        StoredSession session = session(hub);
        sensor.publish(durable("meter", "1"));
        fleet.run(3);
        assertEquals("meter=1", drain(session));
        session.releaseUpTo(Long.MAX_VALUE);
        return session;
    }

    /** Tells the hub that the sensor was removed. */
    private void remove() {
        remove(sensor.id, 86_400);
    }

    private void remove(GlobalId member, int invitedSecondsAgo) {
        hub.removed.add(member);
        hub.invitedNanos.put(member, fleet.nanos - invitedSecondsAgo * 1_000_000_000L);
        fleet.run(15);
    }

    /** What keeps the hub from hearing of some members for 20 s. */
    private enum Outage {
        RESTART,
        NO_LINKS,
        SLEEP,
        PARTITION
    }

    /** Returns the hub's session after the outage. */
    private StoredSession play(Outage outage, StoredSession session) {
        switch (outage) {
            case RESTART -> {
                hub.stop();
                fleet.run(20);
                hub.start();
            }
            case SLEEP -> fleet.skip(Duration.ofSeconds(20));
            case NO_LINKS, PARTITION -> {
                Fleet.Member apart = outage == Outage.PARTITION ? other : hub;
                apart.cut = true;
                fleet.run(20);
                apart.cut = false;
            }
        }
        fleet.run(2);
        return outage == Outage.RESTART ? session(hub) : session;
    }

    @ParameterizedTest
    @EnumSource
    void aStrangerHasAGapOnlyIfItWasInvitedBeforeAnOutageEnded(Outage outage) {
        StoredSession first = follow();
        remove(new GlobalId(0, 7), 86_400);
        StoredSession session = play(outage, first);
        fleet.run(100);
        remove(new GlobalId(0, 8), 60);
        assertEquals("", drain(session));
        remove(new GlobalId(0, 9), 130);
        assertEquals(GAP, drain(session));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStrangerMayHaveJoinedThroughAnOpenMemberThatSeemedToHaveFailed(boolean hidden) {
        StoredSession session = follow();
        other.hidden = hidden;
        other.cut = true;
        fleet.run(20);
        remove(new GlobalId(0, 9), 10);
        fleet.run(100);
        assertEquals("", drain(session), "it may have crashed");
        other.cut = false;
        fleet.run(5);
        assertEquals(hidden ? "" : GAP, drain(session));
    }

    @Test
    void aForgottenMemberIsNoStranger() {
        StoredSession session = session(hub);
        fleet.run(2);
        sensor.crash();
        fleet.run(10);
        hub.heardNanos.remove(sensor);
        fleet.run(5);
        remove();
        assertEquals(GAP, drain(session));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatWasCutOffGetsOneGap(boolean hasHadAMessage) {
        StoredSession session = hasHadAMessage ? follow() : session(hub);
        fleet.run(2);
        hub.cut = true;
        sensor.publish(durable("meter", "2"));
        fleet.run(8);
        sensor.leave();
        hub.cut = false;
        fleet.run(5);
        assertEquals("", drain(session));
        remove();
        assertEquals(GAP, drain(session));
        session.releaseUpTo(Long.MAX_VALUE);
        hub.restart();
        fleet.run(15);
        assertEquals("", drain(session(hub)));
    }

    @Test
    void aRunningSourceMayHaveMessagesThatAreStuck() {
        StoredSession session = follow();
        sensor.uplinkBitsPerSecond = 1;
        sensor.publish(durable("meter", "2"));
        fleet.run(20);
        remove();
        assertEquals(GAP, drain(session));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSourceThatHasLeftOrNeverPublishedCausesNoGap(boolean leaves) {
        StoredSession session = leaves ? follow() : session(hub);
        fleet.run(2);
        if (leaves) {
            sensor.leave();
            fleet.run(100);
        }
        remove();
        assertEquals("", drain(session));
        hub.restart();
        fleet.run(15);
        assertEquals("", drain(session(hub)));
    }

    @Test
    void aSourceThatHasFailedMayHaveKeptAMessage() {
        StoredSession session = follow();
        sensor.publish(durable("meter", "2"));
        sensor.runStore();
        sensor.crash();
        fleet.run(10);
        remove();
        assertEquals(GAP, drain(session));
    }

    @Test
    void aSourceThatHasLeftMayHaveReturnedDuringAnOutage() {
        StoredSession session = follow();
        sensor.leave();
        fleet.run(5);
        hub.cut = true;
        fleet.run(10);
        hub.cut = false;
        remove();
        assertEquals(GAP, drain(session));
    }

    @ParameterizedTest
    @EnumSource
    void theNewsOfARemovalMayHaveWaitedForTheEndOfAnOutage(Outage outage) {
        StoredSession first = follow();
        sensor.leave();
        fleet.run(2);
        StoredSession session = play(outage, first);
        remove();
        assertEquals(GAP, drain(session));
    }

    @Test
    void messagesThatWereStillUnderWayBecomeAGap() {
        StoredSession session = follow();
        sensor.leave();
        fleet.run(2);
        remove();
        hub.state.deliveries.streams.abandoned(sensor.id);
        fleet.run(3);
        assertEquals(GAP, drain(session));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionLearnsOfARemovalWhileItsNodeWasOff(boolean hasHadAMessage) {
        var unused = hasHadAMessage ? follow() : session(hub);
        hub.stop();
        sensor.publish(durable("meter", "2"));
        fleet.run(30);
        sensor.leave();
        hub.start();
        remove();
        assertEquals(GAP, drain(session(hub)));
    }

    @Test
    void aRemovalBeforeTheRulesOrOfAnotherSourceIsNoLoss() {
        hub.state.deliveries.follow(TopicRules.parse("meter from n2, news from n3"));
        SubscriptionFeed news = hub.subscribe("news");
        SubscriptionFeed meter = hub.subscribe("meter");
        fleet.run(3);
        sensor.crash();
        fleet.run(10);
        remove();
        assertEquals("", read(news));
        assertEquals("meter LOST -1", read(meter));

        other.removed.add(sensor.id);
        other.invitedNanos.put(sensor.id, fleet.nanos - 15_000_000_000L);
        other.crash();
        other.limits = StoreLimits.OFF;
        other.start();
        SubscriptionFeed newcomer = other.subscribe("#");
        fleet.run(5);
        assertEquals("", read(newcomer));
    }
}
