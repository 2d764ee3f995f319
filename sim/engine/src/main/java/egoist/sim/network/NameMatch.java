package egoist.sim.network;

import egoist.config.ErrorWording;
import egoist.protocol.parameter.Parameter;
import egoist.sim.input.DataException;
import egoist.sim.input.NumberMeaning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the names in a user's file, such as a list of links or outages, to the nodes of a simulated network. The same
 * rule applies to every kind of file:
 *
 * <ul>
 *   <li>If all names are found, the file is matched by name.
 *   <li>If none is, the file describes other machines, and the caller assigns them to random peers. A new study on
 *       the user's own network must ask for that; see {@link #noneFound}.
 *   <li>If only some are, the file is refused until the setting {@code assign} chooses.
 * </ul>
 *
 * <p>A name finds the node that has it as its name, its id or in any other column. A number is a row or a peer id only if the
 * network has no names, or if the caller says so. A node that the network leaves out is found, but has no peers.
 */
public final class NameMatch {
    public static final String AUTO = "auto";
    public static final String BY_NAME = "by-name";
    public static final String RANDOM = "random";

    /** Declares the setting that overrides the rule. */
    public static final Parameter ASSIGN = Parameter.choice(
            "assign",
            AUTO,
            List.of(AUTO, BY_NAME, RANDOM),
            "by-name: skip the names that the network lacks; random: each seed gives the file's nodes to random peers;"
                    + " auto: by name; if no name is found, at random unless the network is your own file with names");

    private static final int MAX_LISTED = 5;

    /** A model whose data file names nodes. */
    public interface Source {
        /**
         * Matches the file to one network; empty if the model has no such file.
         *
         * @param members the peers that follow the model
         */
        Optional<NameMatch> match(PeerResolver peers, BitSet members);
    }

    /**
     * Says how the names of one file are matched.
     *
     * @param assign the value of {@link #ASSIGN}
     * @param key the name of that setting; null if the file has none, so that unknown names are skipped
     * @param numbers what a number means that is no name or id; null if it means nothing
     * @param regions whether the name of a region stands for the nodes in it
     */
    public record Rules(
            String assign, @Nullable String key, @Nullable NumberMeaning numbers, boolean regions) {
        /** Returns the usual rules for a network. */
        public static Rules of(String assign, PeerResolver peers) {
            return new Rules(assign, ASSIGN.name(), peers.hasNames() ? null : NumberMeaning.NODES, false);
        }

        public Rules withKey(@Nullable String other) {
            return new Rules(assign, other, numbers, regions);
        }

        public Rules withNumbers(@Nullable NumberMeaning meaning) {
            return new Rules(assign, key, meaning, regions);
        }

        public Rules withRegions() {
            return new Rules(assign, key, numbers, true);
        }
    }

    private final Path file;
    private final List<String> names;
    private final PeerResolver peers;
    private final Rules rules;
    private final NumberMeaning meaning;
    private final List<String> unknown;
    private final List<String> consequences;

    /** @param names the name of each entry of the file */
    public NameMatch(Path file, List<String> names, PeerResolver peers, Rules rules) {
        this(file, names, peers, rules, List.of());
    }

    private NameMatch(Path file, List<String> names, PeerResolver peers, Rules rules, List<String> consequences) {
        this.consequences = consequences;
        this.file = file;
        this.names = names;
        this.peers = peers;
        this.rules = rules;
        this.meaning = Objects.requireNonNullElse(rules.numbers, NumberMeaning.NODES);
        this.unknown = names.stream().filter(name -> !finds(name)).toList();
    }

    /** Returns a copy whose {@link #note} also says what follows from the nodes that are not used. */
    public NameMatch noting(List<String> clauses) {
        return new NameMatch(file, names, peers, rules, clauses);
    }

    public Path file() {
        return file;
    }

    /** Returns what the file's numbers stand for. */
    public NumberMeaning meaning() {
        return meaning;
    }

    /** Returns the number of the file's names that are found. */
    public int found() {
        return names.size() - unknown.size();
    }

    public boolean finds(String name) {
        return (rules.numbers == null ? peers.isNameOrId(name) : peers.exists(name, meaning)) || isRegion(name);
    }

    private boolean isRegion(String name) {
        return rules.regions && PeerResolver.isRegion(name);
    }

    public boolean isLeftOut(String name) {
        return peers.isLeftOut(name, meaning);
    }

    /** Returns whether a node is left out only because it has no place, so that it still joins its neighbours. */
    public boolean isJunction(String name) {
        return isLeftOut(name) && peers.isJunction(name);
    }

