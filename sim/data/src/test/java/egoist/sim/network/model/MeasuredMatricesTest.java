package egoist.sim.network.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.PublicData;
import egoist.sim.data.ReadOptions;
import egoist.sim.network.LoadModel;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.Placement;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.network.synthetic.SampleNetworks;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The public measurements, read by our models, have the statistics that are published with them. */
@Tag("public-data")
class MeasuredMatricesTest {
    @ParameterizedTest
    @CsvSource({
        // Columns: file, rows, kind of delay, minimum, median and 99th percentile (ms), triangle inequality violations
        // (%), missing pairs (%).
        "planetlab-490-t01,490,rtt,0.09,135,413,5.8,0",
        "seattle-99-median,99,rtt,0,170,2280,11,0",
        "wondernetwork-2018-242-avg,242,rtt,0.06,143,442,5.8,0.88",
        "wondernetwork-2020-222-avg,222,rtt,0.75,142,377,4.7,0",
        "cloud3-60-rtt,60,rtt,1.5,149,343,5.4,0",
        "cloud3-69-rtt,69,rtt,1.5,153,366,5.4,0",
        "cloud2-45-rtt,45,rtt,2,148,322,3.4,21",
        "aws-2025-33-p50,33,rtt,7.6,156,355,2.3,0",
        "ripe-country-2025-173-avg,173,rtt,0.3,179,407,3.4,55",
        "ripe-country-2025-core103-avg,103,rtt,6.4,184,400,2.2,2.0",
        "shadow-plab-303-latency,303,one-way,1,113,381,5.2,0",
    })
    void haveTheirPublishedFigures(
            String file, int rows, String kind, double min, double median, double p99, double tiv, double missing) {
        String path = PublicData.file(file + ".csv.gz");
        NetworkInstance network = NamedModels.instance(
                "matrix", Map.of("file", path, "kind", kind, "choose", "first", "coverage", 0), rows, 1);
        int[][] delays = SampleNetworks.delays(network);
        double scale = kind.equals("rtt") ? 1 : 0.5;
        double[] millis = Arrays.stream(SampleNetworks.roundTripsMillis(delays))
                .map(v -> v * scale)
                .toArray();
        assertEquals(min, millis[0], 0.051 + min * 0.05, "min");
        assertEquals(median, SampleNetworks.quantile(millis, 0.5), median * 0.01, "median");
        assertEquals(p99, SampleNetworks.quantile(millis, 0.99), p99 * 0.02, "p99");
        assertEquals(tiv, 100 * SampleNetworks.triangleViolations(delays), 0.6, "TIV");
        double gaps = 100.0 * (1 - millis.length / ((double) rows * (rows - 1)));
        assertEquals(missing, gaps, 0.6, "missing");
        assertEquals(missing > 0, !network.notes().isEmpty(), network.notes().toString());
    }

    @Test
    void subsetsAreDrawnAmongRowsThatAreMeasuredWell() {
        NetworkModels network =
                NamedModels.network("matrix", Map.of("file", PublicData.file("ripe-country-2025-173-avg.csv.gz")));
        for (long seed = 1; seed <= 5; seed++) {
            NetworkInstance instance = network.network(50, new SeedStreams(seed));
            assertEquals(50, Arrays.stream(instance.rows()).distinct().count(), "seed " + seed);
            int gaps = 0;
            for (int[] row : SampleNetworks.delays(instance)) {
                for (int cost : row) {
                    gaps += cost < 0 ? 1 : 0;
                }
            }
            assertTrue(gaps - 50 < 0.05 * 50 * 49, gaps + " missing, seed " + seed);
            assertTrue(
                    instance.notes().get(0).contains("54.89 % of ordered pairs have no measurement"),
                    instance.notes().get(0));
        }
    }

    @Test
    void rowsOfAMatrixKnowTheirCities() {
        String path = PublicData.file("wondernetwork-2018-242-avg.csv.gz");
        NetworkInstance network = NamedModels.instance("matrix", Map.of("file", path, "choose", "first"), 242, 1);
        assertEquals("Adelaide", network.place(0).name());
        assertEquals(-34.93, network.place(0).latitudeDegrees(), 0.1);
        long located = 0;
        for (int peer = 0; peer < 242; peer++) {
            located += network.place(peer).located() ? 1 : 0;
        }
        assertTrue(located > 100, located + " of 242 cities located");
    }

