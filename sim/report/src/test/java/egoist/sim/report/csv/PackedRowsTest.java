package egoist.sim.report.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class PackedRowsTest {
    @Test
    void returnsRowsOfAnyShapeUnchanged() {
        List<List<String>> rows = List.of(
                List.of(),
                List.of("", ""),
                List.of("S\u00e3o Paulo", "\u00ff\u00ff", "\u6771\u4eac"),
                List.of("a".repeat(254), "b".repeat(255), "c".repeat(256), "d".repeat(70_000), "e"));
        PackedRows packed = new PackedRows();
        packed.addAll(rows);
        assertEquals(rows, packed);
        assertEquals(rows.hashCode(), packed.hashCode());
    }
}
