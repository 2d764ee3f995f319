package egoist.sim.network;

import java.util.List;

/**
 * Lets the simulator ask a latency model to fill in the delays that are missing for a given list of links. Models that
 * are based on measured delays implement this interface. It is needed to simulate an overlay whose links are read from
 * a file, because such a link may join two hosts between which no delay was measured.
 */
public interface LinkedPairs {
    /**
     * A link between two rows of the network.
     *
     * @param micros its one-way delay, or -1 if that is unknown
     */
    record Link(int from, int to, int micros) {}

    /**
     * Returns a model in which both directions of each link have a delay, or this model if they already do.
     *
     * @param linked the number of pairs that the whole overlay links
     */
    LatencyModel linking(List<Link> links, int linked);
}
