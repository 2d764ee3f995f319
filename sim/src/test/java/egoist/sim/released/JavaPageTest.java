package egoist.sim.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The opening of the page on the Java library works as it is printed. */
class JavaPageTest {
    private static final Path PAGE = Path.of("../protocol/docs/java-api.md");
    private static final Path EXAMPLE = Path.of("../scenarios/examples/library/src/main/java/example/Decide.java");

    private static List<String> find(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(PAGE))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void theCoordinatesNameThisVersion() throws IOException {
        assertEquals(List.of(Version.text()), find("<version>(.*)</version>"));
    }

    @Test
    @Tag("slow")
    void theDecisionCompilesAndPrintsWhatItsCommentsSay() throws Exception {
        for (String block : find("(?s)```java\n(.*?)```").subList(0, 3)) {
            assertTrue(Files.readString(EXAMPLE).contains(block.indent(8)), EXAMPLE + " lacks\n" + block);
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), EXAMPLE.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertEquals(
                find("// prints (.*)"),
                output.lines().filter(line -> !line.contains("Picked up ")).toList());
    }
}
