package egoist.sim.cli;

import egoist.protocol.policy.WiringPolicy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A folder of programs of the user's own, and a configuration of its own for the allowed folders. */
final class OwnFiles implements AutoCloseable {
    /** k-closest as a user would write it. */
    static final String CLOSEST = """
        import egoist.protocol.overlay.Wiring;
        import egoist.protocol.policy.*;

        /** The k cheapest links. More text. */
        public record Closest() implements WiringPolicy {
            @Override
            public Wiring choose(WiringProblem problem) {
                return Wiring.of(KClosest.best(problem, problem.linkable(), problem.degree()));
            }
        }
        """;

    final Path folder;

    OwnFiles(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder.resolve("study")).toRealPath();
        System.setProperty("egoist.config", folder.resolve("config").toString());
    }

    Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /** Packs the class of a source file with its line among the services. */
    void pack(String source, String type, String jar) throws IOException {
        Path classes = Files.createDirectories(folder.resolveSibling("classes"));
        int failed = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        classes.toString(),
                        folder.resolve(source).toString());
        if (failed != 0) {
            throw new IOException("cannot compile " + source);
        }
        try (OutputStream file = Files.newOutputStream(folder.resolve(jar));
                JarOutputStream out = new JarOutputStream(file)) {
            out.putNextEntry(new JarEntry(type + ".class"));
            out.write(Files.readAllBytes(classes.resolve(type + ".class")));
            out.putNextEntry(new JarEntry("META-INF/services/" + WiringPolicy.class.getName()));
            out.write(type.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
    }

    Run egoist(String command, String file, String... more) {
        return Run.egoist(Stream.concat(Stream.of(command, folder.resolve(file).toString()), Stream.of(more))
                .toArray(String[]::new));
    }

    OwnFiles allowed() {
        Run.egoist("allow", folder.toString()).expect(0);
        return this;
    }

    /**
     * Returns the lines of one policy in a file of results, without its name and the number of epochs played. A user's policy plays
     * all epochs because it may draw random numbers, while a built-in one stops at rest; their results must be equal all the same.
     */
    static List<String> lines(Path csv, String policy) throws IOException {
        List<String> lines = Files.readAllLines(csv);
        int epochs = List.of(lines.get(0).split(",", -1)).indexOf("epochs");
        return lines.stream()
                .filter(line -> line.startsWith(policy + ","))
                .map(line -> line.substring(policy.length()))
                .map(line -> epochs < 0 ? line : line.replaceFirst("^((?:[^,]*,){" + epochs + "})[^,]*", "$1"))
                .toList();
    }

    @Override
    public void close() {
        System.clearProperty("egoist.config");
    }
}
