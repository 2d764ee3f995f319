package egoist.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutputTableTest {
    @Test
    void headingsTakeASecondLineIfThatKeepsTheTableWhole() {
        OutputTable<String> table = new OutputTable<>(List.of("mine"));
        table.addLeft("policy", row -> row);
        table.add("delivered %", row -> "99.93");
        table.add("p", row -> "0.003");
        assertEquals("""
            policy  delivered %      p
            mine          99.93  0.003
            """, table.terminal(26));
        assertEquals("""
            policy  delivered      p
                            %
            mine        99.93  0.003
            """, table.terminal(25));
    }
}
