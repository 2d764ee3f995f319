package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.result.Outcomes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {by: path-cost, more-is-better: true} | k=3 | true
        {by: path-cost, more-is-better: true} | compare.by=path-cost:max | true
        {by: path-cost, more-is-better: true} | compare.by=links | false
        {by: path-cost, more-is-better: true} | compare.by=links compare.more-is-better=true | true
        {by: path-cost} | compare.more-is-better=true compare.by=links | true
        {by: path-cost} | compare.by=cost compare.more-is-better=true compare.by=links | false
        {more-is-better: true} | compare.by=links | true
        """)
    void aDirectionStaysWithTheFigureForWhichItWasGiven(String block, String overrides, boolean more) {
        Sweep sweep = new ScenarioReader(ScenarioRegistries.standard())
                .readSweep(
                        Path.of("s.yaml"),
                        "peers: 8\nk: 2\npolicies: k-random\ncompare: " + block,
                        List.of(overrides.split(" ")),
                        Path.of(""))
                .orThrow();

        assertEquals(more, sweep.comparison().orElseThrow().moreIsBetter());
    }

    @ParameterizedTest
    @CsvSource({
        "x, x:240, true",
        "x:60, x.min:240, true",
        "x, a/x, true",
        "cost, cost_mean, true",
        "a/x, b/x, false",
        "x, x.sd:240, false",
        "x, x.count, false"
    })
    void onlyNamesOfOneQuantityShareADirection(String one, String other, boolean shared) {
        assertEquals(shared, Outcomes.shareDirection(one, other));
        assertEquals(shared, Outcomes.shareDirection(other, one));
    }
}
