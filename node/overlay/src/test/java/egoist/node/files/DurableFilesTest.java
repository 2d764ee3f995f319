package egoist.node.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** Gives a file or a link to a user. Only root can do that. */
    private static Path give(Path file, int uid) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can change owners");
        return Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
    }

    private Path link(String name, Path target, int uid) throws IOException {
        return give(Files.createSymbolicLink(directory.resolve(name), target.getFileName()), uid);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, 0, true",
        "0, 0, 4001, true",
        "4001, 4001, 4001, true",
        "0, 4001, 4001, true",
        "4001, 0, 0, false",
        "0, 4001, 0, false",
        "4001, 4001, 4002, false"
    })
    void rootFollowsOnlyItsOwnLinksAndThoseOfTheTargetsOwner(int first, int second, int owner, boolean follows)
            throws Exception {
        Path real = give(Files.writeString(directory.resolve("real"), "old"), owner);
        Path link = link("first", link("second", real, second), first);
        if (follows) {
            DurableFiles.write(link, TEXT, DurableFiles.Readers.EVERYONE);
        } else {
            IOException refusal = assertThrows(
                    IOException.class, () -> DurableFiles.write(link, TEXT, DurableFiles.Readers.EVERYONE));
            assertTrue(refusal.getMessage().contains("symbolic link, because it belongs to 4001"), refusal::getMessage);
        }
        assertEquals(follows ? "secret\n" : "old", Files.readString(real));
        assertEquals(List.of("first", "real", "second"), names());
    }

    @ParameterizedTest
    @CsvSource({"0, 0, true", "4001, 4001, true", "4001, 0, false", "4001, 4002, false"})
    void theSameHoldsForALinkInAnyPartOfThePath(int user, int owner, boolean follows) throws Exception {
        Path real = give(Files.createDirectory(directory.resolve("real")), owner);
        Path old = Files.writeString(real.resolve("old"), "old");
        Path folder = link("folder", real, user);
        Path indirect = Files.createSymbolicLink(directory.resolve("indirect"), folder.resolve("old"));
        for (Path file : List.of(folder.resolve("old"), folder.resolve("new/deep"), indirect)) {
            try (FileChanges changes = new FileChanges(warning -> {})) {
                if (follows) {
                    changes.watch(file);
                    DurableFiles.write(file, TEXT, DurableFiles.Readers.OWNER);
                    assertEquals("secret\n", Files.readString(file));
                } else {
                    assertThrows(IOException.class, () -> changes.watch(file));
                    assertThrows(IOException.class, () -> DurableFiles.write(file, TEXT, DurableFiles.Readers.OWNER));
                }
            }
        }
        assertEquals("old", Files.readString(old));
        assertFalse(Files.exists(real.resolve("new")));
    }

    @Test
    void rootUndoesNothingThroughAnotherUsersLink() throws Exception {
        Path real = Files.writeString(directory.resolve("real"), "the same");
        Path file = give(Files.writeString(directory.resolve("nodes"), "the same"), 4001);
        List<String> warnings = new ArrayList<>();
        try (FileChanges changes = new FileChanges(warnings::add)) {
            changes.watch(file);
            Files.delete(file);
            Path link = link("nodes", real, 4001);
            assertThrows(IOException.class, () -> changes.watch(link));
        }
        assertEquals(0, Files.getAttribute(real, "unix:uid"));
        assertEquals(1, warnings.size());
    }

    @Test
    @SuppressWarnings("try") // the file must be open
    void aPublicFileIsReadableByAllWhateverTheUmask() throws Exception {
        Path fresh = privateFile("ca.crt.new");
        try (FileChannel open = FileChannel.open(fresh)) {
            FileAccess.grant(fresh, directory.resolve("ca.crt"), DurableFiles.Readers.EVERYONE);
        }
        assertEquals("rw-r--r--", permissions(fresh));
    }

    @ParameterizedTest
    @CsvSource({"symbolic link, EVERYONE", "symbolic link, OWNER", "hard link, EVERYONE", "hard link, OWNER"})
    @SuppressWarnings("try") // the file must be open
    void aFileThatTakesThePlaceOfTheNewOneKeepsItsMode(String kind, DurableFiles.Readers readers) throws Exception {
        assumeTrue(
                kind.equals("symbolic link") || Files.exists(Path.of("/proc/self/fd")), "only Linux names open files");
        Path secret = privateFile("secret");
        Path replaced =
                Files.setPosixFilePermissions(privateFile("list"), PosixFilePermissions.fromString("rw-r-----"));
        Path fresh = privateFile("list.new");
        try (FileChannel open = FileChannel.open(fresh)) {
            Files.delete(fresh);
            if (kind.equals("symbolic link")) {
                Files.createSymbolicLink(fresh, secret);
            } else {
                Files.createLink(fresh, secret);
            }
            assertThrows(IOException.class, () -> FileAccess.grant(fresh, replaced, readers));
        }
        assertEquals("rw-------", permissions(secret));
    }

    private Path privateFile(String name) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createFile(directory.resolve(name)), PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void zerosAndSpacesAreBlank() throws Exception {
        assertTrue(DurableFiles.isBlank(Files.write(directory.resolve("a"), new byte[4096])));
        assertTrue(DurableFiles.isBlank(Files.writeString(directory.resolve("b"), "\n")));
        assertFalse(DurableFiles.isBlank(Files.writeString(directory.resolve("c"), "\0x")));
    }
}
