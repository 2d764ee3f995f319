package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.PublicData;
import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Published files in each format give the result that their README documents. */
@Tag("public-data")
class SampleFormatsTest {
    private static Measurements read(String file, ReadOptions options) {
        return FileFormats.read(DataFile.of(PublicData.path("data-forms/" + file)), options);
    }

    /**
     * The sample files for which the README documents no delays. The other tests of this class and the tests of churn
     * cover these files.
     */
    private static final Set<String> OTHERS = Set.of(
            "failure-trace-archive-cut-60.tab",
            "gt-itm-transit-stub-100.alt",
            "inet-p2psim-bramp-100.txt",
            "peersim-sessions-phones-cut-60.txt",
            "topology-zoo-Abilene.gml",
            "topology-zoo-Abilene.graphml",
            "topology-zoo-Geant2012.graphml",
            "wondernetwork-servers-2020.csv");

    private static final Pattern STATED =
            Pattern.compile("\\| `([^`]+)`.*\\| (\\d+) nodes; median ([0-9.]+) (\\S+); missing"
                    + " ([0-9.]+) %(?:[^;]*one direction only)?(?:; apart (\\d+) %)?(?:; \\d+ links)?(?:; (.+))? \\|");

    /** Returns the files with the results that the README documents. */
    static List<Arguments> stated() throws IOException {
        Path page = PublicData.path("data-forms/README.md");
        List<Arguments> stated = new ArrayList<>();
        Set<String> all = new TreeSet<>(OTHERS);
        for (String line : Files.readAllLines(page)) {
            Matcher row = STATED.matcher(line);
            if (row.matches() && all.add(row.group(1))) {
                stated.add(Arguments.of(
                        row.group(1),
                        Integer.parseInt(row.group(2)),
                        Double.parseDouble(row.group(3)),
                        row.group(4),
                        Double.parseDouble(row.group(5)),
                        row.group(6),
                        row.group(7)));
            }
        }
        try (Stream<Path> files = Files.list(page.getParent())) {
            files.map(file -> file.getFileName().toString())
                    .filter(file -> !file.equals("README.md"))
                    .forEach(file -> assertTrue(all.contains(file), file + " is left out"));
        }
        return stated;
    }

