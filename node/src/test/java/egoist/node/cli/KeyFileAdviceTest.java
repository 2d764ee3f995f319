package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what commands say when key files are replaced or missing. */
class KeyFileAdviceTest {
    @TempDir
    private Path directory;

    @Test
    void aSecondAuthorityIsAppendedToTheTrustStores() {
        CommandRun first = CommandRun.of("ca", "create", "--overlay=lab", "--out=" + directory.resolve("ca"));
        assertTrue(first.out().contains("copy to every node"), first.out());
        String said = CommandRun.of("ca", "create", "--overlay=lab", "--out=" + directory.resolve("next"))
                .out();
        assertTrue(said.contains("append " + directory.resolve("next/ca.crt")), said);
        assertFalse(said.contains("copy to every node"), said);
    }

    @Test
    void theDoctorGoesOnWithoutAKeyFile() {
        CommandRun run = CommandRun.of(
                "doctor",
                "--listen=127.0.0.1:0",
                "--api.listen=",
                "--data-dir=" + directory,
                "--security.overlay-key-file=" + directory.resolve("gone.key"));
        assertEquals(2, run.code(), run.err());
        assertTrue(run.err().contains("E019"), run.err());
        assertTrue(run.out().lines().anyMatch(line -> line.matches(".* secrets .*gone\\.key.*")), run.out());
        assertTrue(run.out().contains("clock"), run.out());
    }
}
