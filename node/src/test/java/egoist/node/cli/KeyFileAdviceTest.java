package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    void theDoctorNamesTheDamagedOrdersOfAStoppedNode() throws IOException {
        String file = "--config=" + directory.resolve("node.yaml");
        Path data = directory.resolve("data");
        CommandRun founded = CommandRun.of(
                "invite",
                file,
                "--name=server",
                "--for=laptop",
                "--no-start",
                "--listen=127.0.0.1:" + Loopback.freePort(),
                "--api.listen=127.0.0.1:" + Loopback.freePort(),
                "--data-dir=" + data);
        assertEquals(0, founded.code(), founded.err());
        Files.createDirectories(data);
        List<String> names = List.of("revoked-7-00000000.crl", "deployment-7.signed");
        for (String name : names) {
            Files.writeString(data.resolve(name), "damaged");
        }
        String found = CommandRun.of("doctor", file).out();
        names.forEach(name -> assertTrue(found.contains(name + " is damaged or unreadable"), found));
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
