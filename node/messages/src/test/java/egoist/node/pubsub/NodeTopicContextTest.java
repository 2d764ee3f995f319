package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.identity.Revocation;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTopicContextTest {
    @ParameterizedTest
    @CsvSource({"0, 63", "300, 363", "-300, 63"})
    void anAuthoritysClockNeverShortensTheTimeSinceAnInvitation(int behindSeconds, int expectedSeconds) {
        Revocation revocation =
                new Revocation("n", Instant.ofEpochSecond(1L << 31), false, Set.of(), Duration.ofMinutes(1));
        long now = revocation.issued().plusSeconds(behindSeconds).toEpochMilli();
        assertEquals(
                1000L * expectedSeconds,
                NodeTopicContext.removalOf(revocation, now).maxAgeMillis());
    }
}
