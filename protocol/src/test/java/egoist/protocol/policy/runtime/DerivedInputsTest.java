package egoist.protocol.policy.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what {@link PolicyInputs} derives from the declarations of built-in policies. */
class DerivedInputsTest {
    @ParameterizedTest
    @CsvSource({
        "k-random, 0, false",
        "k-closest, 4, false",
        "close-random, 2, false",
        "cardano, 0, true",
        "perigee-subset, 0, true",
        "scramble, 1, true",
        "t-man, -1, false",
        "x-bot, -1, false",
        "widest-of-random, -1, false",
        "bounded-best-response, -1, false",
        "best-response, -1, false"
    })
    void theDeclarationSaysWhatIsPrepared(String name, int nearest, boolean observes) {
        WiringPolicy policy = WiringPolicies.registry().get(name).create(Map.of());
        for (WiringPolicy each : new WiringPolicy[] {policy, new RingSetting(policy, false)}) {
            assertEquals(nearest, PolicyInputs.nearestNeeded(each, 4));
            assertEquals(observes, PolicyInputs.observesDeliveries(each));
        }
        assertEquals(
                observes ? nearest : PolicyInputs.ALL_PEERS,
                PolicyInputs.nearestNeeded(new RingSetting(new CountedHops(policy, 10), false), 4));
    }
}