    @Test
    void snapshotsFollowEachOther() {
        String first = PublicData.file("planetlab-490-t01.csv.gz");
        Map<String, Object> three = new HashMap<>(Map.of("file", first, "last", 3, "period", "1h", "choose", "first"));
        NetworkInstance network = NamedModels.instance("snapshots", three, 490, 1);
        NetworkInstance second = NamedModels.instance(
                "matrix", Map.of("file", PublicData.file("planetlab-490-t02.csv.gz"), "choose", "first"), 490, 1);
        long hour = 3_600_000_000L;
        for (int peer = 1; peer < 490; peer++) {
            assertEquals(second.delayMicros(0, peer, 0), network.delayMicros(0, peer, hour + 5));
            assertEquals(network.delayMicros(0, peer, 0), network.delayMicros(0, peer, 3 * hour));
        }
        three.put("after", "hold");
        NetworkInstance held = NamedModels.instance("snapshots", three, 490, 1);
        assertEquals(network.delayMicros(0, 1, 2 * hour), held.delayMicros(0, 1, 99 * hour));
    }

    @Test
    void coordinatesHaveTheirPublishedFigures() {
        String path = PublicData.file("king-1740-vivaldi2d-coords.csv.gz");
        int[][] delays = SampleNetworks.delays(NamedModels.instance("coordinates", Map.of("file", path), 1740, 1));
        double[] millis = SampleNetworks.roundTripsMillis(delays);
        assertEquals(152, SampleNetworks.quantile(millis, 0.5), 1.5);
        assertEquals(690, SampleNetworks.quantile(millis, 0.99), 7);
        assertEquals(0, SampleNetworks.triangleViolations(delays), 0.001);
    }

    @Test
    void cloudsHaveDelayBandwidthAndLoadOnTheSameNodes() {
        NetworkModels network = new NetworkModels(
                LatencyModels.registry().get("matrix").create(Map.of("file", PublicData.file("cloud3-60-rtt.csv.gz"))),
                JitterModels.registry().get("none").create(Map.of()),
                LoadModels.registry()
                        .get("matrix-mean")
                        .create(Map.of("file", PublicData.file("cloud3-60-cpu-pct.csv.gz"))),
                BandwidthModels.registry()
                        .get("matrix")
                        .create(Map.of("file", PublicData.file("cloud3-60-bw-mbps.csv.gz"))),
                0);
        NetworkInstance instance = network.network(50, new SeedStreams(3));
        Matrix bandwidths = Matrix.read(Path.of(PublicData.file("cloud3-60-bw-mbps.csv.gz")), ReadOptions.BANDWIDTH);
        int[] rows = instance.rows();
        int lightest = Integer.MAX_VALUE;
        int heaviest = 0;
        for (int a = 0; a < 50; a++) {
            for (int b = 0; b < 50; b++) {
                assertEquals(bandwidths.value(rows[a], rows[b]), instance.bandwidthKbps(a, b, 0));
            }
            lightest = Math.min(lightest, instance.loadThousandths(a, 0));
            heaviest = Math.max(heaviest, instance.loadThousandths(a, 0));
        }
        // A node's load is the mean of its row in the matrix. For the 60 nodes, these means range from 4.19 % to 46.46
        // %.
        assertTrue(lightest >= 42 && lightest < 60 && heaviest <= 465 && heaviest > 440, lightest + ".." + heaviest);
        assertEquals(List.of(), instance.notes());
    }

    @Test
    void tracesAreLoadsOfMachines() {
        LoadModel trace = LoadModels.registry()
                .get("trace")
                .create(Map.of("file", PublicData.file("planetlab-cpu-20110303.csv.gz")));
        Placement placement =
                NamedModels.network("euclidean", Map.of()).latency().place(1052, new SeedStreams(1));
        LoadModel.Loads loads = trace.start(placement, new SeedStreams(1));
        double sum = 0;
        for (int peer = 0; peer < 1052; peer++) {
            for (int sample = 0; sample < 288; sample++) {
                sum += loads.thousandths(peer, sample * 300_000_000L);
            }
        }
        // Each machine's trace is used once, so this is the mean load of the whole day, published as 9 to 12 %.
        assertEquals(0.105, sum / 1000 / (1052 * 288), 0.02);
        assertEquals(loads.thousandths(7, 0), loads.thousandths(7, 86_400_000_000L));
    }
}
