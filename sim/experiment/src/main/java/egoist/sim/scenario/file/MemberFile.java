package egoist.sim.scenario.file;

import egoist.protocol.policy.runtime.HiddenMembers;
import egoist.sim.data.DataFile;
import egoist.sim.data.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a file {@code NAME.members.csv}, which describes the members of a real overlay: the neighbour
 * selection policy that each member runs, and whether it is behind a NAT. The file lies beside the measured delays in
 * {@code NAME.csv}. {@link egoist.io.MemberTable} writes it.
 *
 * @param policies the policy of each member that states one
 * @param reach how many members are behind a NAT or firewall, and how many are reachable
 * @param partialViews whether the overlay has {@code protocol.view: partial}
 */
public record MemberFile(Path file, List<Policy> policies, HiddenMembers reach, boolean partialViews) {
    /** A policy as a member has configured it. */
    public record Policy(String name, Map<String, String> options, int degree) {}

    /**
     * Returns nothing if there is no such file, or if it is some other table.
     *
     * @throws egoist.sim.input.DataException if a row is malformed
     */
    public static Optional<MemberFile> read(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (Table table = new Table(DataFile.of(file))) {
            Table.Row header = header(table, "policy", "k");
            if (header == null) {
                return Optional.empty();
            }
            List<Policy> policies = new ArrayList<>();
            int hidden = 0;
            int open = 0;
            boolean partial = false;
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                if (row.isRemark(0)) {
                    continue;
                }
                String flag = cell(header, row, "hidden").toLowerCase(Locale.ROOT);
                if (Set.of("true", "yes", "1").contains(flag)) {
                    hidden++;
                } else if (Set.of("false", "no", "0", "").contains(flag)) {
                    open++;
                } else {
                    throw row.wrong(header.column("hidden"), "'hidden' must be true or false, not '" + flag + "'");
                }
                partial |= cell(header, row, "view").equals("partial");
                if (!cell(header, row, "policy").isEmpty()) {
                    policies.add(policy(header, row));
                }
            }
            return Optional.of(new MemberFile(file, policies, new HiddenMembers(hidden, open), partial));
        }
    }

    /** Skips to the first row that has all these headings; null if none has. */
    public static Table.@Nullable Row header(Table table, String... headings) {
        for (Table.Row row = table.next(); row != null; row = table.next()) {
            if (Stream.of(headings).map(row::column).allMatch(column -> column >= 0)) {
                return row;
            }
        }
        return null;
    }

    private static String cell(Table.Row header, Table.Row row, String column) {
        return header.column(column) < 0 ? "" : row.text(header.column(column)).strip();
    }

    private static Policy policy(Table.Row header, Table.Row row) {
        double degree = row.number(header.column("k"));
        if (!(degree >= 1 && degree == Math.rint(degree))) {
            throw row.wrong(header.column("k"), "k must be a whole number of at least 1");
        }
        Map<String, String> options = new TreeMap<>();
        for (String option : cell(header, row, "options").split("\\s+")) {
            String[] parts = option.split("=", 2);
            if (!option.isEmpty()) {
                options.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        return new Policy(cell(header, row, "policy"), options, (int) degree);
    }

    /** Returns the policy that most members run. */
    public Optional<Policy> running() {
        return policies.stream().distinct().max(Comparator.comparingInt(this::followers));
    }

    public int followers(Policy policy) {
        return Collections.frequency(policies, policy);
    }
}
