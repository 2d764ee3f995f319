package egoist.sim.network.transfer;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.network.Place;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The uplink or downlink speeds of simulated peers in Mbit/s, depending on where a peer is. It has a default speed, and
 * optional speeds for particular continents or cities.
 *
 * @param mbps the rate of peers whose location is not listed
 * @param named rates by region or place; a place takes precedence over its region
 */
public record Rates(double mbps, Map<String, Double> named) {
    static final double MIN_MBPS = 0.1;
    static final double MAX_MBPS = 1_000_000;

    /** No limit for any peer. */
    public static final Rates UNLIMITED = new Rates(Double.POSITIVE_INFINITY, Map.of());

    private static final Pattern ENTRY = Pattern.compile("(\\S.*?)[\\s:]+(\\d{1,7}(?:\\.\\d{1,6})?)");
    /**
     * Matches the comma between two entries of a list of rates. Only a comma after a number counts, because names of
     * places may contain commas.
     */
    private static final Pattern SEPARATOR = Pattern.compile("(?<=\\d)\\s*,\\s*");

    /**
     * Parses a list such as {@code europe 20.7, asia 15.7}.
     *
     * @param key the name of the list in error messages
     * @throws IllegalArgumentException if an entry is malformed, out of range or repeated
     */
    static Rates of(double mbps, String key, String text) {
        Map<String, Double> named = new LinkedHashMap<>();
        for (String part : text.isBlank() ? new String[0] : SEPARATOR.split(text.strip())) {
            Matcher entry = ENTRY.matcher(part);
            if (!entry.matches()) {
                throw new RefusalException("'" + key + "': '" + part
                        + "' is not a region or place followed by Mbit/s; write for example europe 20.7, asia 15.7");
            }
            double own = Double.parseDouble(entry.group(2));
            if (own < MIN_MBPS || own > MAX_MBPS) {
                throw new RefusalException("'" + key + "': " + entry.group(2) + " for " + entry.group(1)
                        + " is outside " + MIN_MBPS + " to " + (int) MAX_MBPS);
            }
            if (named.put(entry.group(1), own) != null) {
                throw new RefusalException("'" + key + "': " + entry.group(1) + " is named twice");
            }
        }
        return new Rates(mbps, named);
    }

    /** Returns the rate of a peer at the given place. */
    public double at(Place place) {
        if (named.isEmpty()) {
            return mbps;
        }
        Double own = named.getOrDefault(place.name(), named.get(place.site()));
        return own == null ? named.getOrDefault(place.region(), mbps) : own;
    }
}
