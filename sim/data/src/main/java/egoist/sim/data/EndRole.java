package egoist.sim.data;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of a column heading, such as {@code src_region}, in a table of measurements between network nodes. It
 * says whether the column names the senders or the receivers, and whether the names are those of hosts, cities, regions
 * or larger areas.
 *
 * @param sender true for the sender, false for the receiver
 * @param strength how clearly the heading marks the column as senders or receivers, where lower is clearer: 0 for words
 *     such as "source", 1 for "client" and "server", 2 for numbered names such as "node1"
 * @param qualifier the heading's other words, such as "region" in {@code src_region}
 */
public record EndRole(boolean sender, int strength, String qualifier, Level level) {
    /**
     * The kind of place that the names in a sender or receiver column identify, ordered from the smallest (a host) to
     * the largest.
     */
    public enum Level {
        /**
         * The column names individual hosts. This is also assumed if the heading does not say what it names, as with a
         * plain "source".
         */
        HOST(
                "name",
                "hostname",
                "host",
                "node",
                "peer",
                "id",
                "ip",
                "address",
                "addr",
                "server",
                "instance",
                "machine",
                "url"),
        SITE("site", "city", "location", "datacenter", "dc", "zone", "az", "metro"),
        REGION("region"),
        COUNTRY("country", "asn", "as", "isp"),
        CONTINENT("continent"),
        PROVIDER("cloud", "provider"),
        UNKNOWN;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
        final Set<String> words;

        Level(String... words) {
            this.words = Set.of(words);
        }
    }

    public static final int NUMBERED = 2;

    private static final List<Set<String>> SENDERS =
            List.of(Set.of("from", "src", "source", "sender", "sending", "origin"), Set.of("client", "probe", "prb"));
    private static final List<Set<String>> RECEIVERS =
            List.of(Set.of("to", "dst", "dest", "destination", "target", "receiver", "receiving"), Set.of("server"));

    /**
     * Headings that mark the sender or the receiver only by a number or a letter, such as "node1", "node1_id", "site_b", R's
     * "Var1", pandas' "level_0", and the single letters used in formulas.
     */
    private static final String NUMBERED_NAME = "(node|region|city|host|site|peer|id|ip|var) ?";

    private static final String IDENTIFIER = "( (id|name|key|pub|pubkey))?";

    private static final Pattern FIRST = Pattern.compile("[aiu]|level 0|" + NUMBERED_NAME + "[1a]" + IDENTIFIER);
    private static final Pattern SECOND = Pattern.compile("[bjv]|level 1|" + NUMBERED_NAME + "[2b]" + IDENTIFIER);

    /** Words for properties of a sender or receiver that do not identify the node. */
    private static final Set<String> PROPERTIES = Set.of(
            "port",
            "lat",
            "latitude",
            "lon",
            "lng",
            "longitude",
            "tier",
            "class",
            "type",
            "time",
            "timestamp",
            "date",
            "count",
            "bytes",
            "size",
            "version",
            "os",
            "cpu",
            "ttl",
            "success",
            "status",
            "loss",
            "seq",
            "duration");

    /**
     * Returns what a heading says about its column: whether it holds senders or receivers, and which kind of place it
     * names. The result is null if the heading indicates neither senders nor receivers.
     */
    public static @Nullable EndRole of(Heading heading) {
        if (heading.unit() != null || heading.hasAny(PROPERTIES) || heading.hasAny(Heading.BANDWIDTH_WORDS)) {
            return null;
        }
        for (int strength = 0; strength < NUMBERED; strength++) {
            boolean sender = heading.hasAny(SENDERS.get(strength));
            if (sender != heading.hasAny(RECEIVERS.get(strength))) {
                Set<String> role = (sender ? SENDERS : RECEIVERS).get(strength);
                List<String> rest = heading.words().stream()
                        .filter(word -> !role.contains(word))
                        .toList();
                boolean delay =
                        rest.stream().anyMatch(word -> Heading.DELAY_WORDS.contains(word) && !word.equals("ping"));
                return delay ? null : new EndRole(sender, strength, String.join(" ", rest), level(rest));
            }
        }
        boolean first = FIRST.matcher(heading.text()).matches();
        if (!first && !SECOND.matcher(heading.text()).matches()) {
            return null;
        }
        Level level = level(heading.words());
        return new EndRole(first, NUMBERED, heading.words().get(0), level == Level.UNKNOWN ? Level.HOST : level);
    }

    /**
     * Returns the kind of place, such as host or region, that the words of a heading indicate. If they indicate
     * several kinds, the largest applies, so that "region name" means a region rather than a host.
     */
    private static Level level(List<String> qualifier) {
        Level found = qualifier.isEmpty() ? Level.HOST : Level.UNKNOWN;
        for (Level level : Level.values()) {
            found = qualifier.stream().anyMatch(level.words::contains) ? level : found;
        }
        return found;
    }

    /**
     * Returns whether a table's column titles include one that marks senders and one that marks receivers. Only titles
     * with a {@link #strength} of at most {@code maxStrength} count; a lower strength means a clearer title.
     */
    public static boolean namesBothEnds(Collection<String> titles, int maxStrength) {
        return titles.stream()
                        .map(title -> of(Heading.of(title)))
                        .filter(role -> role != null && role.strength <= maxStrength)
                        .map(role -> role != null && role.sender)
                        .distinct()
                        .count()
                == 2;
    }
}
