package egoist.sim.network;

import egoist.config.Nearest;
import egoist.sim.input.DataException;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A file that must have a value for every peer's node, such as its load or its row of bandwidths. {@link NameMatch}
 * matches its names. A file that has no names, or only numbers its rows, is in the order of the network's nodes.
 *
 * @param what the name of a value, for messages
 * @param names the name of each entry; empty if the file has none
 * @param size the number of entries
 * @param assign the value of {@link NameMatch#ASSIGN}; null if the file has no such setting
 */
public record NodeValues(
        Path file,
        String what,
        List<String> names,
        int size,
        @Nullable String assign) implements NameMatch.Source {
    @Override
    public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
        String given = Objects.requireNonNullElse(assign, NameMatch.AUTO);
        NameMatch.Rules rules = NameMatch.Rules.of(given, peers);
        NameMatch match = new NameMatch(file, names, peers, rules);
        int nodes = peers.nodes().places().size();
        // If every node has its value, further names can do no harm.
        boolean covers = peers.nodes().measured() && match.found() >= nodes;
        boolean numbered = names.isEmpty() || (!covers && countsRows() && (!peers.hasNames() || size == nodes));
        if (numbered && !given.equals(NameMatch.RANDOM)) {
            return Optional.empty();
        }
        return Optional.of(covers || assign == null ? new NameMatch(file, names, peers, rules.withKey(null)) : match);
    }

    public Optional<NameMatch> match(PeerResolver peers) {
        return match(peers, new BitSet());
    }

    private boolean countsRows() {
        int first = PeerResolver.number(names.get(0));
        return (first == 0 || first == 1)
                && IntStream.range(0, names.size()).allMatch(row -> PeerResolver.number(names.get(row)) == first + row);
    }

    /**
     * Returns the entry of each peer.
     *
     * @throws DataException if a peer has none
     */
    public int[] entries(PeerResolver peers, SeedStreams seeds) {
        NameMatch match = match(peers).orElse(null);
        if (match != null && !match.isByName()) {
            if (size < peers.count()) {
                throw DataException.in(
                        file,
                        "names other machines than the network, and has only " + size + " for " + peers.count()
                                + " peers");
            }
            return new Shuffle(size).draw(peers.count(), seeds.random("assigned " + what));
        }
        if (match == null && size != peers.count() && !peers.place(0).site().isEmpty()) {
            throw DataException.in(
                    file,
                    "has no names, and " + size + " rows for the table's " + peers.count()
                            + " peers; name the peers or their places");
        }
        int[] entries = match == null
                ? IntStream.range(0, peers.count()).map(peers::row).toArray()
                : match.entries();
        for (int peer = 0; peer < entries.length; peer++) {
            if (entries[peer] >= size) {
                throw DataException.in(
                        file,
                        "has " + size + " rows, but peer " + peer + " sits on row " + entries[peer]
                                + " (from 0) of the network");
            }
            if (entries[peer] < 0) {
                throw DataException.in(file, lacks(what, peers, peer, names));
            }
        }
        return entries;
    }

    /** Returns the message for a file that has no entry for a peer. */
    public static String lacks(String what, PeerResolver peers, int peer, List<String> names) {
        String name = peers.place(peer).name();
        return "has no " + what + " for the node " + peers.describe(peer)
                + Nearest.of(name, name.isEmpty() ? List.of() : names)
                        .map(near -> "; its nearest name is '" + near + "'")
                        .orElse("");
    }
}
