package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;

/**
 * The tests' class path as the package has it: only jars, with the class data sharing archive that
 * {@code packaging/archive} builds.
 *
 * @param options the JVM options, including the archive
 * @param classPath the jars
 */
record QuickStart(List<String> options, String classPath) {
    private static final int MINUTES = 3;

    /**
     * Builds the jars and the archive.
     *
     * @param options the JVM options used both to create and to use the archive
     */
    static QuickStart make(Path directory, String java, List<String> options) throws Exception {
        String classPath = jars(directory);
        Path archive = directory.resolve("classes.jsa");
        Path log = directory.resolve("archive.log");
        List<String> command = new ArrayList<>(
                List.of(Path.of("packaging", "archive").toAbsolutePath().toString(), archive.toString(), java));
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, NodeCli.class.getName()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            process.waitFor(MINUTES, TimeUnit.MINUTES);
        } finally {
            process.destroy();
        }
        assertEquals(0, process.exitValue(), () -> text(log));
        List<String> quick = new ArrayList<>(options);
        quick.add("-XX:SharedArchiveFile=" + archive);
        return new QuickStart(quick, classPath);
    }

    /** Builds the jars without an archive. */
    static QuickStart plain(Path directory) {
        return new QuickStart(NodeProcess.OPTIONS, jars(directory));
    }

    /**
     * Returns the tests' class path with each directory packed into a jar. Classes in directories can neither be
     * archived nor be loaded when no file descriptor is left.
     */
    private static String jars(Path directory) {
        List<String> jars = new ArrayList<>();
        for (String entry : ClassPath.text().split(File.pathSeparator)) {
            if (entry.isEmpty()) {
                continue; // an empty entry would mean the working directory
            }
            if (Files.isDirectory(Path.of(entry))) {
                Path jar = directory.resolve("classes" + jars.size() + ".jar");
                int code = ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "--create", "--file=" + jar, "-C", entry, ".");
                assertEquals(0, code, entry);
                jars.add(jar.toString());
            } else if (Files.exists(Path.of(entry))) {
                jars.add(entry);
            }
        }
        return String.join(File.pathSeparator, jars);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
