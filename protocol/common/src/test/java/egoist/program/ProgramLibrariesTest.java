package egoist.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.WiringProblemBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulator and the node both load a policy with these classes. */
@Tag("slow")
class ProgramLibrariesTest {
    private static final String LIBRARY = """
            package lib;
            import java.sql.*;
            import java.util.*;
            public class Library {
                public interface Service {}
                public static class Provider implements Service {}
                public static class Store implements Driver {
                    static {
                        try { DriverManager.registerDriver(new Store()); } catch (SQLException e) { throw new Error(e); }
                    }
                    public Connection connect(String url, Properties info) { return null; }
                    public boolean acceptsURL(String url) { return url.equals("jdbc:library"); }
                    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) { return null; }
                    public int getMajorVersion() { return 1; }
                    public int getMinorVersion() { return 0; }
                    public boolean jdbcCompliant() { return false; }
                    public java.util.logging.Logger getParentLogger() { return null; }
                }
                public static void use() {
                    ServiceLoader.load(Service.class).findFirst().orElseThrow();
                    try { DriverManager.getDriver("jdbc:library"); } catch (SQLException e) { throw new Error(e); }
                }
            }
            """;

    private static final String POLICY = """
            import egoist.protocol.overlay.*;
            import egoist.protocol.policy.*;
            public record Mine() implements WiringPolicy {
                static { lib.Library.use(); }
                public Mine { lib.Library.use(); }
                public Reads reads(int k) { lib.Library.use(); return Reads.of(Reads.Input.COSTS); }
                public int mostLinks(int k) { lib.Library.use(); return k; }
                public void admit(int peers, int k) { lib.Library.use(); }
                public Wiring choose(WiringProblem problem) { lib.Library.use(); return Wiring.of(1); }
            }
            """;

    @TempDir
    private Path folder;

    private Path jar() throws IOException {
        Path source = Files.writeString(folder.resolve("Library.java"), LIBRARY);
        Map<String, byte[]> files = new HashMap<>();
        SourceCompiler.compile(source, LIBRARY, List.of(), WiringPolicy.class)
                .forEach((name, bytes) -> files.put(name.replace('.', '/') + ".class", bytes));
        Map.of("lib.Library$Service", "lib.Library$Provider", "java.sql.Driver", "lib.Library$Store")
                .forEach((service, provider) ->
                        files.put("META-INF/services/" + service, provider.getBytes(StandardCharsets.UTF_8)));
        Path jar = folder.resolve("library.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.putNextEntry(new JarEntry(file.getKey()));
                out.write(file.getValue());
            }
        }
        return jar;
    }

    /** A node has used JDBC before it loads a policy, and loads it again after an edit. */
    @Test
    void aLibraryFindsItsProvidersAndItsDriver() throws IOException {
        var unused = DriverManager.getDrivers();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Path file = Files.writeString(folder.resolve("Mine.java"), POLICY);
        List<Path> jars = List.of(jar());
        WiringProblem problem = new WiringProblemBuilder(new double[][] {{0, 5, 9}, {5, 0, 7}, {9, 7, 0}})
                .degree(1)
                .build();
        for (int load = 0; load < 2; load++) {
            WiringPolicy policy =
                    (WiringPolicy) CheckedPolicy.in(JavaProgram.open("mine", file, jars, "", WiringPolicy.class))
                            .entry()
                            .create(Map.of());

            policy.admit(3, 1);
            assertEquals(1, policy.mostLinks(1));
            assertEquals(1, policy.choose(problem).neighbour(0));
            assertSame(before, Thread.currentThread().getContextClassLoader());
        }
    }
}
