package egoist.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class NumberTextTest {
    @Test
    void writesNineDigitsWithoutExponent() {
        assertEquals("0.1", NumberText.text(0.1));
        assertEquals("123456.789", NumberText.text(123456.789012345));
        assertEquals("0.000000123456789", NumberText.text(1.23456789e-7));
        assertEquals("20000000000", NumberText.text(2e10));
        assertEquals("-3", NumberText.text(-3.0));
        assertEquals("", NumberText.text(Double.NaN));
    }

    @Test
    void roundsTheExactBinaryValue() {
        assertEquals("2.67", NumberText.fixed(2.675, 2), "2.675 is a little less in binary");
        assertEquals("-", NumberText.fixed(Double.NaN, 2));
        assertEquals("12.345", NumberText.thousandths(12345));
        assertEquals("0", NumberText.thousandths(0));
    }
}
