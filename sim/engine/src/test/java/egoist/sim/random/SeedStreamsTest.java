package egoist.sim.random;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SeedStreamsTest {
    private final SeedStreams seeds = new SeedStreams(42).replication(3);

    @Test
    void theNumbersOfAStreamAreFixed() {
        assertEquals(5450229784807110228L, seeds.random("latency").nextLong());
        assertEquals(4816254918634854234L, seeds.random("churn", 7).nextLong());
    }
}
