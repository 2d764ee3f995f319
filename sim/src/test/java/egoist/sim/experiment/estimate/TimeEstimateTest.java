package egoist.sim.experiment.estimate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.experiment.Grid;
import egoist.sim.program.OwnPrograms;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the estimates with the published times of the policies among thousands of peers. It runs no simulation. */
class TimeEstimateTest {
    private static final Path TIMES = Path.of("../benchmarks/README.md");
    private static final Path SCRIPTS = Path.of("../scenarios/examples/policies");
    private static final List<String> COLUMNS =
            List.of("peers: 1000, k: 8", "peers: 4000, k: 8", "peers: 1000, k: 40", "peers: 4000, k: 40");

    /** Java's start and warm-up, which the table includes. */
    private static final double START_SECONDS = 6;

    static Stream<String> rows() throws IOException {
        return Files.readAllLines(TIMES).stream()
                .dropWhile(line -> !line.startsWith("| policy | 1,000 peers, k = 8 |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void isWithinAFactorOfTwoOfThePublishedTimes(String row) {
        String policy = row.split("`", -1)[1];
        if (policy.endsWith(".py")) {
            Programs.assumeInstalled("python3");
        }
        String[] times = row.split("\\|", -1);
        for (int column = 0; column < COLUMNS.size(); column++) {
            String time = times[column + 2].strip();
            if (!time.isEmpty()) {
                double estimate = START_SECONDS + seconds(policy, COLUMNS.get(column));
                double ratio = estimate / Double.parseDouble(time.replace("over ", ""));
                assertTrue(ratio > 0.5 && (ratio < 2 || time.startsWith("over")), estimate + " s for " + time);
            }
        }
    }

    @Test
    void moreLinksSlowTheSearchesOfLargeGamesAsMuchAsThoseOfSmallOnes() {
        for (String policy : List.of("best-response", "sampled-best-response")) {
            double small = seconds(policy, "peers: 1000, k: 40") / seconds(policy, "peers: 1000, k: 8");
            double large = seconds(policy, "peers: 10000, k: 40") / seconds(policy, "peers: 10000, k: 8");
            assertEquals(small, large, 0.2, policy);
        }
    }

    private static double seconds(String policy, String size) {
        String scenario = """
                {policies: [%s], %s, seeds: 1, network: {latency: transit-stub}, game: {epochs: 10}}
                """.formatted(policy, size);
        Grid grid = Grid.of(new ScenarioReader(ScenarioRegistries.standard(), OwnPrograms.all())
                .readSweep(SCRIPTS.resolve("times.yaml"), scenario, List.of(), SCRIPTS)
                .orThrow());
        return TimeEstimate.of(grid, grid.simulations(), Map.of()).seconds();
    }
}
