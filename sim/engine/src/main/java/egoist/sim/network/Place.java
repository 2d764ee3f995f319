package egoist.sim.network;

import egoist.sim.input.GreatCircle;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The geographic location of a simulated peer: a name, such as that of a city, and coordinates. Either may be unknown.
 *
 * @param name a city, region or site; empty if unknown
 * @param latitudeDegrees -90 to 90, north positive; NaN if unknown
 * @param longitudeDegrees -180 to 180, east positive; NaN if unknown
 * @param site if the name is that of a peer in a table of peers, the node of the delays on which it is, such as a country;
 *     otherwise empty
 */
public record Place(String name, double latitudeDegrees, double longitudeDegrees, String site) {
    /** The names of the geographic regions, such as {@code europe}. */
    public static final List<String> REGIONS = City.REGIONS;

    /** A place without a name or coordinates. */
    public static final Place UNKNOWN = new Place("", Double.NaN, Double.NaN);

    /** Creates a place that is not part of a larger one. */
    public Place(String name, double latitudeDegrees, double longitudeDegrees) {
        this(name, latitudeDegrees, longitudeDegrees, "");
    }

    /** Returns this place under the name of its site, if it has one. A peer's own name says nothing about its region. */
    Place atSite() {
        return site.isEmpty() ? this : new Place(site, latitudeDegrees, longitudeDegrees);
    }

    /** Returns a place with a name but no coordinates. */
    public static Place named(String name) {
        return new Place(name, Double.NaN, Double.NaN);
    }

    /** Returns whether the coordinates are known. */
    public boolean located() {
        return !Double.isNaN(latitudeDegrees) && !Double.isNaN(longitudeDegrees);
    }

    /**
     * Returns the region of the built-in city with this name, or else of the nearest one. A place without coordinates
     * may also be a city in another spelling, a place of a named data set or a cloud region. The result is empty if
     * the location is unknown.
     */
    public String region() {
        if (!site.isEmpty()) {
            return atSite().region();
        }
        return Cities.NETWORK
                .find(name)
                .or(() -> located()
                        ? Cities.NETWORK.all().stream().min(Comparator.comparingDouble(this::kilometresTo))
                        : Optional.empty())
                .map(City::region)
                .orElseGet(() -> Regions.of(name));
    }

    private double kilometresTo(City city) {
        return GreatCircle.kilometres(
                latitudeDegrees, longitudeDegrees, city.latitudeDegrees(), city.longitudeDegrees());
    }
}
