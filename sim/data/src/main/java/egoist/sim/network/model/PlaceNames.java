package egoist.sim.network.model;

import egoist.sim.input.Node;
import egoist.sim.network.Cities;
import egoist.sim.network.Place;
import java.util.List;

/**
 * Determines the name and geographic location of each host in a matrix of measurements. If the data gives no
 * coordinates for a host, but the host is named after one of the simulator's built-in cities, it gets that city's
 * coordinates.
 */
final class PlaceNames {
    private PlaceNames() {}

    /** Returns the place of each row; {@link Place#UNKNOWN} for a row without a name or coordinates. */
    static List<Place> of(Matrix matrix) {
        return matrix.nodes().stream().map(PlaceNames::place).toList();
    }

    private static Place place(Node node) {
        if (node.located()) {
            return new Place(node.name(), node.latitude(), node.longitude());
        }
        return node.name().isEmpty()
                ? Place.UNKNOWN
                : Cities.NETWORK
                        .findInAnySpelling(node.name())
                        .map(city -> new Place(node.name(), city.latitudeDegrees(), city.longitudeDegrees()))
                        .orElse(Place.named(node.name()));
    }
}
