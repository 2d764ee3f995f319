package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.network.synthetic.SampleNetworks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The generated network has the statistics of measured ones. */
class GeographicLatencyTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void looksLikeMeasuredMatrices(long seed) {
        int[][] delays = SampleNetworks.delays(SampleNetworks.geographic(Map.of(), 250, seed));
        double[] millis = SampleNetworks.roundTripsMillis(delays);
        // The measured 1st, 25th, 50th, 75th and 99th percentiles of the round trip are 6, 59, 135, 202 and 413 ms for
        // PlanetLab, and 9, 77, 143, 217 and 442 ms for WonderNetwork.
        between(5, 15, SampleNetworks.quantile(millis, 0.01), "1st percentile", seed);
        between(55, 95, SampleNetworks.quantile(millis, 0.25), "lower quartile", seed);
        between(120, 160, SampleNetworks.quantile(millis, 0.5), "median", seed);
        between(175, 225, SampleNetworks.quantile(millis, 0.75), "upper quartile", seed);
        between(310, 560, SampleNetworks.quantile(millis, 0.99), "99th percentile", seed);
        between(0.03, 0.06, SampleNetworks.triangleViolations(delays), "triangle violations", seed);
        between(0.02, 0.10, SampleNetworks.asymmetry(delays), "asymmetry", seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void smallNetworksHaveDetoursWorthTakingToo(long seed) {
        // Small samples vary: in random 50-node subsets of the PlanetLab matrix, 4 to 8 % of the triples violate the
        // triangle inequality.
        int[][] delays = SampleNetworks.delays(SampleNetworks.geographic(Map.of(), 50, seed));
        between(0.02, 0.08, SampleNetworks.triangleViolations(delays), "triangle violations", seed);
    }

    @Test
    void straightLinesHaveNoTriangleViolations() {
        Map<String, Object> straight = Map.of("inflation", 0, "detours", 0, "asymmetry", 0, "access", "0us");
        NetworkInstance network = SampleNetworks.geographic(straight, 120, 4);
        int[][] delays = SampleNetworks.delays(network);
        between(0, 0.001, SampleNetworks.triangleViolations(delays), "triangle violations", 4);
        assertEquals(0, SampleNetworks.asymmetry(delays));
    }

    @Test
    void delaysFollowTheGlobe() {
        City london = Cities.NETWORK.find("London").orElseThrow();
        City sydney = Cities.NETWORK.find("Sydney").orElseThrow();
        City honolulu = Cities.NETWORK.find("Honolulu").orElseThrow();
        City auckland = Cities.NETWORK.find("Auckland").orElseThrow();
        assertEquals(16_994, london.kilometresTo(sydney), 40);
        assertEquals(sydney.kilometresTo(london), london.kilometresTo(sydney), 1e-6);
        // The distance from Honolulu to Auckland is measured across the date line, not the long way around the world.
        assertEquals(7_065, honolulu.kilometresTo(auckland), 60);
        assertEquals(0, london.kilometresTo(london));
    }

    @Test
    void thePaperMixIsMostlyNorthAmerican() {
        Map<String, String> regionOf = new HashMap<>();
        Cities.NETWORK.all().forEach(city -> regionOf.put(city.name(), city.region()));
        NetworkInstance network = SampleNetworks.geographic(Map.of("mix", "egoist-2008"), 5000, 2);
        Map<String, Integer> counts = new HashMap<>();
        for (int peer = 0; peer < network.peers(); peer++) {
            counts.merge(regionOf.get(network.place(peer).name()), 1, Integer::sum);
        }
        assertEquals(0.60, counts.get("north-america") / 5000.0, 0.03, counts.toString());
        assertEquals(0.22, counts.get("europe") / 5000.0, 0.03, counts.toString());
        assertEquals(0.14, counts.get("asia") / 5000.0, 0.03, counts.toString());
        assertEquals(0, counts.getOrDefault("africa", 0));
    }

    @Test
    void cityTableIsValid() {
        Set<String> names = new HashSet<>();
        for (City city : Cities.NETWORK.all()) {
            assertTrue(names.add(city.name()), "twice: " + city.name());
            assertTrue(City.REGIONS.contains(city.region()), city.toString());
            assertTrue(
                    Math.abs(city.latitudeDegrees()) <= 70 && Math.abs(city.longitudeDegrees()) <= 180,
                    city.toString());
            assertTrue(city.weight() > 0, city.toString());
            assertTrue(city.place().located(), city.toString());
        }
        assertTrue(names.size() > 200, names.size() + " cities");
    }

    @Test
    void tenThousandPeersNeedNoQuadraticMemory() {
        NetworkInstance network = SampleNetworks.geographic(Map.of(), 10_000, 1);
        int[] row = new int[10_000];
        network.delayRow(9_999, 0, row);
        assertEquals(-1, row[9_999]);
        assertEquals(network.delayMicros(9_999, 17, 0), row[17]);
    }

    private static void between(double low, double high, double value, String what, long seed) {
        assertTrue(
                value >= low && value <= high, what + " " + value + " not in " + low + ".." + high + ", seed " + seed);
    }
}
