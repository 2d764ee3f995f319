package egoist.sim.network;

import egoist.protocol.policy.preference.Preference;
import egoist.protocol.policy.preference.TablePreference;
import egoist.sim.input.NumberMeaning;
import egoist.sim.random.SeedStreams;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Applies a user's table of preference weights, which say how important each destination is to a peer, to the peers of
 * a simulated network. Each random seed may place the peers on different hosts, so the table's entries are matched to
 * hosts, as {@link NodeValues} describes. Only if a table has no names, and not as many entries as the network has
 * hosts, does entry i belong to the peer with id i.
 */
public record NodePreference(TablePreference table, NodeValues nodes) implements Preference, NameMatch.Source {
    /**
     * Returns the preference weights on the assumption that the table's entries are in order of peer id. Use
     * {@link #placed} instead once it is known on which measured node each peer is placed.
     */
    @Override
    public int[] weights(int self, int[] members, int ids) {
        return table.weights(self, members, ids);
    }

    /**
     * Returns the preferences of the peers of one network.
     *
     * @throws IllegalArgumentException if the table names only some of the nodes
     */
    public Preference placed(PeerResolver peers, SeedStreams seeds) {
        return isByPeerId(peers) ? table : table.assigned(nodes.entries(peers, seeds));
    }

    @Override
    public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
        return nodes.match(peers);
    }

    private boolean isByPeerId(PeerResolver peers) {
        return nodes.names().isEmpty()
                && !(peers.nodes().measured()
                        && nodes.size() == peers.nodes().places().size());
    }

    /** Returns a note if the table's entries could stand for other peers than they are taken for. */
    public Optional<String> note(PeerResolver peers) {
        boolean inOrder = IntStream.range(0, peers.count()).allMatch(peer -> peers.row(peer) == peer);
        if (isByPeerId(peers) && !inOrder) {
            return Optional.of("the weights in " + nodes.file().getFileName()
                    + " refer to peer ids, but each seed places the peers differently; to assign them to nodes,"
                    + " name the nodes in the file, list all "
                    + peers.nodes().places().size()
                    + ", or set 'network.latency.choose: first'");
        }
        return nodes.match(peers)
                .filter(NameMatch::isByName)
                .flatMap(match -> peers.ambiguity(nodes.names(), NumberMeaning.NODES))
                .map(text -> "the numbers in " + nodes.file().getFileName() + " " + text);
    }
}
