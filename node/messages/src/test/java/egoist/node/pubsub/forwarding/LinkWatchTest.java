package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.forwarding.dissemination.NeighbourSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkWatchTest {
    @ParameterizedTest
    @CsvSource({
        "delay, true, 70, 70",
        "load, true, 70, 150000",
        "load, false, 150000, 150000",
        "bandwidth, false, 70, 150000"
    })
    void repairGetsADelayUnderEveryMetric(String metric, boolean tree, int cost, int delay) {
        NeighbourSet neighbours =
                LinkWatch.withDelays(NeighbourSet.of(0, new int[] {1}, new int[] {70}), metric, tree, id -> 300_000);
        assertEquals(cost, neighbours.costs()[0]);
        assertEquals(delay, neighbours.delays()[0]);
    }
}
