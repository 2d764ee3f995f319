package egoist.program.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the search on Windows, with shell scripts in place of its programs. {@code .ci/platforms} runs a real one. */
@Tag("slow")
@EnabledOnOs({OS.LINUX, OS.MAC})
class PythonInterpreterTest {
    @TempDir
    private Path root;

    @BeforeEach
    void installPrograms() throws IOException {
        install("store/python.exe", "echo Python was not found; exit 49");
        install("store/python3.exe", "echo /not/found; exit 49");
        install("old/python.exe", "");
        install("my venv/python.exe", "printf 'a greeting\\r\\n/venv'");
        install("plain/python3.exe", "printf /plain");
        install("launcher/py.exe", "[ \"$1\" = -3 ] && printf /launched");
    }

    private void install(String name, String script) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        assertTrue(
                Files.writeString(file, "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true));
    }

    @ParameterizedTest
    @CsvSource({
        "store;my venv, /venv",
        "my venv;plain, /venv",
        "launcher;missing;plain, /plain",
        "store;old;launcher, /launched",
        "store;old,"
    })
    void takesTheFirstProgramThatIsANewPython(String folders, String expected) {
        String path = Stream.of(folders.split(";", -1))
                .map(folder -> "\"" + root.resolve(folder) + "\"")
                .collect(Collectors.joining(";;"));
        assertEquals(Optional.ofNullable(expected), PythonInterpreter.onWindows(Map.of("Path", path)));
    }

    @Test
    void theUsersChoiceComesFirst() {
        assertEquals(
                Optional.of("C:\\my python\\python.exe"),
                PythonInterpreter.onWindows(
                        Map.of("PATH", root + "/plain", "EGOIST_PYTHON", "\"C:\\my python\\python.exe\"")));
    }
}
