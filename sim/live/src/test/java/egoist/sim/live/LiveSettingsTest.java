package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.application.registry.Applications;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neutral and effective settings on real nodes. Their timing varies, so the policy has a fixed pattern of links. */
@Tag("live")
class LiveSettingsTest {
    @TempDir
    private Path folder;

    /** Returns the measures of all applications. */
    private Map<String, String> measures(String settings) throws IOException {
        List<String> applications = Applications.registry().names().stream()
                .map(name -> "{as: app, application: " + name + "}")
                .toList();
        Study study = Study.in(Files.createTempDirectory(folder, "run"), """
        mode: live
        peers: 4
        k: 1
        seeds: 1
        policies: [k-regular]
        protocol: {epoch: 2s}
        warmup: 20s
        sample: 5s
        duration: 25s
        applications: %s
        groups:
          attackers: {count: 1}
        %s
        """.formatted(applications, settings));
        study.run(0);
        return study.rows("measures.csv").stream()
                .filter(row -> row.text("measure").startsWith("app/")
                        && !row.text("at").contains("others"))
                .collect(Collectors.toMap(row -> row.text("measure") + row.text("at"), row -> row.text("value")));
    }

    @ParameterizedTest
    @CsvSource({"full, mode live", "partial, mode live with partial views"})
    @Timeout(600)
    void resultsNameTheModeAndItsIgnoredSettings(String view, String subject) throws IOException {
        Study study = Study.in(folder, """
        mode: live
        peers: 4
        k: 2
        seeds: 1
        policies: [k-random]
        protocol: {view: %s, epoch: 2s}
        warmup: 4s
        sample: 2s
        duration: 6s
        game: {epochs: 7}
        """.formatted(view));
        for (String output : List.of(
                study.run(0, "--quiet"),
                Study.egoist(0, "compare", study.results().toString()),
                Files.readString(study.results().resolve("report.html")))) {
            assertTrue(output.contains(subject + " does not use game.epochs"));
            assertTrue(output.contains(", in mode live") || output.contains(", mode live"));
        }
    }

    @Test
    @Timeout(600)
    void onlySettingsThatBindChangeTheApplications() throws IOException {
        Map<String, String> usual = measures("");
        assertEquals("1", usual.get("app/propagation-reached"));
        assertEquals(
                usual,
                measures(
                        "  others: {policy: k-regular, k: 1, weight: 1, loss: 0, churn: none}\nfaults: {fault: loss, probability: 0}"));
        for (String lossy : List.of("  others: {loss: 0.5}", "faults: {fault: cut, peers: attackers, from: 22s}")) {
            assertTrue(Double.parseDouble(measures(lossy).get("app/propagation-reached")) < 1, lossy);
        }
    }
}
