package egoist.sim.churn.model;

import egoist.config.ErrorWording;
import egoist.protocol.parameter.RefusalException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the words with which a log says that a node went online or offline, such as {@code join} and
 * {@code leave}. Common words are built in, and the user can add others or name words to ignore.
 *
 * @param given the words that the user's settings name, which take precedence over the known ones
 */
record StateWords(Map<String, Meaning> given) {
    enum Meaning {
        ONLINE,
        OFFLINE,
        IGNORED
    }

    private static final Set<String> ONLINE = Set.of(("add added join joined up online connect connected start started"
                    + " available reachable alive active login recover recovered fault_end outage_end")
            .split(" "));
    private static final Set<String> OFFLINE =
            Set.of(("remove removed leave left down offline disconnect disconnected stop stopped unavailable"
                            + " unreachable dead inactive logout fail failed crash crashed fault_start outage_start")
                    .split(" "));

    /**
     * The values that are understood only under a heading such as "online". Under other headings, digits may be
     * arbitrary codes: in Google's cluster traces, 0 adds a machine and 1 removes it.
     */
    private static final Map<String, Meaning> ANSWERS = Map.of(
            "1", Meaning.ONLINE,
            "true", Meaning.ONLINE,
            "yes", Meaning.ONLINE,
            "0", Meaning.OFFLINE,
            "false", Meaning.OFFLINE,
            "no", Meaning.OFFLINE);

    private static final Pattern SEPARATORS = Pattern.compile("[\\s_-]+");

    /** Each argument has words that are separated by commas. */
    static StateWords of(String online, String offline, String ignored) {
        Map<String, Meaning> given = new HashMap<>();
        add(online, Meaning.ONLINE, given);
        add(offline, Meaning.OFFLINE, given);
        add(ignored, Meaning.IGNORED, given);
        return new StateWords(Map.copyOf(given));
    }

    private static void add(String words, Meaning meaning, Map<String, Meaning> given) {
        for (String word : words.split(",", -1)) {
            if (!word.isBlank() && given.computeIfAbsent(key(word), any -> meaning) != meaning) {
                throw new RefusalException(
                        "'" + word.strip() + "' may be in only one of 'online', 'offline' and 'ignored'");
            }
        }
    }

    private static String key(String word) {
        return SEPARATORS.matcher(word.strip().toLowerCase(Locale.ROOT)).replaceAll("_");
    }

    /** Returns what a word means in the column with a heading, or null if that is unknown. */
    @Nullable
    Meaning find(String word, String heading) {
        String key = key(word);
        if (given.containsKey(key)) {
            return given.get(key);
        }
        if (ONLINE.contains(key) || OFFLINE.contains(key)) {
            return ONLINE.contains(key) ? Meaning.ONLINE : Meaning.OFFLINE;
        }
        return TraceColumns.asksWhetherOnline(heading) ? ANSWERS.get(key) : null;
    }

    /** Returns the message for the words of a column whose meaning is unknown. */
    static String refusal(List<String> words, String heading) {
        String all = ErrorWording.list(words, words.size());
        return "'"
                + String.join(
                        "' and '", words.stream().map(ErrorWording::excerpt).toList()) + "' in the column '"
                + heading + (words.size() > 1 ? "' do" : "' does") + " not say whether the node is online"
                + "; set 'online: " + all + "', 'offline: " + all + "' or 'ignored: " + all + "'"
                + (words.size() > 1 ? ", or divide the words among these settings" : "");
    }
}
