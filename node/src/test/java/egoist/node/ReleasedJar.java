package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Builds the node jar of a released version once from the Git history. {@code -Degoist.released.COMMIT=JAR} supplies a
 * prebuilt one.
 */
final class ReleasedJar {
    private ReleasedJar() {}

    static String of(String commit) throws IOException, InterruptedException {
        Path sources = Path.of("target", "released-" + commit).toAbsolutePath();
        String jar = System.getProperty("egoist.released." + commit, sources + "/node/target/egoist-node.jar");
        if (!Files.exists(Path.of(jar))) {
            assumeTrue(
                    run("git", "cat-file", "-e", commit + "^{commit}") == 0,
                    "no commit " + commit + " in this copy of the project");
            Files.createDirectories(sources);
            String build = "git -C .. archive \"$1\" | tar -x -C \"$2\" && cd \"$2\""
                    + " && ./mvnw -B -ntp -q -Dmaven.test.skip -pl node -am package";
            assertEquals(0, run("sh", "-c", build, "sh", commit, sources.toString()));
        }
        return jar;
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
