package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the fuzzer Jazzer on the readers of data files and of a scenario's tables, for {@code -Degoist.fuzz.seconds}
 * (default 60). It leaves its findings in {@code target/fuzz}.
 */
@Tag("experiment")
class FuzzTest {
    /** Runs the coverage-guided fuzzer in a separate process, because it installs an agent in its JVM. */
    @ParameterizedTest
    @ValueSource(strings = {"egoist.sim.data.FuzzedFiles", "egoist.sim.scenario.FuzzedTables"})
    void jazzerFindsNothing(String target) throws Exception {
        int seconds = Integer.getInteger("egoist.fuzz.seconds", 60);
        Path found = Path.of("target/fuzz", target).toAbsolutePath();
        Files.createDirectories(found);
        for (Map.Entry<String, byte[]> sample : SmallFiles.all().entrySet()) {
            Files.write(found.resolve(sample.getKey()), sample.getValue());
        }
        Path log = Path.of("target/fuzz", target + ".log");
        Process process = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-cp",
                        classPath(),
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + target,
                        "--instrumentation_includes=egoist.**",
                        "--custom_hook_includes=egoist.**",
                        "--reproducer_path=" + found,
                        "-artifact_prefix=" + found + "/",
                        "-max_total_time=" + seconds,
                        "-max_len=8192",
                        "-rss_limit_mb=1536",
                        "-timeout=30",
                        "-print_final_stats=1",
                        found.toString()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.waitFor();
        List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        lines.stream().filter(line -> line.startsWith("stat::")).forEach(System.out::println);
        assertEquals(
                0, process.exitValue(), String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size())));
    }

    private static String classPath() {
        if (Thread.currentThread().getContextClassLoader() instanceof URLClassLoader loader) {
            return Arrays.stream(loader.getURLs()).map(URL::getPath).collect(Collectors.joining(File.pathSeparator));
        }
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }
}
