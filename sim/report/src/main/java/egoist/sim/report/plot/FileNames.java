package egoist.sim.report.plot;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Makes distinct file names for the images in one folder, from labels that may use any alphabet. The names contain only
 * ASCII characters, so that they work in any locale.
 */
final class FileNames {
    /** Maximum length of a name. Leaves room for a suffix within the 255 bytes that file systems allow. */
    private static final int MAX_LENGTH = 230;

    private final Set<String> taken = new HashSet<>();

    /**
     * Converts a label to a part of a file name. Characters outside ASCII are represented by a hash, so that the name
     * stays distinct without depending on the other labels.
     */
    static String ascii(String label) {
        String plain = label.replaceAll("[^A-Za-z0-9._-]+", "-");
        boolean ascii = label.chars().allMatch(character -> character < 128);
        return ascii ? plain : plain.replaceAll("^-|-$", "") + "_" + Integer.toHexString(label.hashCode());
    }

    /**
     * Returns the file name, with a number appended if the name was used before. Names are compared ignoring case, as
     * on macOS and Windows.
     */
    String unique(String name) {
        String base = name.substring(0, Math.min(name.length(), MAX_LENGTH));
        String unique = base;
        for (int number = 2; !taken.add(unique.toLowerCase(Locale.ROOT)); number++) {
            unique = base + "-" + number;
        }
        return unique;
    }
}
