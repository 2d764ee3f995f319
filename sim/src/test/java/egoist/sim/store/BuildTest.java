package egoist.sim.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.fullview.Peer;
import egoist.protocol.partialview.PartialPeer;
import egoist.sim.cli.SimCli;
import egoist.sim.data.format.FileFormats;
import egoist.sim.game.WiringGame;
import egoist.sim.report.Summary;
import egoist.sim.report.csv.SimulationRows;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.scenario.ScenarioReader;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fingerprint selects classes by their path, so a class that moves could drop out of it unnoticed. */
class BuildTest {
    @ParameterizedTest
    @ValueSource(
            classes = {
                Peer.class,
                PartialPeer.class,
                WiringGame.class,
                FileFormats.class,
                ScenarioReader.class,
                Summary.class,
                SimulationRows.class,
                SimulationStore.class
            })
    void theFingerprintCoversWhatComputesOrWritesStoredResults(Class<?> type) throws IOException {
        assertTrue(isCovered(type));
    }

    @ParameterizedTest
    @ValueSource(classes = {SimCli.class, HtmlReport.class})
    void aChangeOfTheCommandsOrTheReportRepeatsNoSimulation(Class<?> type) throws IOException {
        assertFalse(isCovered(type));
    }

    private static boolean isCovered(Class<?> type) throws IOException {
        return Build.checksums(Build.RESULT_PARTS, Build.RESULT_CLASSES)
                .containsKey(type.getName().replace('.', '/') + ".class");
    }
}
