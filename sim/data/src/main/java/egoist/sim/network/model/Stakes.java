package egoist.sim.network.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.random.SplitMix64;
import egoist.sim.data.FileSummary;
import egoist.sim.data.NeededSettings;
import egoist.sim.data.Selection;
import egoist.sim.data.format.PeerFile;
import egoist.sim.data.format.StakeFile;
import egoist.sim.data.format.TableSettings;
import egoist.sim.network.NameMatch;
import egoist.sim.network.NodeValues;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.PeerWeights;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each simulated peer a weight, which says how much the other peers value reaching it. The weights come from a
 * user's file of <em>stakes</em>, such as the tokens held by a blockchain's validators. Scenario files select this
 * weighting by the name {@code stake}.
 *
 * <p>The file can name the host or continent that holds each stake. Alternatively, the stakes are assigned to random
 * peers. In both cases the weights can differ from one random seed to the next, so callers must get them from
 * {@link #placed}. Without a file, the stakes come from the scenario's table of peers.
 */
public final class Stakes implements Preference, NameMatch.Source {
    private static final int UNLISTED = -1;
    private static final List<Parameter> PARAMETERS = TableSettings.after(List.of(
            Parameter.file("file", null, "a table of names and stakes, in any scale; by default the table of 'peers'"),
            TableSettings.column("name", "names"),
            TableSettings.column("value", "stakes"),
            NameMatch.ASSIGN,
            Parameter.choice(
                    "unlisted",
                    "error",
                    List.of("error", "zero"),
                    "what applies to a peer that gets no stake from the file")));

    private final Parameters parameters;

    /** Null until {@link #from} gives a model without a file its table. */
    private final @Nullable StakeFile stakes;

    /** Whether the stakes come from the table of peers, and so are in the order of the peers. */
    private final boolean byRow;

    private final String assign;
    private final boolean unlistedAllowed;

    private Stakes(Parameters parameters, @Nullable PeerFile table) {
        String file = parameters.file("file");
        this.parameters = parameters;
        this.byRow = file == null;
        this.assign = parameters.choice("assign");
        this.unlistedAllowed = parameters.choice("unlisted").equals("zero");
        if (file != null) {
            this.stakes = NeededSettings.read(
                    Path.of(file),
                    more -> read(Path.of(file), parameters.withDefaults(more), !assign.equals(NameMatch.RANDOM)));
        } else {
            this.stakes =
                    table == null ? null : table.stakes(TableSettings.given(parameters, "value"), unlistedAllowed);
        }
    }

    /**
     * Returns a model that has its stakes: this one if it names a file, and otherwise one that reads the table of peers.
     *
     * @param table null if the scenario has none
     * @throws RefusalException if neither has the stakes
     */
    public Stakes from(@Nullable PeerFile table) {
        if (!byRow) {
            return this;
        }
        if (table == null) {
            throw new RefusalException(
                    "'file' must be given, a table of names and stakes, unless 'peers' names a table");
        }
        if (!assign.equals(NameMatch.AUTO)
                || !TableSettings.selection(parameters, TableSettings.given(parameters, "name"), null, null)
                        .equals(Selection.AUTO)) {
            throw new RefusalException(
                    "only 'value' and 'unlisted' apply to the table of 'peers'; the other settings need a 'file'");
        }
        return new Stakes(parameters, table);
    }

    private StakeFile read() {
        return Objects.requireNonNull(stakes, "the stakes need the table of peers");
    }

    private static StakeFile read(Path file, Parameters parameters, boolean byName) {
        String name = TableSettings.given(parameters, "name");
        String value = TableSettings.given(parameters, "value");
        return StakeFile.read(file, TableSettings.selection(parameters, name, null, value), byName);
    }

    /** Adds this model to the registry, and returns the registry. */
    public static Registry<Preference> addTo(Registry<Preference> registry) {
        return registry.add(
                "stake",
                "a stake for each peer, such as its tokens or mining power, which weights it as a target, as the source of messages and in the shares of propagation",
                PARAMETERS,
                parameters -> new Stakes(parameters, null));
    }

    /** Describes how the file was read. */
    public FileSummary summary() {
        return read().summary();
    }

    @Override
    public int[] weights(int self, int[] members, int ids) {
        throw new IllegalStateException("stakes need a network, but none was given");
    }

    /**
     * Returns the weights of the peers of one network. Peers that match the same name share its stake equally.
     *
     * @throws IllegalArgumentException if the file does not fit the network
     */
    public PeerWeights placed(PeerResolver peers, SeedStreams seeds) {
        double[] weights = shares(peers, seeds).shares();
        if (Arrays.stream(weights).noneMatch(weight -> weight > 0)) {
            throw new RefusalException(
                    "for one of the seeds, none of the " + peers.count() + " peers has a stake above 0 in " + file());
        }
        return PeerWeights.of(weights);
    }

    /** Returns a note if some of the file's stake belongs to no peer, which may also be due to a misspelt name. */
    public Optional<String> unused(PeerResolver peers, SeedStreams seeds) {
        return shares(peers, seeds)
                .unused("stakes", !names(peers).isEmpty())
                .map(unused -> "with " + peers.count() + " peers and the first seed, no peer gets " + unused
                        + "; shares of the stake refer to the rest");
    }

    /** Returns the names by which stakes are assigned; empty if they are assigned at random or by row. */
    public List<String> names(PeerResolver peers) {
        return !byRow && match(peers).isByName() ? read().names() : List.of();
    }

    /** Returns the name of the file. */
    public String file() {
        return String.valueOf(read().file().getFileName());
    }

    private NamedShares shares(PeerResolver peers, SeedStreams seeds) {
        if (byRow) {
            return new NamedShares(read(), IntStream.range(0, peers.count()).toArray());
        }
        NameMatch match = match(peers);
        return new NamedShares(read(), match.isByName() ? named(match, peers) : shuffled(peers.count(), seeds));
    }

    @Override
    public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
        return byRow ? Optional.empty() : Optional.of(match(peers));
    }

    private NameMatch match(PeerResolver peers) {
        return new NameMatch(
                read().file(),
                read().names(),
                peers,
                NameMatch.Rules.of(assign, peers).withRegions());
    }

    private int[] shuffled(int peers, SeedStreams seeds) {
        int listed = read().stakes().length;
        if (listed < peers && !unlistedAllowed) {
            throw new RefusalException(file() + " has " + listed + " stakes for " + peers
                    + " peers; set 'unlisted: zero' to give the others no stake");
        }
        int[] entries = IntStream.range(0, Math.max(listed, peers))
                .map(entry -> entry < listed ? entry : UNLISTED)
                .toArray();
        SplitMix64 draws = seeds.random("stakes");
        for (int peer = 0; peer < peers; peer++) {
            int other = draws.nextInt(peer, entries.length);
            int held = entries[peer];
            entries[peer] = entries[other];
            entries[other] = held;
        }
        return Arrays.copyOf(entries, peers);
    }

    private int[] named(NameMatch match, PeerResolver peers) {
        int[] entries = match.entries();
        for (int peer = 0; peer < entries.length && !unlistedAllowed; peer++) {
            if (entries[peer] == UNLISTED) {
                throw new RefusalException(file() + " " + NodeValues.lacks("stake", peers, peer, read().names())
                        + "; set 'unlisted: zero' to give such peers no stake");
            }
        }
        return entries;
    }
}
