package egoist.node.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Builds the node jar of a released version once from the Git history. {@code -Degoist.released.COMMIT=JAR} supplies a
 * prebuilt one.
 */
public final class ReleasedJar {
    /** Version 0.19, which shares an overlay with this version, and with which tests compare its speed. */
    public static final String LATEST = "a242e605";

    private ReleasedJar() {}

    public static String of(String commit) throws IOException, InterruptedException {
        String given = System.getProperty("egoist.released." + commit);
        if (given != null) {
            return given;
        }
        Path sources =
                Files.createDirectories(Path.of("target", "released-" + commit).toAbsolutePath());
        Path jar = sources.resolve("node/target/egoist-node.jar");
        try (FileChannel lock =
                FileChannel.open(sources.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock(); // another test process may be building the same release
            if (!Files.exists(jar)) {
                Path log = sources.resolve("build.log");
                assumeTrue(
                        run(log, "git", "cat-file", "-e", commit + "^{commit}") == 0,
                        "no commit " + commit + " in this copy of the project");
                String build = "git -C .. archive \"$1\" | tar -x -C \"$2\" && cd \"$2\" && unset MAVEN_PROJECTBASEDIR"
                        + " && ./mvnw -B -ntp -q -Dquick -Dmaven.test.skip -pl node -am package";
                assertEquals(0, run(log, "sh", "-c", build, "sh", commit, sources.toString()), "see " + log);
            }
        }
        return jar.toString();
    }

    private static int run(Path log, String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
    }
}
