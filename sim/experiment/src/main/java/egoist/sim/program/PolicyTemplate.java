package egoist.sim.program;

import egoist.protocol.parameter.RefusalException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import javax.lang.model.SourceVersion;

/**
 * Provides the example source code that {@code egoist sim init} writes for users to edit. There is a neighbour
 * selection policy and a rule for forwarding messages, each in Python and in Java.
 */
public final class PolicyTemplate {
    private PolicyTemplate() {}

    /**
     * Returns whether the file's extension is that of a policy ({@code .py} or {@code .java}) rather than a scenario.
     */
    public static boolean isPolicy(Path file) {
        return file.toString().endsWith(".py") || file.toString().endsWith(".java");
    }

    /**
     * Returns the template in the language of the file's extension. A Java class is named after the file.
     *
     * @throws IllegalArgumentException if the name of a Java file is not a valid class name
     */
    public static String text(Path file) {
        return text(file, "policy", "MyPolicy");
    }

    /** Returns the template of a forwarding rule, like {@link #text(Path)}. */
    public static String ruleText(Path file) {
        return text(file, "rule", "MyRule");
    }

    private static String text(Path file, String template, String example) {
        String name = String.valueOf(file.getFileName());
        if (name.endsWith(".py")) {
            return read(template + ".py.txt");
        }
        String type = name.substring(0, name.length() - ".java".length());
        if (!SourceVersion.isName(type) || type.contains(".")) {
            throw new RefusalException(
                    "'" + type + "' cannot be the name of a class; use a name such as " + example + ".java");
        }
        return read(template + ".java.txt").replaceAll("\\b" + example + "\\b", Matcher.quoteReplacement(type));
    }

    private static String read(String resource) {
        try (InputStream in = PolicyTemplate.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("missing resource " + resource);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }
}
