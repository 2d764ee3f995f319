package egoist.protocol.partialview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void pausesGrowToThreeEpochsAndEndWithAChange() {
        Backoff backoff = new Backoff();
        List<Integer> searches = new ArrayList<>();
        for (int epoch = 1; epoch <= 20; epoch++) {
            backoff.nextEpoch();
            if (!backoff.waits()) {
                searches.add(epoch);
                backoff.searched(epoch == 15);
            }
        }
        assertEquals(List.of(1, 2, 4, 7, 11, 15, 16, 17, 19), searches);
    }
}
