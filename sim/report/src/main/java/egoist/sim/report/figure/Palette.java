package egoist.sim.report.figure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Assigns colours to the curves in an experiment's charts, so that readers with red-green colour blindness can also
 * tell them apart. It simulates protanopia and deuteranopia by the method of Vienot, Brettel and Mollon (1999), and
 * measures differences in the Oklab colour space.
 */
final class Palette {
    /** The least difference that tells two thin lines apart. */
    static final double DISTINCT = 0.07;

    private static final double[][][] VISIONS = {
        {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}},
        {{0.11238, 0.88762, 0}, {0.11238, 0.88762, 0}, {0.00401, -0.00401, 1}},
        {{0.29275, 0.70725, 0}, {0.29275, 0.70725, 0}, {-0.02234, 0.02234, 1}}
    };
    private static final double[][] TO_CONES = {
        {0.41222, 0.53633, 0.05145}, {0.21190, 0.68070, 0.10740}, {0.08830, 0.28172, 0.62998}
    };
    private static final double[][] TO_OKLAB = {
        {0.21045, 0.79362, -0.00407}, {1.97800, -2.42859, 0.45059}, {0.02590, 0.78277, -0.80868}
    };
    private static final double[] LUMINANCE = {0.2126, 0.7152, 0.0722};

    /** Colours in this range of luminance show on a light and on a dark page. */
    private static final double MIN_LUMINANCE = 0.115;

    private static final double MAX_LUMINANCE = 0.42;

    private final List<double[][]> taken = new ArrayList<>();
    private final List<String> usual;

    /** @param usual the first replacements to try */
    Palette(List<String> usual) {
        this.usual = usual;
    }

    /** Returns the preferred colour unless it resembles an earlier one. With very many, returns the most distinct that is left. */
    String take(String preferred) {
        String color = distance(preferred) >= DISTINCT ? preferred : mostDistinct(usual);
        if (distance(color) < DISTINCT) {
            color = mostDistinct(readable());
        }
        taken.add(appearances(color));
        return color;
    }

    private String mostDistinct(List<String> colors) {
        return Collections.max(colors, Comparator.comparingDouble(this::distance));
    }

    /** Returns the least difference from a taken colour, over all kinds of vision. */
    double distance(String color) {
        double[][] seen = appearances(color);
        double least = Double.POSITIVE_INFINITY;
        for (double[][] other : taken) {
            for (int vision = 0; vision < VISIONS.length; vision++) {
                double[] a = seen[vision];
                double[] b = other[vision];
                double[] difference = {a[0] - b[0], a[1] - b[1], a[2] - b[2]};
                least = Math.min(least, Math.sqrt(dot(difference, difference)));
            }
        }
        return least;
    }

    /** Returns those of the 216 web colours that show on both pages. Grey is left to the full mesh. */
    private static List<String> readable() {
        List<String> colors = new ArrayList<>();
        for (int i = 0; i < 216; i++) {
            String color = String.format(Locale.ROOT, "#%02x%02x%02x", i / 36 * 51, i / 6 % 6 * 51, i % 6 * 51);
            double luminance = luminance(color);
            if (luminance >= MIN_LUMINANCE && luminance <= MAX_LUMINANCE && !color.matches("#(..)\\1\\1")) {
                colors.add(color);
            }
        }
        return colors;
    }

    static double luminance(String color) {
        return dot(LUMINANCE, linear(color));
    }

    private static double[][] appearances(String color) {
        double[] rgb = linear(color);
        double[][] seen = new double[VISIONS.length][];
        for (int vision = 0; vision < VISIONS.length; vision++) {
            double[] cones = times(TO_CONES, times(VISIONS[vision], rgb));
            Arrays.setAll(cones, i -> StrictMath.cbrt(cones[i]));
            seen[vision] = times(TO_OKLAB, cones);
        }
        return seen;
    }

    private static double[] linear(String color) {
        return IntStream.of(1, 3, 5)
                .mapToDouble(at -> Integer.parseInt(color, at, at + 2, 16) / 255.0)
                .map(value -> value <= 0.04045 ? value / 12.92 : StrictMath.pow((value + 0.055) / 1.055, 2.4))
                .toArray();
    }

    private static double[] times(double[][] matrix, double[] vector) {
        return new double[] {dot(matrix[0], vector), dot(matrix[1], vector), dot(matrix[2], vector)};
    }

    private static double dot(double[] a, double[] b) {
        return a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
    }
}
