package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link KnownSources} does not grow with the guests of the past. */
@Tag("slow")
class ForgottenSourcesTest extends StoreFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGuestIsForgottenAMonthAfterItsExpiryWithoutAnotherGap(boolean hasPublished) throws SQLException {
        sensor.expiryNanos = fleet.nanos + Duration.ofMinutes(1).toNanos();
        StoredSession session = session(hub);
        if (hasPublished) {
            sensor.publish(durable("meter", "1"));
        }
        fleet.run(110);
        assertEquals(hasPublished ? "meter=1, # LOST -1" : "", drain(session));
        session.releaseUpTo(Long.MAX_VALUE);
        fleet.skip(Duration.ofDays(31));
        for (int i = 0; i < 2; i++) {
            hub.restart();
            fleet.run(35);
        }
        assertEquals("", drain(session(hub)));
        hub.stop();
        String saved = "SELECT 1 FROM fact WHERE key = 'sources/" + sensor.id + "'";
        execute(hub, "INSERT INTO fact SELECT 'forgotten', 0 WHERE NOT EXISTS (" + saved + ")");
    }
}
