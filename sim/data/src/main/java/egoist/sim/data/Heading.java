package egoist.sim.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a table column or of an edge attribute in a data file, split into words and a unit. For example,
 * {@code rtt_us_avg}, {@code avgRTT (in us)} and {@code avgrtt_usec} all have the words "rtt" and "avg" and the unit
 * microseconds. The file readers compare these whole words, never parts of them, to find out what a column holds.
 *
 * @param words in lower case, without the unit
 * @param unit null if the name contains none
 */
public record Heading(List<String> words, @Nullable Unit unit) {
    public static final Set<String> DELAY_WORDS =
            Set.of("rtt", "rtts", "srtt", "latency", "latencies", "delay", "delays", "ping", "owd");
    public static final Set<String> BANDWIDTH_WORDS =
            Set.of("bandwidth", "throughput", "bitrate", "capacity", "speed", "goodput", "bw");

    private static final Set<String> MEASURE_WORDS =
            Set.of("oneway", "min", "max", "avg", "average", "mean", "median", "jitter", "loss", "time", "distance");

    private static final int MAX_LENGTH = 200;

    /** Words that people join without a separator, as in {@code avgrtt} or {@code srchost}. */
    private static final Set<String> JOINED = Set.of(
            "rtt",
            "latency",
            "delay",
            "ping",
            "avg",
            "average",
            "mean",
            "median",
            "min",
            "max",
            "std",
            "dev",
            "count",
            "ms",
            "us",
            "src",
            "dst",
            "dest",
            "source",
            "target",
            "ip",
            "addr",
            "host",
            "node",
            "id",
            "port",
            "name",
            "time",
            "bandwidth",
            "throughput",
            "bw");

    /** Words that follow "us" in the name of a cloud region, where "us" does not mean microseconds. */
    private static final Set<String> REGIONS = Set.of("east", "west", "central", "north", "south", "eu", "gov");

