package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.topic.CatchUp;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restart does to the messages of a session that are not durable. */
class PlainItemsTest extends StoreFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void aNormalStopSavesThemInTheirOrderAmongTheDurableOnes(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        session(hub).detach();
        StoredSession second = hub.state.deliveries.session("second");
        second.feed().add("#", CatchUp.NONE);
        fleet.run(1);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            sensor.publish(draft("a", i + " ".repeat(random.nextInt(700))).durable(random.nextBoolean()));
            expected.add("a=" + i);
            if (random.nextInt(30) == 0) {
                fleet.settle();
            }
        }
        fleet.run(1);
        hub.restart();
        hub.restart();
        fleet.run(11);
        assertEquals(String.join(", ", expected), drain(session(hub)));
        assertEquals(String.join(", ", expected), drain(hub.state.deliveries.session("second")));
    }

    @Test
    @Tag("slow")
    void aCrashLeavesOneGap() {
        session(hub).detach();
        sensor.publish(draft("a", "1"));
        fleet.run(200);
        hub.crash();
        hub.start();
        fleet.run(1);
        hub.crash();
        hub.start();
        fleet.run(11);
        assertEquals("# LOST -1", drain(session(hub)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thoseThatWereReadLeaveNothing(boolean crashes) {
        StoredSession session = session(hub);
        sensor.publish(draft("a", "1"));
        assertEquals("a=1", drain(session));
        fleet.run(crashes ? 61 : 0);
        if (crashes) {
            hub.crash();
        } else {
            hub.stop();
        }
        hub.start();
        fleet.run(11);
        assertEquals("", drain(session(hub)));
    }

    @Test
    void oneThatWasSentButNotAcknowledgedBecomesAGap() {
        StoredSession session = session(hub);
        session.feed().keepRead();
        sensor.publish(draft("a", "1"));
        assertEquals("a=1", drain(session));
        session.detach();
        hub.restart();
        fleet.run(11);
        assertEquals("# LOST -1", drain(session(hub)));
    }

    @Test
    void moreThanFitsOnTheDiskBecomesAGap() {
        session(hub).detach();
        for (int i = 0; i < 3; i++) {
            sensor.publish(draft("a", " ".repeat(2 << 20)));
            fleet.settle();
        }
        hub.restart();
        fleet.run(11);
        assertEquals("# LOST -1", drain(session(hub)));
    }
}
