package egoist.node.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    private static final byte[] TEXT = "secret\n".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    private Path directory;

    private static String permissions(Path file) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private List<String> names() throws Exception {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void rewritingAWorldReadableFileMakesItPrivate() throws Exception {
        Path file = Files.writeString(directory.resolve("ca.password"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
        Files.writeString(directory.resolve("ca.password.new"), "of a process that was killed");
        DurableFiles.write(file, TEXT, DurableFiles.Readers.OWNER);
        assertEquals("rw-------", permissions(file));
        assertEquals("secret\n", Files.readString(file));
        assertEquals(List.of("ca.password"), names());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        DurableFiles.write(file, TEXT, DurableFiles.Readers.OWNER);
        assertEquals("rw-r-----", permissions(file), "a group of its own may go on reading it");
    }

    @Test
    void aSymbolicLinkIsPreserved() throws Exception {
        Path real = Files.writeString(directory.resolve("real"), "old");
        Path link = Files.createSymbolicLink(directory.resolve("link"), real);
        DurableFiles.write(link, TEXT, DurableFiles.Readers.EVERYONE);
        assertTrue(Files.isSymbolicLink(link));
        assertEquals("secret\n", Files.readString(real));
    }

    @Test
    void zerosAndSpacesAreBlank() throws Exception {
        assertTrue(DurableFiles.isBlank(Files.write(directory.resolve("a"), new byte[4096])));
        assertTrue(DurableFiles.isBlank(Files.writeString(directory.resolve("b"), "\n")));
        assertFalse(DurableFiles.isBlank(Files.writeString(directory.resolve("c"), "\0x")));
    }
}
