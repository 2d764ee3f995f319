package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.identity.GlobalId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node that is told of a guest's expiry reports one gap to its subscribers if they may have missed messages, even if
 * it has never met the guest.
 */
@Tag("slow")
class ExpiryNewsTest extends GuestFixture {
    private static final GlobalId UNMET = new GlobalId(0, 9);

    /** Tells the hub that a member's certificate of an hour has ended some seconds ago. */
    private void tellOfExpiry(GlobalId id, int seconds) {
        long endMillis = hub.stampMillis() - 1000L * seconds;
        hub.expiries.put(id, new TopicContext.Term("n" + id.low(), endMillis - 3_600_000, endMillis));
    }

    private void assertNamedUntilOneGap(String name) {
        fleet.run(20);
        assertEquals("", news());
        assertEquals(List.of(name + " away"), lags());
        fleet.run(STARTED);
        assertEquals(GAP, news());
        hub.restart();
        fleet.run(STARTED);
        assertEquals("", news());
        assertEquals(List.of(), lags());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void aGuestThatHasComeAndExpiredUnseenIsNamedUntilItHasOneGap(int delaySeconds) {
        session(hub).detach();
        fleet.run(3);
        hub.reboot(Duration.ofHours(5), Duration.ZERO);
        fleet.run(delaySeconds);
        tellOfExpiry(UNMET, 3600);
        assertNamedUntilOneGap("n9");
    }

    @Test
    void theNewsOfAKnownExpiryAddsNoGap() {
        meetGuest(true);
        missTheEnd();
        hub.start();
        tellOfExpiry(sensor.id, (int) ((fleet.nanos - sensor.expiryNanos) / SECOND));
        assertNamedUntilOneGap("n2");
    }

    @Test
    void aGuestThatWasRenewedAndHasExpiredAgainUnseenHasASecondGap() {
        meetGuest(true);
        fleet.run(70);
        assertEquals(GAP, news());
        hub.reboot(Duration.ofHours(5), Duration.ZERO);
        tellOfExpiry(sensor.id, 60);
        assertNamedUntilOneGap("n2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnmetGuestHasNoGapIfItEndedBeforeTheRuleOrTheNodeHasWatched(boolean restarts) {
        session(hub).detach();
        fleet.run(60);
        if (restarts) {
            hub.restart();
        }
        tellOfExpiry(UNMET, restarts ? 3600 : 10);
        for (int run = 0; run < 2; run++) {
            fleet.run(3);
            assertEquals(List.of(), lags());
            fleet.run(STARTED);
            assertEquals("", news());
            hub.restart();
        }
    }
}
