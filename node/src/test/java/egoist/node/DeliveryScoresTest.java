package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringProblem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node that has received no message tells its policy. */
class DeliveryScoresTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAPolicyThatReadsSilenceGetsRealArrivals(boolean readsSilence) {
        int[] members = {0, 1, 2};
        WiringProblem problem = new WiringProblem(
                new Chooser(0, 1, PathAlgebra.ADDITIVE),
                Surroundings.of(new Overlay(3, 1), members, members),
                Wiring.of(1),
                7,
                Memory.NONE);

        WiringProblem told = new DeliveryScores(() -> 0, readsSilence).addTo(problem, new int[] {1});

        assertEquals(readsSilence, told.observations().arrivals() != null);
    }
}
