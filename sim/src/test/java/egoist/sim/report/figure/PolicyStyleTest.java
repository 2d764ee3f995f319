package egoist.sim.report.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.scenario.ScenarioRegistries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PolicyStyleTest {
    @Test
    void aPolicyLooksTheSameWhateverElseWasRun() {
        for (String policy : List.of("k-closest", "hybrid-best-response", "x-bot", "BR(0.1)")) {
            assertEquals(
                    PolicyStyle.of(policy, List.of(policy)),
                    PolicyStyle.of(policy, List.of("k-random", "full-mesh", "best-response", policy)));
        }
    }

    @Test
    void policiesAreDistinctInGreyscale() {
        List<String> policies =
                new ArrayList<>(ScenarioRegistries.standard().policies().names());
        assertTrue(policies.size() > 20, policies.toString());
        for (int own = 0; own < 30; own++) {
            policies.add("BR(0." + own + ")");
        }
        Set<String> looks = new HashSet<>();
        for (String policy : policies) {
            PolicyStyle style = PolicyStyle.of(policy, policies);
            assertTrue(looks.add(style.dash() + " " + style.marker()), policy + " looks like another in grey");
        }
    }
}
