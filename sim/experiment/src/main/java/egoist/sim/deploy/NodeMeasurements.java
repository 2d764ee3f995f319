package egoist.sim.deploy;

import egoist.cli.UserError;
import egoist.io.Folders;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Fetches the delays, links and policies of a running overlay, or the settings of one node, for use in a simulation. It
 * starts {@code egoist node} as a child process for this. The simulator does not contain the node's code, and only that
 * code can find a running node and its API token.
 */
public final class NodeMeasurements {
    public static final String DELAYS = "delays.csv";

    private static final String LINKS = "delays.links.csv";
    private static final List<String> FILES = List.of(DELAYS, "delays.nodes.csv", "delays.members.csv", LINKS);

    private NodeMeasurements() {}

    /**
     * Replaces the measurements in a folder. The earlier ones stay if there are no new ones.
     *
     * @param home the clone or installation
     * @param options the command-line options that identify the node
     * @throws UserError if no node answers, or its overlay has no links
     */
    public static void fetch(Path home, List<String> options, Path folder) throws IOException, InterruptedException {
        Path fresh = Files.createTempDirectory("egoist-what-if");
        try {
            List<String> command = new ArrayList<>(nodeProgram(home));
            command.addAll(
                    List.of("measurements", "--out", fresh.resolve(DELAYS).toString(), "--wait=60"));
            command.addAll(options);
            // Its errors, and the notice of a first build, are for the user.
            Process node = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            node.getOutputStream().close();
            List<String> report = new String(node.getInputStream().readAllBytes(), Charset.defaultCharset())
                    .lines()
                    .toList();
            if (node.waitFor() != 0) {
                throw new UserError("no overlay was measured. Ask a running node, such as that of 'egoist node dev', or"
                        + " name a file of delays or a recording");
            }
            if (!Files.exists(fresh.resolve(LINKS))) {
                throw new UserError("there is nothing to compare with: " + report.get(report.size() - 1));
            }
            Files.createDirectories(folder);
            for (String file : FILES) {
                Files.move(fresh.resolve(file), folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
            }
        } finally {
            Folders.delete(fresh);
        }
    }

    /**
     * Returns the document {@code /v1/config} of a node.
     *
     * @throws IOException if the node's command fails, which has then printed the reason
     */
    public static String settings(Path home, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(nodeProgram(home));
        command.addAll(List.of("config", "running"));
        command.addAll(options);
        Process node = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        node.getOutputStream().close();
        String document = new String(node.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (node.onExit().join().exitValue() != 0) {
            throw new IOException("its settings cannot be read without its API token");
        }
        return document;
    }

    /** An installation needs no shell, which Windows lacks. In a clone, the launcher builds the node if necessary. */
    private static List<String> nodeProgram(Path home) {
        Path jar = home.resolve("lib/egoist-node.jar");
        if (Files.isRegularFile(jar)) {
            return List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Degoist.terminal=" + System.getProperty("egoist.terminal", "0"),
                    "-jar",
                    jar.toString());
        }
        if (!Files.isRegularFile(home.resolve("egoist"))) {
            throw new UserError("only the launcher 'egoist' can ask a node");
        }
        return List.of("sh", home.resolve("egoist").toString(), "node");
    }
}
