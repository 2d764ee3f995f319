package egoist.sim.policy;

import egoist.protocol.policy.WiringPolicy;
import egoist.sim.data.FileSummary;
import egoist.sim.network.NameMatch;
import egoist.sim.network.PeerResolver;
import egoist.sim.random.SeedStreams;
import java.util.List;
import java.util.Optional;

/**
 * A neighbour selection policy that reads the peers' links from a file instead of computing them. Before each
 * simulation, the nodes that the file names must be matched to the peers of the simulated network.
 */
public interface LinksFromFile extends NameMatch.Source {
    /** Describes how the file was read. */
    FileSummary summary();

    /** Returns the values of k that the file states, or else its mean number of directed links per node, rounded. */
    List<Integer> meanDegrees();

    /** Returns lines that show the first nodes and links. */
    List<String> preview();

    /**
     * Returns a policy that keeps the file's links for the network of one seed.
     *
     * @throws egoist.sim.input.DataException if the file has no links for that network, or has links that its peers
     *     cannot have
     */
    WiringPolicy in(LinkRequest request);

    /** Says what the file's numbers are taken for in one network, if they could also stand for other peers. */
    Optional<String> ambiguity(LinkRequest request);

    /** Returns whether neither the file nor a setting says if its links carry traffic both ways, although it matters. */
    boolean lacksDirection();

    /** Returns whether the file links the same peer ids with every seed. */
    boolean hasSameIds(LinkRequest request);

    /** Adds to a resolver which peers stand for the file's nodes, if it has one overlay and they are drawn at random. */
    PeerResolver withMachines(PeerResolver peers, SeedStreams seeds);
}
