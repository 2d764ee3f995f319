package egoist.config;

import egoist.protocol.annotation.Internal;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/**
 * Finds the valid name nearest to a mistyped one.
 *
 * @hidden
 */
@Internal
public final class Nearest {
    private static final int LONGEST = 100;

    private Nearest() {}

    /**
     * Returns the name with the least edit distance from {@code wrong}, if that distance is 1 or at most a third of
     * its length. Swapping two adjacent characters counts as one edit. Case is ignored, and {@code _} equals
     * {@code -}.
     */
    public static Optional<String> of(String wrong, Collection<String> names) {
        if (wrong.isEmpty() || wrong.length() > LONGEST) {
            return Optional.empty();
        }
        DamerauLevenshteinDistance distance = new DamerauLevenshteinDistance(Math.max(1, wrong.length() / 3));
        String best = null;
        int bestDistance = Integer.MAX_VALUE;
        for (String name : names) {
            int changes = distance.apply(plain(wrong), plain(name));
            if (changes >= 0 && changes < bestDistance) {
                best = name;
                bestDistance = changes;
            }
        }
        return Optional.ofNullable(best);
    }

    /** Returns the question {@code did you mean 'NAME'?}, if a name is near. */
    public static Optional<String> question(String wrong, Collection<String> names) {
        return of(wrong, names).map(near -> "did you mean '" + near + "'?");
    }

    /** Returns {@code ; did you mean 'NAME'?} for the end of a message, or an empty string if no name is near. */
    public static String clause(String wrong, Collection<String> names) {
        return question(wrong, names).map(question -> "; " + question).orElse("");
    }

    /** Returns the {@link #question}, if a name is near, followed by a list of all names. */
    public static String choices(String wrong, Collection<String> names) {
        return question(wrong, names).map(question -> question + " ").orElse("") + "there are "
                + String.join(", ", names);
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
