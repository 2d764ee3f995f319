package egoist.node.address;

import java.net.IDN;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides whether a name or an abbreviated id that an operator has written refers to a given member of the overlay.
 * Names are compared like host names, so case and different Unicode spellings make no difference. A member's
 * hexadecimal id can be abbreviated to its first four or more digits.
 */
public final class NameMatching {
    /** The minimum number of digits in a prefix of a node id. A shorter prefix matches no member. */
    public static final int MIN_DIGITS = 4;

    /** Length of an id prefix that no other member has by chance. The command line prints ids with this length. */
    public static final int SAFE_DIGITS = 8;

    /** Length of a whole id. */
    public static final int ID_DIGITS = 32;

    private NameMatching() {}

    /**
     * Returns the form that all spellings of a name share. Case and Unicode normalization make no difference, and neither
     * does the Punycode ({@code xn--zrich-kva}) that browsers send for names beyond ASCII.
     */
    public static String key(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        String text = lower.contains("xn--") ? IDN.toUnicode(lower, IDN.ALLOW_UNASSIGNED) : lower;
        if (text.chars().allMatch(character -> character < 0x80)) {
            return text;
        }
        // The round trip through upper case also unifies the Greek final sigma, and the German sharp s with "ss".
        String folded = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT);
        return Normalizer.normalize(folded, Normalizer.Form.NFKC);
    }

    /** Returns whether two texts spell the same name. */
    public static boolean same(String one, String other) {
        return one.equals(other) || key(one).equals(key(other));
    }

    /** Returns the test for a pattern of names, in which {@code *} stands for any text. */
    public static Predicate<String> pattern(String pattern) {
        String[] parts = key(pattern).split("\\*", -1);
        StringBuilder regex = new StringBuilder(Pattern.quote(parts[0]));
        for (int i = 1; i < parts.length; i++) {
            // Atomic groups prevent exponential backtracking.
            regex.append((i < parts.length - 1 ? "(?>.*?%s)" : ".*%s").formatted(Pattern.quote(parts[i])));
        }
        Pattern compiled = Pattern.compile(regex.toString(), Pattern.DOTALL);
        return name -> compiled.matcher(key(name)).matches();
    }

    /** Returns whether a word could be the first digits of an id. */
    public static boolean looksLikeId(String word) {
        return word.length() >= MIN_DIGITS
                && word.length() <= ID_DIGITS
                && word.chars().allMatch(HexFormat::isHexDigit);
    }

    /** Returns whether an id starts with a word, in any case. */
    public static boolean isPrefix(String word, String id) {
        return word.length() >= MIN_DIGITS && id.regionMatches(true, 0, word, 0, word.length());
    }
}
