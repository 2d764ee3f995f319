package egoist.sim.network.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.random.SplitMix64;
import egoist.sim.data.FileSummary;
import egoist.sim.data.format.StakeFile;
import egoist.sim.data.format.TableSettings;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.NameMatch;
import egoist.sim.network.NetworkDataException;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Shuffle;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the simulated peers over the hosts of a measured network, in proportion to a user's file that gives a
 * number of peers for each host or continent. Several peers may be placed on the same host.
 */
final class NodeCounts {
    static final String ASSIGN = "counts-assign";

    static final List<Parameter> PARAMETERS = TableSettings.prefixed(
            List.of(
                    Parameter.file(
                            "counts",
                            null,
                            "a table of nodes or regions and their counts, in proportion to which choose: virtual places the peers"),
                    TableSettings.column("counts-name", "nodes or regions in the file of counts"),
                    TableSettings.column("counts-value", "counts in that file"),
                    Parameter.choice(
                            ASSIGN,
                            NameMatch.AUTO,
                            List.of(NameMatch.AUTO, NameMatch.BY_NAME),
                            "by-name: skip the names in that file that the network lacks; auto: refuse them")),
            "counts-",
            "the file of counts");

    private final StakeFile read;
    /** For each row, the sum of the counts up to and including its own. */
    private final double[] sums;

    private final List<String> notes;

    /**
     * Matches the counts to the nodes.
     *
     * @param eligible the rows on which peers may be placed
     */
    NodeCounts(StakeFile read, String assign, PeerResolver nodes, int[] eligible) {
        this.read = read;
        NameMatch match = new NameMatch(
                read.file(),
                read.names(),
                nodes,
                NameMatch.Rules.of(assign, nodes).withKey(ASSIGN).withRegions());
        // Counts of other places cannot be assigned at random, and are refused below.
        int[] all = match.isByName() ? match.entries() : nodes.entries(List.of(), NumberMeaning.NODES, false);
        int[] entries = new int[all.length];
        Arrays.fill(entries, -1);
        IntStream.of(eligible).forEach(row -> entries[row] = all[row]);
        NamedShares shares = new NamedShares(read, entries);
        this.sums = shares.shares();
        for (int row = 1; row < sums.length; row++) {
            sums[row] += sums[row - 1];
        }
        if (!(sums[sums.length - 1] > 0)) {
            throw new NetworkDataException(read.file() + ": no node of the network has a count above 0; "
                    + (read.names().isEmpty()
                            ? "the file has no names"
                            : "the file has names such as '" + read.names().get(0) + "', and the network such as "
                                    + nodes.describe(0)));
        }
        this.notes = Stream.concat(
                        shares
                                .unused("counts", true)
                                .map(unused -> "no node gets " + unused + "; the peers are divided among the rest")
                                .stream(),
                        read.names().stream().anyMatch(PeerResolver::isRegion)
                                ? nodes
                                        .unlocated("nodes")
                                        .map(text -> text + ", so no count of a region includes them")
                                        .stream()
                                : Stream.empty())
                .toList();
    }

    /** Reads the file that the settings name; null if they name none. */
    static @Nullable StakeFile read(Parameters parameters) {
        String file = parameters.file("counts");
        if (file == null) {
            return null;
        }
        if (!parameters.choice("choose").equals("virtual")) {
            throw new NetworkDataException("'counts' needs 'choose: virtual'");
        }
        String name = TableSettings.given(parameters, "counts-name");
        String value = TableSettings.given(parameters, "counts-value");
        return StakeFile.counts(Path.of(file), TableSettings.selection(parameters, "counts-", name, null, value));
    }

    FileSummary summary() {
        return read.summary();
    }

    List<String> notes() {
        return notes;
    }

    /**
     * Draws the row of each peer. Systematic sampling gives each node its exact share rounded up or down, so a node
     * whose share is 0.1 peers gets one peer for a tenth of the seeds.
     */
    int[] draw(int peers, SplitMix64 random) {
        double total = sums[sums.length - 1];
        double offset = random.nextDouble();
        int[] rows = new int[peers];
        int row = 0;
        for (int peer = 0; peer < peers; peer++) {
            double position = (peer + offset) / peers * total;
            while (sums[row] <= position && sums[row] < total) {
                row++;
            }
            rows[peer] = row;
        }
        return new Shuffle(rows).draw(peers, random);
    }
}
