package egoist.protocol.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.bestresponse.RandomProblems;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every policy that is built on the swap search also runs on its definition, with JGraphT's shortest paths. */
class PlainSearchTest {
    private static final int SEEDS = 40;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "best-response",
                "best-response-both-ways",
                "balanced-best-response",
                "best-response-one-swap",
                "epsilon-best-response",
                "hybrid-best-response",
                "sampled-best-response",
                "topology-biased-best-response",
                "capped-best-response"
            })
    void choosesTheSameLinks(String name) {
        Registry.Entry<WiringPolicy> entry = WiringPolicies.registry().get(name);
        WiringPolicy fast = entry.create(Map.of());
        WiringPolicy plain = entry.create(Map.of("search", "plain"));
        int changed = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            WiringProblem problem = seed % 2 == 0 ? RandomProblems.inThePlane(30, 4, seed) : Problems.random(seed);
            Wiring chosen = fast.choose(problem);
            assertEquals(chosen, plain.choose(problem), "seed " + seed);
            changed += chosen.equals(problem.current()) ? 0 : 1;
        }
        assertTrue(changed > SEEDS / 2, changed + " decisions changed a link");
    }
}
