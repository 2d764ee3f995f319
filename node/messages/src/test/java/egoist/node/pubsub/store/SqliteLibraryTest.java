package egoist.node.pubsub.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqliteLibraryTest {
    @ParameterizedTest
    @CsvSource({
        "/home/muslu/egoist/node.jsa, Linux/x86_64",
        "/home/ld-musl-fan/node.jsa, Linux/x86_64",
        "/lib/ld-musl-x86_64.so.1, Linux-Musl/x86_64",
        "/usr/lib/x86_64-linux-musl/libc.so, Linux-Musl/x86_64"
    })
    void onlyTheCLibraryItselfSelectsMusl(String mapped, String platform, @TempDir Path directory) throws IOException {
        Path maps = Files.writeString(directory.resolve("maps"), "7f00-7f10 r--p 00000000 08:01 42   " + mapped + "\n");
        assertEquals(platform, SqliteLibrary.platform("Linux-Musl/x86_64", maps));
    }
}
