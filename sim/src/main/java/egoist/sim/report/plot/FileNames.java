package egoist.sim.report.plot;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Makes distinct names for the files of one folder from labels in any alphabet. The names are ASCII, so that they work
 * in any locale.
 */
final class FileNames {
    /** Maximum length of a name. Leaves room for a suffix within the 255 bytes that file systems allow. */
    private static final int MAX_LENGTH = 230;

    private final Set<String> taken = new HashSet<>();

    /** Returns a label as part of a file name. A hash stands for characters outside ASCII, so the name does not depend on other labels. */
    static String ascii(String label) {
        String plain = label.replaceAll("[^A-Za-z0-9._-]+", "-");
        boolean ascii = label.chars().allMatch(character -> character < 128);
        return ascii ? plain : plain.replaceAll("^-|-$", "") + "_" + Integer.toHexString(label.hashCode());
    }

    /** Returns the name, with a number if it was used before. Case is ignored, as on macOS and Windows. */
    String unique(String name) {
        String base = name.substring(0, Math.min(name.length(), MAX_LENGTH));
        String unique = base;
        for (int number = 2; !taken.add(unique.toLowerCase(Locale.ROOT)); number++) {
            unique = base + "-" + number;
        }
        return unique;
    }
}
