package egoist.sim.network.synthetic;

import egoist.sim.network.City;
import java.util.Arrays;
import java.util.List;

/**
 * Draws a random city for each simulated peer. By default, a city's probability is its rough share of the world's
 * servers. Alternatively, the continents get the same shares of the peers as in the deployment that the EGOIST paper
 * describes.
 */
final class CityMix {
    /**
     * The number of nodes per region in the paper's deployment, in the order of {@link City#REGIONS} (EGOIST, CoNEXT
     * 2008, section 4.1).
     */
    private static final double[] EGOIST_2008 = {30, 1, 11, 7, 0, 1};

    private CityMix() {}

    /**
     * Returns the cumulative probabilities of the cities, ending in 1. Within a region they are proportional to the
     * cities' weights.
     */
    static double[] cumulated(List<City> cities, String mix) {
        double[] region = new double[City.REGIONS.size()];
        for (City city : cities) {
            region[City.REGIONS.indexOf(city.region())] += city.weight();
        }
        double[] cumulated = new double[cities.size()];
        double sum = 0;
        for (int i = 0; i < cumulated.length; i++) {
            City city = cities.get(i);
            int of = City.REGIONS.indexOf(city.region());
            sum += mix.equals("world") ? city.weight() : city.weight() / region[of] * EGOIST_2008[of];
            cumulated[i] = sum;
        }
        for (int i = 0; i < cumulated.length; i++) {
            cumulated[i] /= sum;
        }
        return cumulated;
    }

    /** Returns the index of the city that a uniform number in [0, 1) selects. */
    static int draw(double[] cumulated, double u) {
        int found = Arrays.binarySearch(cumulated, u);
        // If the random number u equals a cumulative probability exactly, u is the excluded end of that city's
        // interval and so selects the next city.
        int index = found >= 0 ? found + 1 : -found - 1;
        while (index < cumulated.length - 1 && cumulated[index] <= u) {
            index++;
        }
        return Math.min(index, cumulated.length - 1);
    }
}
