package egoist.sim.wiring;

import egoist.config.Nearest;
import egoist.protocol.annotation.Internal;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.sim.data.DataException;
import egoist.sim.data.LinkFile;
import egoist.sim.data.LinkFile.Ends;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A policy that keeps fixed links from a file, so that an overlay built by other means can be compared with policies.
 * The instance from the registry only holds the file; {@link #in} selects the links for one world.
 *
 * @hidden
 */
@Internal
public final class FixedWirings implements WiringPolicy {
    private static final List<Parameter> PARAMETERS = List.of(
            Parameter.file("file", null, "the links: wirings.csv of a run, any table with columns from,to, or GraphML"),
            Parameter.text("of", "", "the policy whose links to use, if the file has several"));

    private final LinkFile links;
    private final String of;
    private final boolean bothWays;
    private final Wiring @Nullable [] wirings;

    private FixedWirings(LinkFile links, String of, Wiring @Nullable [] wirings) {
        this.links = links;
        this.of = of;
        this.bothWays = links.links().entrySet().stream()
                .filter(entry -> of.isEmpty() || entry.getKey().get(0).equalsIgnoreCase(of))
                .anyMatch(entry -> entry.getValue().stream().anyMatch(Ends::bothWays));
        this.wirings = wirings;
    }

    /** Returns a new registry with the given policies and this one. */
    public static Registry<WiringPolicy> besides(Registry<WiringPolicy> policies) {
        Registry<WiringPolicy> all = new Registry<>(policies.kind());
        policies.entries()
                .forEach(entry -> all.add(entry.name(), entry.description(), entry.parameters(), entry.factory()));
        return all.add("wirings", "fixed links from a file", PARAMETERS, FixedWirings::read);
    }

    private static FixedWirings read(Parameters parameters) {
        String file = parameters.file("file");
        if (file == null) {
            throw new IllegalArgumentException("'file' must be given: the links, such as wirings.csv of a run");
        }
        return new FixedWirings(LinkFile.read(Path.of(file)), parameters.text("of"), null);
    }

    /**
     * The setting for which links are requested. It selects the rows of a file that covers several settings.
     *
     * @param degree k
     * @param names the name of each peer's place; an empty string if unknown
     * @hidden
     */
    @Internal
    public record Wanted(String metric, int degree, int seed, List<String> names) {
        /** Returns the values that the file's columns metric, n, k and seed must have. */
        private List<String> values() {
            return List.of(metric, Integer.toString(names.size()), Integer.toString(degree), Integer.toString(seed));
        }
    }

    /**
     * Returns a policy that keeps the file's links for one world (the network of one seed).
     *
     * @throws DataException if the file has no links for that world, or has links that the world's peers cannot have
     */
    public FixedWirings in(Wanted wanted) {
        List<List<Integer>> targets = new ArrayList<>();
        boolean[] known = new boolean[wanted.names.size()];
        wanted.names.forEach(name -> targets.add(new ArrayList<>()));
        for (Ends link : chosen(wanted)) {
            int from = peer(link.from(), link, wanted.names);
            int to = peer(link.to(), link, wanted.names);
            known[from] = true;
            known[to] = true;
            if (from == to) {
                throw new DataException(link.place() + ": peer " + link.from() + " has a link to itself");
            }
            if (!targets.get(from).contains(to)) {
                targets.get(from).add(to);
            }
            if (targets.get(from).size() > degree(wanted.degree, known.length, from)) {
                throw new DataException(link.place() + ": peer " + link.from() + " has more than k = " + wanted.degree
                        + " links"
                        + (bothWays ? ", each of which counts twice because it is used in both directions" : "")
                        + (links.columns().contains("k") ? "" : "; increase k"));
            }
        }
        Wiring[] all = new Wiring[known.length];
        for (int peer = 0; peer < known.length; peer++) {
            if (!known[peer]) {
                String name = wanted.names.get(peer);
                throw DataException.in(
                        links.file(),
                        "has no link of peer " + peer + (name.isEmpty() ? "" : " (" + name + ")") + ", of "
                                + known.length + " peers");
            }
            all[peer] = Wiring.of(targets.get(peer).stream()
                    .mapToInt(Integer::intValue)
                    .sorted()
                    .toArray());
        }
        return new FixedWirings(links, of, all);
    }

    /**
     * Returns whether the file identifies peers by number and has no seed column, so that the same numbered links
     * apply to the network of every seed.
     */
    public boolean sameNumbersForAllSeeds() {
        return !links.columns().contains("seed")
                && links.links().values().stream()
                        .flatMap(List::stream)
                        .allMatch(link -> link.from().matches("[0-9]+"));
    }

    /** Returns the links of the file that belong to the requested setting. */
    private List<Ends> chosen(Wanted wanted) {
        Map<List<String>, List<Ends>> left = links.links();
        List<String> values = wanted.values();
        for (int column = 1; column < LinkFile.SETTING.size(); column++) {
            String name = LinkFile.SETTING.get(column);
            if (links.columns().contains(name)) {
                left = where(left, column, values.get(column - 1), name + " = ");
            }
        }
        if (!of.isEmpty()) {
            left = where(left, 0, of, "policy ");
        } else if (left.size() > 1) {
            throw DataException.in(
                    links.file(),
                    "has links of several policies: select one with 'of' from " + String.join(", ", values(left, 0)));
        }
        return left.values().iterator().next();
    }

    private Map<List<String>, List<Ends>> where(
            Map<List<String>, List<Ends>> all, int column, String value, String what) {
        Map<List<String>, List<Ends>> found = all.entrySet().stream()
                .filter(entry -> entry.getKey().get(column).equalsIgnoreCase(value))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        if (found.isEmpty()) {
            throw DataException.in(
                    links.file(),
                    "has no links of " + what + value + ", only of " + String.join(", ", values(all, column)));
        }
        return found;
    }

    private static Set<String> values(Map<List<String>, List<Ends>> of, int column) {
        return of.keySet().stream().map(key -> key.get(column)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the id of the peer with the given number or place name. */
    private static int peer(String called, Ends link, List<String> names) {
        if (called.matches("[0-9]{1,9}") && Integer.parseInt(called) < names.size()) {
            return Integer.parseInt(called);
        }
        int found = -1;
        for (int peer = 0; peer < names.size(); peer++) {
            if (names.get(peer).equalsIgnoreCase(called)) {
                if (found >= 0) {
                    throw new DataException(link.place() + ": several peers are called '" + called
                            + "'; use their numbers, from 0 to " + (names.size() - 1));
                }
                found = peer;
            }
        }
        if (found < 0) {
            throw new DataException(link.place() + ": there is no peer '" + called + "'; peers have numbers from 0 to "
                    + (names.size() - 1)
                    + Nearest.of(called, names)
                            .map(near -> "; did you mean '" + near + "'?")
                            .orElse(names.get(0).isEmpty() ? "" : " and names like '" + names.get(0) + "'"));
        }
        return found;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        Wiring[] all = wirings;
        if (all == null) {
            throw new IllegalStateException("links from a file need a world, but none was given");
        }
        if (problem.self() >= all.length) {
            return Wiring.EMPTY;
        }
        boolean[] may = problem.mayLink();
        Wiring own = all[problem.self()];
        for (int neighbour : own.toArray()) {
            if (!may[neighbour]) {
                own = own.without(neighbour);
            }
        }
        return own;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public LinkUse linkUse() {
        return bothWays ? LinkUse.BOTH_WAYS : LinkUse.ONE_WAY;
    }

    @Override
    public boolean followsMembershipAlone() {
        return true;
    }
}
