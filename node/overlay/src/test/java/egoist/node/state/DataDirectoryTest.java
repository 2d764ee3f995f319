package egoist.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.FaultyDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    @TempDir
    private Path directory;

    private static String mistake(Path path) {
        return String.valueOf(
                assertThrows(IOException.class, () -> DataDirectory.open(path)).getMessage());
    }

    @Test
    @SuppressWarnings("try") // the directory must be locked
    void onlyOneNodeCanLockIt() throws Exception {
        Path data = directory.resolve("deep/down");
        try (DataDirectory first = DataDirectory.open(data)) {
            assertTrue(Files.isDirectory(data));
            String told = mistake(data);
            assertTrue(told.contains("another node runs on the data directory " + data), told);
            assertTrue(told.contains("process " + ProcessHandle.current().pid()), told);
        }
        DataDirectory.open(data).close();
    }

    @Test
    void aReadOnlyOneIsLockedOnceItCanBeWritten() throws Exception {
        FaultyDisk disk = new FaultyDisk();
        disk.set(FaultyDisk.State.READ_ONLY);
        try (DataDirectory data = DataDirectory.open(disk.mount(directory))) {
            disk.set(FaultyDisk.State.HEALTHY);
            data.lock();
            disk.set(FaultyDisk.State.READ_ONLY);
            assertTrue(mistake(disk.mount(directory)).startsWith("another node runs"));
        }
    }

    @Test
    void anUnusablePathIsReported() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "");
        assertEquals("the data directory " + file + " cannot be created: it is not a directory", mistake(file));
        String below = mistake(file.resolve("below"));
        assertTrue(below.startsWith("the data directory " + file.resolve("below") + " cannot be created: "), below);
    }
}
