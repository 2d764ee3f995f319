package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MarginTest {
    @Test
    void aSmallLeadIsShownButARoundingErrorIsNot() {
        assertEquals("0.002", new Margin(1, 0, 0.002).share());
        assertEquals(new Margin(0, 0, 0).share(), new Margin(1, 0, 2e-14).share());
    }
}