    /** Returns whether the file is matched by name, unless it is refused. */
    public boolean mayBeByName() {
        return rules.assign.equals(AUTO) ? isAnyKnown() : rules.assign.equals(BY_NAME);
    }

    /** Returns whether the file goes to random peers although no setting asks for that. */
    public boolean isRandomByDefault() {
        return rules.assign.equals(AUTO) && !isAnyKnown();
    }

    /** Returns the refusal of a file that would go to random peers unasked, although the network names its nodes. */
    public Optional<String> noneFound() {
        if (!isRandomByDefault() || !peers.hasNames()) {
            return Optional.empty();
        }
        List<String> ofNetwork = peers.nodes().places().stream()
                .map(Place::name)
                .filter(name -> !name.isEmpty())
                .toList();
        return Optional.of(file.getFileName() + " names no node of the network: it has "
                + (names.isEmpty() ? "no names" : listed(names)) + ", and the network has " + listed(ofNetwork)
                + "; use the network's names"
                + (rules.key == null
                        ? ""
                        : ", or set '" + rules.key + ": " + RANDOM
                                + "' beside its 'file' to give its nodes to random peers"));
    }

    private boolean isAnyKnown() {
        return found() > 0 || unknown.stream().anyMatch(peers::isSharedLabel);
    }

    /**
     * Returns whether the file is matched by name, rather than at random.
     *
     * @throws DataException if it is unclear whether the file is about this network
     */
    public boolean isByName() {
        if (!mayBeByName()) {
            return false;
        }
        if (!isAnyKnown()) {
            throw DataException.in(
                    file,
                    (names.isEmpty()
                                    ? "has no names"
                                    : "has names such as '" + ErrorWording.excerpt(names.get(0)) + "'")
                            + ", but the network has nodes such as " + peers.describe(0));
        }
        if (rules.assign.equals(AUTO) && !unknown.isEmpty() && rules.key != null) {
            throw DataException.in(
                    file,
                    "the network lacks " + unknown.size() + " of its " + ErrorWording.count(names.size(), "name") + ": "
                            + listed(unknown) + "; " + hint(unknown.get(0)) + "; set '" + rules.key + ": " + BY_NAME
                            + "' to skip them"
                            + (rules.key.equals(ASSIGN.name())
                                    ? ", or '" + rules.key + ": " + RANDOM + "' if the file is about other machines"
                                    : ""));
        }
        return true;
    }

    private String hint(String name) {
        return peers.isSharedLabel(name)
                ? "several nodes have the label '" + ErrorWording.excerpt(name) + "', so write the id"
                : peers.allowed(name);
    }

    private static String listed(List<String> some) {
        return ErrorWording.list(some, MAX_LISTED);
    }

    /**
     * Returns for each peer the index of the name that stands for its node, or -1.
     *
     * @throws DataException if two names stand for one node
     */
    public int[] entries() {
        // In the same order, even nodes that share a name can be told apart.
        if (peers.nodes().measured()
                && names.equals(peers.nodes().places().stream().map(Place::name).toList())) {
            return IntStream.range(0, peers.count()).map(peers::row).toArray();
        }
        Map<Integer, String> holders = new HashMap<>();
        for (String name : names) {
            int[] found = finds(name) && !rules.regions ? peers.peers(name, meaning) : new int[0];
            String other = found.length == 0 ? null : holders.put(found[0], name);
            if (other != null) {
                throw DataException.in(file, "names one node twice: " + listed(List.of(other, name)));
            }
        }
        return peers.entries(names.stream().map(name -> finds(name) ? name : "").toList(), meaning, rules.regions);
    }

    /** Says what a user may not expect: that the file was assigned at random, or that some of its nodes are not used. */
    public Optional<String> note() {
        if (!mayBeByName()) {
            return Optional.of("none is found in the network, so each seed gives the file's nodes to random peers")
                    .filter(note -> isRandomByDefault());
        }
        List<String> leftOut = names.stream().filter(this::isLeftOut).toList();
        List<String> parts = new ArrayList<>();
        if (!leftOut.isEmpty()) {
            parts.add(leftOut.size() + " left out as in the network (" + listed(leftOut) + ")");
        }
        if (!unknown.isEmpty()) {
            parts.add(unknown.size() + " skipped that the network lacks (" + listed(unknown) + ")");
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", and ", parts)
                        + consequences.stream().map(clause -> "; " + clause).collect(Collectors.joining()));
    }
}
