package egoist.sim.result;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.Decimals;
import egoist.sim.report.Interval;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class NumberStyleTest {
    @Test
    void everyNumberOfAColumnKeepsItsLeadingDigitsWhateverItsSignAndSize() {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            double size = Math.pow(10, i % 2 == 0 ? random.nextInt(-280, 280) : random.nextInt(-9, 15));
            int decades = random.nextInt(3) * random.nextInt(8);
            double[] column = random.doubles(1 + random.nextInt(8))
                    .map(x -> 2.35 * size * Math.pow(10, decades * x))
                    .toArray();
            NumberStyle style = NumberStyle.of(3, column);
            assertEquals(
                    style,
                    NumberStyle.of(3, DoubleStream.of(column).map(x -> -x).toArray()));
            for (double value : column) {
                String text = style.text(value);
                assertEquals(value, Double.parseDouble(text), 0.05 * value);
                assertEquals(-value, Double.parseDouble(NumberStyle.rounded(-value, 3)), 0.005 * value);
                assertEquals("-" + text, style.text(-value));
                assertTrue(text.length() <= 13, text);
            }
        }
    }

    @Test
    void roundingErrorsAddNoDecimalsToAConstant() {
        Random random = new Random(2);
        for (int i = 0; i < 200; i++) {
            double value = random.nextGaussian() * Math.pow(10, random.nextInt(-5, 9));
            assertEquals(
                    Decimals.of(List.of(Interval.of(value))),
                    Decimals.of(List.of(Interval.of(value, Math.nextUp(value), value))));
        }
    }

    @Test
    void closeNumbersLookDifferent() {
        Random random = new Random(3);
        for (int i = 0; i < 500; i++) {
            double low = random.nextGaussian() * Math.pow(10, random.nextInt(-30, 30));
            double high = low + Math.abs(low) * Math.pow(10, -random.nextInt(15));
            assertTrue(Double.parseDouble(NumberStyle.apartFrom(high, low, 6))
                    < Double.parseDouble(NumberStyle.apartFrom(low, high, 6)));
        }
        NumberStyle style = new NumberStyle(3);
        assertEquals(
                "-1.00004", style.separating(-1.00004, Double.NaN, -1.00002).text(-1.00004));
        assertEquals(style, style.separating(7, Math.nextUp(7.0)));
        assertEquals(style, style.separating(1.00004, 1.00002, 2));
    }

    @Test
    void anIntervalHasThePrecisionOfItsMean() {
        assertEquals("-2.35 +-0.02", NumberStyle.of(3, -2.35, -1.65).text(-2.35, 0.021));
        assertEquals("89.2 +-0.0", NumberStyle.of(3, 89.190476).text(89.190476, 1e-14));
        assertEquals("3.000e-20 +-0", NumberStyle.of(3, 3e-20).text(3e-20, 0));
        assertEquals("0 +-0.25", NumberStyle.of(3, 0).text(0, 0.251));
        assertEquals("0 +-0", NumberStyle.of(3, 0).text(-0.0, 0));
        assertEquals("-", NumberStyle.of(3).text(Double.NaN, Double.NaN));
    }
}
