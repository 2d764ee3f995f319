package egoist.sim.churn;

import egoist.sim.network.NameMatch;
import egoist.sim.network.PeerResolver;
import java.util.BitSet;
import java.util.Optional;

/**
 * A churn model whose joins and departures may depend on the host on which each simulated peer is placed. For example,
 * a peer can replay the measured online periods of its own host.
 */
public interface NodeChurn extends ChurnModel, NameMatch.Source {
    /**
     * Returns a model that generates the events for the peers of one simulated network, given the hosts on which they
     * are placed.
     *
     * @param members the peers that follow the model; the events of any others must be ignored
     */
    ChurnModel on(PeerResolver resolver, BitSet members);

    /**
     * Returns advice on how to replay the changes that a run does not reach, or nothing if the data have none.
     *
     * @param warmupMicros the time from which the run is measured
     */
    Optional<String> unreached(long warmupMicros, long untilMicros);

    /**
     * Adapts a model to the peers of one simulated network if it is a {@code NodeChurn}, and otherwise returns it
     * unchanged.
     */
    static ChurnModel on(ChurnModel model, PeerResolver resolver, BitSet members) {
        return model instanceof NodeChurn own ? own.on(resolver, members) : model;
    }
}