    @ParameterizedTest
    @MethodSource("stated")
    void networksAreReadAsDocumented(
            String file, int nodes, double median, String unit, double missing, String apart, String names) {
        Unit seconds = file.contains("seconds") ? Unit.SECONDS : null;
        Measurements read = unit.equals("ms")
                ? read(file, new ReadOptions(Quantity.LATENCY, seconds, null, Statistic.MEDIAN, null, null))
                : read(file, bandwidths(file));
        List<String> first = read.nodes().stream().limit(3).map(Node::name).toList();
        String counted = first.get(0).isEmpty() ? "1, 2, 3" : String.join(", ", first);
        assertAll(
                () -> assertEquals(nodes, read.size()),
                () -> assertEquals(names == null ? "1, 2, 3" : names, counted),
                () -> assertEquals(missing, missingPairs(read.values()), 0.05),
                () -> assertEquals(
                        apart == null ? apart(read.values()) : Integer.parseInt(apart), apart(read.values())),
                () -> assertEquals(
                        median,
                        median(read.values()) / (unit.equals("ms") ? 500.0 : 1_000),
                        0.051,
                        read.summary().line()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        topology-zoo-Abilene.gml       | 11 | 0
        topology-zoo-Abilene.graphml   | 11 | 0
        topology-zoo-Geant2012.graphml | 40 | 14.6
        """)
    void delaysComeFromPlacesWhereLinksHaveNone(String file, int nodes, double missing) {
        Measurements read = read(file, ReadOptions.LATENCY);
        assertAll(
                () -> assertEquals(nodes, read.size()), () -> assertEquals(missing, missingPairs(read.values()), 0.05));
    }

    @ParameterizedTest
    @CsvSource({"gt-itm-transit-stub-100.alt, 100", "inet-p2psim-bramp-100.txt, 100"})
    void lengthsWithoutTimesNeedAUnit(String file, int nodes) {
        String message = assertThrows(DataException.class, () -> read(file, ReadOptions.LATENCY))
                .getMessage();
        assertTrue(message.contains("'unit: ms'"), message);
        Measurements read =
                read(file, new ReadOptions(Quantity.LATENCY, Unit.MICROSECONDS, null, Statistic.MEDIAN, null, null));
        assertEquals(nodes, read.size());
    }

    @ParameterizedTest
    @CsvSource({
        "brite-aswaxman-50.brite, 50, 60.8",
        "kollaps-memcached-regions.xml, 20, 100",
        "shadow-atlas-20.gml, 20, 13.9",
        "shadow-plab-cut-24.graphml.xml, 24, 8.98",
        "topology-zoo-Geant2012.graphml, 40, 10000"
    })
    void topologiesAlsoGiveBandwidths(String file, int nodes, double median) {
        Measurements read = read(file, bandwidths(file));
        assertEquals(nodes, read.size());
        assertEquals(median, median(read.values()) / 1_000, median / 200);
    }

    /** Skyplane's headings name no unit. */
    private static ReadOptions bandwidths(String file) {
        return new ReadOptions(
                Quantity.BANDWIDTH, file.contains("skyplane") ? Unit.BITS : null, null, Statistic.MEDIAN, null, null);
    }

    @Test
    void secondsNeedTheSettingThatTheRefusalNames() {
        String file = "seattle-tabs-seconds-99.txt";
        String refusal = assertThrows(DataException.class, () -> read(file, ReadOptions.LATENCY))
                .getMessage();
        assertTrue(refusal.contains("'unit: s'"), refusal);
        ReadOptions seconds = new ReadOptions(Quantity.LATENCY, Unit.SECONDS, null, Statistic.MEDIAN, null, null);
        assertEquals(210.0, median(read(file, seconds).values()) / 500.0, 0.051);
    }

    @ParameterizedTest
    @CsvSource({
        "bandwidth-skyplane-iperf3-cut-24.csv, 21, 4135.2, aws:af-south-1",
        "cloud-throughput-runs-cut-24.csv, 23, 0, AWS:ap-northeast-1"
    })
    void listsOfBandwidthsAreReadInTheirUnits(String file, int nodes, double median, String first) {
        Measurements read = read(file, bandwidths(file));
        assertEquals(nodes, read.size());
        assertEquals(first, read.nodes().get(0).name());
        if (median > 0) {
            assertEquals(median, median(read.values()) / 1_000, 0.051);
        }
    }

    /** Returns the percentage of pairs measured in both directions whose two delays differ by more than 10 %. */
    private static int apart(int[][] values) {
        int apart = 0;
        int both = 0;
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b < a; b++) {
                int there = values[a][b];
                int back = values[b][a];
                both += there > 0 && back > 0 ? 1 : 0;
                apart += there > 0 && back > 0 && Math.abs(there - back) > 0.1 * Math.max(there, back) ? 1 : 0;
            }
        }
        return Math.round(100f * apart / both);
    }

    /** Returns the percentage of pairs measured in neither direction. */
    private static double missingPairs(int[][] values) {
        int missing = 0;
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b < a; b++) {
                missing += values[a][b] == PathAlgebra.NO_LINK && values[b][a] == PathAlgebra.NO_LINK ? 1 : 0;
            }
        }
        return 200.0 * missing / (values.length * (values.length - 1));
    }

    private static double median(int[][] values) {
        int[] all = Arrays.stream(values)
                .flatMapToInt(Arrays::stream)
                .filter(value -> value != PathAlgebra.NO_LINK)
                .sorted()
                .toArray();
        return (all[(all.length - 1) / 2] + all[all.length / 2]) / 2.0;
    }
}
