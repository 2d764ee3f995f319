package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** MQTT clients get the messages of their own node without a rule. */
class LocalClientsTest extends StoreFixture {
    private static SubscriptionFeed client(Fleet.Member node) {
        return node.state.deliveries.subscribe(List.of("#"), CatchUp.RETAINED, false);
    }

    @Test
    void otherSubscribersAndOtherSourcesNeedARuleAndNobodyStillHolds() {
        sensor.state.deliveries.follow(TopicRules.parse("all from all, boss from n3, secret from nobody"));
        sensor.state.deliveries.serveClients();
        SubscriptionFeed client = client(sensor);
        SubscriptionFeed program = sensor.subscribe("#");
        for (String topic : List.of("all", "boss", "secret", "unlisted")) {
            hub.publish(draft(topic, "far"));
            fleet.run(1);
            sensor.publish(draft(topic, "near").retained(true));
        }
        assertEquals("all=far, all=near, boss=near, unlisted=near", read(client));
        assertEquals("all=far, all=near", read(program));
        assertEquals("all=near*, boss=near*, unlisted=near*", read(client(sensor)));
        assertEquals("all=near*", read(sensor.subscribe("#")));
    }

    @Test
    void retainedMessagesOutlastARestartWithoutRules() {
        sensor.publish(draft("a", "1").retained(true));
        sensor.publish(draft("b", "2").retained(true));
        sensor.state.deliveries.serveClients();
        assertEquals("a=1*, b=2*", read(client(sensor)));
        sensor.publish(draft("a", "").retained(true));
        sensor.restart();
        sensor.state.deliveries.serveClients();
        fleet.run(3);
        assertEquals("b=2*", read(client(sensor)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "other from all"})
    @Tag("slow")
    void aSessionGetsAnAcknowledgedMessageOnceAfterACrashAndNoGapForNewRules(String rules) {
        sensor.rules = rules;
        sensor.restart();
        sensor.state.deliveries.serveClients();
        sensor.state.deliveries.session(StoredSessions.MQTT + "c").feed().add("a", CatchUp.NONE);
        sensor.publish(durable("a", "1"));
        fleet.run(2);
        sensor.publish(durable("a", "2"));
        sensor.stepStore(); // the log has it, but the session does not
        sensor.crash();
        sensor.start();
        fleet.run(12);
        sensor.publish(durable("a", "3"));
        sensor.state.deliveries.follow(TopicRules.parse("other from all, more from all"));
        assertEquals("a=1, a=2, a=3", drain(sensor.state.deliveries.session(StoredSessions.MQTT + "c")));
    }
}
