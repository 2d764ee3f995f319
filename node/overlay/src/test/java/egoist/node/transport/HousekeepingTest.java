package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HousekeepingTest {
    @TempDir
    private Path folder;

    private static Housekeeping.FileWork save(Path file) {
        return () -> DurableFiles.write(file, new byte[1], DurableFiles.Readers.OWNER);
    }

    @Test
    void aSaveThatAStopInterruptsIsNoFailure() {
        Housekeeping.FileWork save = save(folder.resolve("nodes"));
        Thread.currentThread().interrupt();
        try {
            assertThrows(IOException.class, save::run);
            assertEquals(Optional.empty(), Housekeeping.failureOf(save));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void anUnusableFileIsAFailure() throws IOException {
        Path belowAFile = Files.createFile(folder.resolve("file")).resolve("nodes");
        assertTrue(Housekeeping.failureOf(save(belowAFile)).isPresent());
    }
}
