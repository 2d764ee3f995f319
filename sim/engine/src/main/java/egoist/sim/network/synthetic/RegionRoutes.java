package egoist.sim.network.synthetic;

import egoist.sim.network.City;

/**
 * A table of how much longer Internet routes are than the great-circle distance, for each pair of continents. Each
 * factor is based on published round-trip times between cities, divided by the round-trip time of light in fibre along
 * the great circle. For example, the factor is high between Europe and Asia, where many routes take a long detour. It
 * is also high between South America and Africa, where routes cross another continent.
 */
final class RegionRoutes {
    /**
     * The ratios of route length to great-circle distance. Rows and columns are in the order of {@link City#REGIONS}:
     * North America, South America, Europe, Asia, Africa, Oceania.
     */
    private static final double[][] FACTORS = {
        {1.65, 1.60, 1.45, 1.45, 1.80, 1.35},
        {1.60, 1.90, 1.90, 1.60, 2.20, 1.70},
        {1.45, 1.90, 1.75, 1.95, 1.80, 1.65},
        {1.45, 1.60, 1.95, 1.70, 1.80, 1.55},
        {1.80, 2.20, 1.80, 1.80, 2.30, 1.90},
        {1.35, 1.70, 1.65, 1.55, 1.90, 1.50},
    };

    private RegionRoutes() {}

    /** Returns the typical ratio between the regions of two cities. It is symmetric. */
    static double factor(City from, City to) {
        return FACTORS[City.REGIONS.indexOf(from.region())][City.REGIONS.indexOf(to.region())];
    }
}
