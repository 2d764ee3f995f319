package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamePairTest {
    @Test
    void pairsOfNumberedNamesRarelyShareAHash() {
        int names = 300;
        long hashes = IntStream.range(0, names * names)
                .map(pair -> new NamePair("host" + pair / names, "host" + pair % names).hashCode())
                .distinct()
                .count();
        assertTrue(hashes > 0.99 * names * names, hashes + " hashes");
    }
}