    private static final Pattern BRACKETS = Pattern.compile("[(\\[](?:in\\s+)?([^()\\[\\]]*)[)\\]]");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}/]+");
    private static final Pattern PER_SECOND = Pattern.compile("(?i)[ _-]?per[ _-]?sec(ond)?");
    private static final Pattern PERCENTILE =
            Pattern.compile("(?i)(?<![\\p{L}\\d.])(?:[pq]_?(\\d++)(?:\\.\\d+)?|(\\d++)(?:\\.\\d+)?(?:%|th))");
    private static final Pattern CAMEL_UNIT = Pattern.compile("(?<=[a-z])(?=[KMG]i?[bB]ps$)");
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("/|(?<=\\p{Ll})(?=\\p{Lu})|(?<=\\p{Lu}{2})(?=\\p{Lu}\\p{Ll})|(?<=\\p{L}{2})(?=\\d)");

    /** Phrases that count as one word, so that "end to end" names neither an end time nor a receiver. */
    private static final List<Map.Entry<Pattern, String>> PHRASES = List.of(
            phrase("round.?trips?(.?times?)?", "rtt"),
            phrase("one.?way", "oneway"),
            phrase("(end.?to.?end|peer.?to.?peer)", ""),
            phrase("(bit|data).?rate", "bitrate"),
            phrase("time.?stamp", "timestamp"));

    private static Map.Entry<Pattern, String> phrase(String pattern, String word) {
        return Map.entry(Pattern.compile("(?i)" + pattern), " " + word + " ");
    }

    public static Heading of(String title) {
        String text = title.length() > MAX_LENGTH ? "" : title.strip();
        Unit bracketed = null;
        for (Matcher brackets = BRACKETS.matcher(text); bracketed == null && brackets.find(); ) {
            bracketed = Unit.of(brackets.group(1));
            if (bracketed != null) {
                text = text.substring(0, brackets.start()) + " " + text.substring(brackets.end());
            }
        }
        text = PER_SECOND.matcher(text).replaceAll("/s");
        text = PERCENTILE.matcher(text).replaceAll(" p$1$2 ");
        for (Map.Entry<Pattern, String> phrase : PHRASES) {
            text = phrase.getKey().matcher(text).replaceAll(phrase.getValue());
        }
        List<String> tokens = tokens(text);
        int at = bracketed == null ? unitIndex(tokens) : -1;
        Unit unit = at < 0 ? bracketed : Unit.of(tokens.remove(at));
        if (at > 0 && tokens.get(at - 1).equalsIgnoreCase("in")) {
            tokens.remove(at - 1);
        }
        return new Heading(
                tokens.stream().map(token -> token.toLowerCase(Locale.ROOT)).toList(), unit);
    }

    /** Splits a name into words. Units stay whole and keep their case, which distinguishes bits from bytes. */
    private static List<String> tokens(String text) {
        List<String> tokens = new ArrayList<>();
        for (String part : SEPARATORS.split(text)) {
            for (String piece : Unit.of(part) == null ? CAMEL_UNIT.split(part) : new String[] {part}) {
                if (Unit.of(piece) != null) {
                    tokens.add(piece);
                } else {
                    WORD_BOUNDARY
                            .splitAsStream(piece)
                            .filter(word -> !word.isEmpty())
                            .forEach(word -> unjoin(word, tokens));
                }
            }
        }
        return tokens;
    }

    private static void unjoin(String word, List<String> tokens) {
        String lower = word.toLowerCase(Locale.ROOT);
        for (int at = 2; at < lower.length() - 1; at++) {
            if (JOINED.contains(lower.substring(0, at)) && JOINED.contains(lower.substring(at))) {
                tokens.add(lower.substring(0, at));
                tokens.add(lower.substring(at));
                return;
            }
        }
        tokens.add(word);
    }

    /**
     * Returns the index of the last token (word or symbol) of a heading that is meant as a unit, or -1 if there is
     * none. For example, the "us" in "us east" is not a unit.
     */
    private static int unitIndex(List<String> tokens) {
        for (int at = tokens.size() - 1; at >= 0; at--) {
            String token = tokens.get(at).toLowerCase(Locale.ROOT);
            Unit unit = Unit.of(tokens.get(at));
            boolean last = at == tokens.size() - 1;
            boolean place = token.equals("us")
                    && !last
                    && (at == 0 || REGIONS.contains(tokens.get(at + 1).toLowerCase(Locale.ROOT)));
            boolean ordinal = token.equals("second") && !last;
            boolean window =
                    at > 0 && token.startsWith("s") && tokens.get(at - 1).matches("\\d+");
            if (unit != null && !place && !ordinal && !window && !isAmountOfData(unit, token, tokens)) {
                return at;
            }
        }
        return -1;
    }

    /**
     * Returns whether a token such as "bytes" means an amount of data rather than a data rate. Such a token denotes a
     * rate only if the heading also has a word such as "bandwidth".
     */
    private static boolean isAmountOfData(Unit unit, String token, List<String> tokens) {
        return unit.quantity() == Quantity.BANDWIDTH
                && !token.contains("/")
                && !token.endsWith("ps")
                && !token.matches("[kmg]i?bits?")
                && tokens.stream().noneMatch(word -> BANDWIDTH_WORDS.contains(word.toLowerCase(Locale.ROOT)));
    }

    public boolean hasAny(Set<String> vocabulary) {
        return words.stream().anyMatch(vocabulary::contains);
    }

    /** Returns whether the name only describes a measurement, as {@code Avg RTT (ms)} does, and so cannot be that of a node. */
    public boolean isOnlyMeasure() {
        return !words.isEmpty()
                && words.stream()
                        .allMatch(word -> DELAY_WORDS.contains(word)
                                || BANDWIDTH_WORDS.contains(word)
                                || MEASURE_WORDS.contains(word));
    }

    /** Returns the words joined by spaces. */
    public String text() {
        return String.join(" ", words);
    }

    /** Returns whether the name specifies one-way or round-trip delays, or null if it specifies neither. */
    public @Nullable DelayKind kind() {
        if (words.contains("oneway") || words.contains("owd")) {
            return DelayKind.ONE_WAY;
        }
        return hasAny(Set.of("rtt", "rtts", "srtt", "ping")) ? DelayKind.ROUND_TRIP : null;
    }
}
