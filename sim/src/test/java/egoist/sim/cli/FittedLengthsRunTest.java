package egoist.sim.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Results are repeated with the default warm-up of the version that made them. */
@Tag("slow")
class FittedLengthsRunTest {
    @Test
    void resultsVerifyWithAndWithoutAFittedWarmup(@TempDir Path folder) throws IOException {
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
            {mode: protocol, peers: 4, k: 2, seeds: 1, policies: k-random, duration: 12m,
             faults: {fault: partition, peers: 0-1, from: 3m, until: 6m}}
            """);
        Path fitted = folder.resolve("fitted");
        Run.egoist("run", scenario.toString(), "--out=" + fitted).expect(0);
        Run.egoist("verify", fitted.toString()).expect(0);

        Path old = folder.resolve("old");
        Run.egoist("run", scenario.toString(), "--out=" + old, "--set=warmup=10m")
                .expect(0);
        Path manifest = old.resolve("manifest.json");
        Files.writeString(manifest, Files.readString(manifest).replace("\"warmup=10m\"", ""));
        Run.egoist("verify", old.toString()).expect(SimExitCodes.FAILED);
        Files.writeString(manifest, Files.readString(manifest).replaceAll("\"duration_seconds\".*", ""));
        Run.egoist("verify", old.toString()).expect(0);
    }
}
