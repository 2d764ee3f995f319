package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

/** Lets the sensor be a guest, a member whose certificate soon expires, and shows what a subscriber at the hub learns. */
abstract class GuestFixture extends StoreFixture {
    static final String GAP = "# LOST -1";
    static final long SECOND = 1_000_000_000L;

    /** Longer than a node waits for the members after its start. */
    static final int STARTED = 35;

    /** Gives the hub a session, and makes the sensor a guest with a minute left. */
    void meetGuest(boolean publishes) {
        sensor.expiryNanos = fleet.nanos + 60 * SECOND;
        session(hub).detach();
        if (publishes) {
            sensor.publish(durable("meter", "1"));
        }
        fleet.run(3);
        assertEquals(publishes ? "meter=1" : "", news());
    }

    /** Stops the hub while the guest publishes and expires. */
    void missTheEnd() {
        hub.stop();
        sensor.publish(durable("meter", "2"));
        fleet.run(70);
    }

    /** Returns and acknowledges what the hub's session holds. */
    String news() {
        StoredSession session = session(hub);
        String items = drain(session);
        session.releaseUpTo(Long.MAX_VALUE);
        session.detach();
        fleet.settle();
        return items;
    }

    List<String> lags() {
        return hub.state.deliveries.lags().stream()
                .map(lag -> lag.name() + " " + lag.state().label())
                .toList();
    }
}
