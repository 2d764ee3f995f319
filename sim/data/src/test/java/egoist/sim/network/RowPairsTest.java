package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.GeneratedDelays;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowPairsTest {
    @Test
    void countsPairsOfDifferentPeers() {
        int[] rows = {0, 2, 2, 2, 3};
        assertEquals(20, RowPairs.count(rows, 4, (from, to) -> true));
        assertEquals(6, RowPairs.count(rows, 4, (from, to) -> from == to));
        assertEquals(3, RowPairs.count(rows, 4, (from, to) -> from <= 1 && to == 2));
    }

    @Test
    void aMillionVirtualPeersArePlacedOnAMatrixWithAGap(@TempDir Path folder) throws IOException {
        GeneratedDelays delays = new GeneratedDelays(40);
        Path file = GeneratedDelays.write(
                folder.resolve("gap.csv"), 40, (from, to) -> from + to == 1 ? "" : delays.millis(from, to));
        Placement placement = LatencyModels.registry()
                .get("matrix")
                .create(Map.of("file", file.toString(), "choose", "virtual"))
                .place(1_000_000, new SeedStreams(1));
        String notes = placement.notes().toString();
        assertTrue(notes.contains(2L * 25_000 * 25_000 + " of 999999000000 are missing"), notes);
    }
}
