package egoist.sim.result;

import java.util.Map;
import java.util.TreeMap;

/**
 * The advice that accompanies a caveat on simulation results, such as {@code set 'seeds: 20'}. Its text tells the user
 * what to change, or why nothing can be done.
 *
 * @param settings the keys and values that the text advises, as {@code --set} takes them. A parameter of the policies
 *     that the caveat concerns has its bare name
 */
public record Remedy(String text, Map<String, String> settings) {
    public static final Remedy NONE = inWords("");

    /** Returns a remedy that has no setting to paste. */
    public static Remedy inWords(String text) {
        return new Remedy(text, Map.of());
    }

    /** Returns the remedy {@code set 'key: value'}. */
    public static Remedy set(String key, Object value) {
        return NONE.adding("set ", key, value);
    }

    /** Returns a copy with a further setting. */
    public Remedy and(String key, Object value) {
        return adding(" and ", key, value);
    }

    /** Returns a remedy that also advises another. */
    public Remedy and(Remedy other) {
        Map<String, String> both = new TreeMap<>(settings);
        both.putAll(other.settings);
        return new Remedy(text + ", and " + other.text, both);
    }

    /** Returns a copy that continues with some words and a quoted setting. */
    public Remedy adding(String words, String key, Object value) {
        Map<String, String> more = new TreeMap<>(settings);
        more.put(key, value.toString());
        return new Remedy(text + words + "'" + key + ": " + value + "'", more);
    }

    /** Returns a copy that continues with some words. */
    public Remedy followedBy(String words) {
        return new Remedy(text + words, settings);
    }
}
