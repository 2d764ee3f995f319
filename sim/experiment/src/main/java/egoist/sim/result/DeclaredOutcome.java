package egoist.sim.result;

import egoist.sim.measure.MeasureLabels;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The declaration of one built-in quantity that the simulator reports, from {@link StandardResults} or the resource
 * {@code outcomes.txt}.
 * It gives the quantity's title and unit, and says whether higher or lower values are better.
 *
 * @param source what produces the quantity, such as {@code churn} or an application
 * @param name {@code name[:at]}, with the placeholders of the file
 * @param showsAt whether the title must show the value of {@code at}, because other values have the same title
 * @param omits {@code 0} if a run omits the quantity when it is 0, or the name of the share that the mean leaves out,
 *     or empty
 * @param worst what the values that the mean leaves out count as; empty if that is unknown
 */
public record DeclaredOutcome(
        String source,
        String name,
        Pattern pattern,
        String unit,
        String better,
        String title,
        boolean showsAt,
        String omits,
        String worst) {

    static final List<DeclaredOutcome> ALL = read();

    /** Returns the declaration of an outcome, if it has one. */
    static Optional<DeclaredOutcome> find(String name) {
        String plain = MeasureLabels.plain(name);
        return ALL.stream()
                .filter(each -> each.pattern.matcher(plain).matches())
                .findFirst();
    }

    boolean moreIsBetter() {
        return better.equals("more");
    }

    private static List<DeclaredOutcome> read() {
        List<DeclaredOutcome> all = new ArrayList<>(StandardResults.outcomes());
        try (InputStream in = Objects.requireNonNull(DeclaredOutcome.class.getResourceAsStream("outcomes.txt"))) {
            String source = "";
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith("[")) {
                    source = line.substring(1, line.length() - 1);
                } else if (!line.isEmpty() && !line.startsWith("//")) {
                    add(source, line.split(" *\\| *", -1), all);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(all);
    }

    private static void add(String source, String[] fields, List<DeclaredOutcome> all) {
        for (String at : fields[1].split(" ", -1)) {
            String name = fields[0] + (at.equals("-") ? "" : ":" + at);
            Pattern pattern =
                    Pattern.compile(name.replaceAll("\\*|POLICY|GROUP", ".+").replace("#", "([0-9.]+)"));
            boolean showsAt = !at.matches("-|all") && fields[1].matches(".* .*|\\*|POLICY|.*GROUP");
            all.add(new DeclaredOutcome(
                    source,
                    name,
                    pattern,
                    fields[2],
                    fields[3],
                    fields[4],
                    showsAt,
                    fields.length > 5 ? fields[5] : "",
                    fields.length > 6 ? fields[6] : ""));
        }
    }
}
