package egoist.program;

import egoist.config.InvalidProgramException;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Compiles a user's Java source file in memory with the JDK's compiler, and formats any compiler errors for the user.
 */
final class SourceCompiler {
    private static final int MAX_ERRORS_SHOWN = 5;

    private SourceCompiler() {}

    /** Collects the compiled classes in memory, by name. */
    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> made = new TreeMap<>();

        InMemory(JavaFileManager usual) {
            super(usual);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///" + name.replace('.', '/') + ".class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                    made.put(name, bytes);
                    return bytes;
                }
            };
        }
    }

    /**
     * Compiles a source file and returns its classes by name.
     *
     * @param path further jars and class folders
     * @param beside a class whose jar is added to the class path
     * @throws InvalidProgramException with the compiler's errors
     */
    static Map<String, byte[]> compile(Path file, String text, List<Path> path, Class<?> beside) {
        String classPath = classPath(path, beside);
        String cache = System.getProperty(CompiledCache.PROPERTY);
        // The manifest of a user's jar may name further jars, whose changes the cache would not notice.
        if (cache == null || !path.isEmpty()) {
            return compile(file, text, classPath);
        }
        List<Path> jars =
                Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
        return new CompiledCache(Path.of(cache))
                .classes(file.getFileName() + "\n" + text, jars, () -> compile(file, text, classPath));
    }

    private static Map<String, byte[]> compile(Path file, String text, String classPath) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new InvalidProgramException(file.getFileName() + ": needs a JDK; this Java ("
                    + System.getProperty("java.home") + ") has no compiler");
        }
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        JavaFileObject source = new SimpleJavaFileObject(file.toUri(), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
        try (InMemory files =
                new InMemory(compiler.getStandardFileManager(diagnostics, null, StandardCharsets.UTF_8))) {
            List<String> options = List.of("-classpath", classPath, "-proc:none", "-Xlint:none", "-g", "-nowarn");
            if (!compiler.getTask(null, files, diagnostics, options, null, List.of(source))
                    .call()) {
                throw new InvalidProgramException(errorText(file, text, diagnostics.getDiagnostics()));
            }
            Map<String, byte[]> classes = new TreeMap<>();
            files.made.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the compiler's files", e);
        }
    }

    private static String classPath(List<Path> path, Class<?> beside) {
        Set<String> places = new LinkedHashSet<>();
        path.forEach(each -> places.add(each.toString()));
        places.add(System.getProperty("java.class.path"));
        for (Class<?> each : List.of(beside, egoist.protocol.fullview.Peer.class)) {
            CodeSource source = each.getProtectionDomain().getCodeSource();
            if (source != null) {
                try {
                    places.add(Path.of(source.getLocation().toURI()).toString());
                } catch (URISyntaxException e) {
                    throw new IllegalStateException(
                            "cannot read the location of Egoist's classes: " + source.getLocation(), e);
                }
            }
        }
        return String.join(File.pathSeparator, places);
    }

    /**
     * Formats the first few compiler errors, such as {@code MyPolicy.java:6:33: cannot find symbol}, each with its
     * source line.
     */
    private static String errorText(Path file, String text, List<Diagnostic<? extends JavaFileObject>> diagnostics) {
        List<String> lines = text.lines().toList();
        List<String> errors = new ArrayList<>();
        for (Diagnostic<? extends JavaFileObject> each : diagnostics) {
            if (each.getKind() != Diagnostic.Kind.ERROR) {
                continue;
            }
            String place = each.getLineNumber() > 0 ? ":" + each.getLineNumber() + ":" + each.getColumnNumber() : "";
            String message = each.getMessage(Locale.ROOT).strip().replaceAll("\\s*\\R\\s*", "; ");
            int line = (int) each.getLineNumber();
            errors.add(file.getFileName() + place + ": " + message
                    + (line > 0 && line <= lines.size()
                            ? "\n  " + line + " | " + lines.get(line - 1).stripTrailing()
                            : ""));
        }
        int more = errors.size() - MAX_ERRORS_SHOWN;
        return String.join("\n", errors.subList(0, Math.min(errors.size(), MAX_ERRORS_SHOWN)))
                + (more > 0 ? "\nand " + more + " more errors" : "");
    }
}
