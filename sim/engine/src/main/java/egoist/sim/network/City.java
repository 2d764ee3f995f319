package egoist.sim.network;

import egoist.sim.input.GreatCircle;
import java.util.List;

/**
 * A real city in which the simulator can place peers, with its continent and coordinates.
 *
 * @param region one of {@link #REGIONS}
 * @param weight its relative probability of receiving a peer: a rough share of the world's hosted and academic nodes
 */
public record City(String name, String region, double latitudeDegrees, double longitudeDegrees, double weight) {
    public static final List<String> REGIONS =
            List.of("north-america", "south-america", "europe", "asia", "africa", "oceania");

    public Place place() {
        return new Place(name, latitudeDegrees, longitudeDegrees);
    }

    /** Returns the great-circle distance to another city. */
    public double kilometresTo(City other) {
        return GreatCircle.kilometres(latitudeDegrees, longitudeDegrees, other.latitudeDegrees, other.longitudeDegrees);
    }
}
