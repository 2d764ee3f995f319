package egoist.sim.churn;

import egoist.sim.data.FileSummary;
import egoist.sim.network.NameMatch;
import egoist.sim.network.PeerResolver;
import egoist.sim.random.SeedStreams;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A churn model that speeds up another one, so that a shorter simulation sees the same joins and departures of peers.
 * The events keep their order, and their times are divided by a constant factor.
 */
public record FasterChurn(ChurnModel model, double factor) implements NodeChurn {
    @Override
    public List<ChurnEvent> events(int peers, long untilMicros, SeedStreams seeds) {
        return model.events(peers, Math.round(untilMicros * factor), seeds).stream()
                .map(event -> new ChurnEvent((long) (event.atMicros() / factor), event.peer(), event.kind()))
                .toList();
    }

    @Override
    public List<FileSummary> data() {
        return model.data();
    }

    @Override
    public ChurnModel on(PeerResolver resolver, BitSet members) {
        return new FasterChurn(NodeChurn.on(model, resolver, members), factor);
    }

    @Override
    public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
        return model instanceof NodeChurn own ? own.match(peers, members) : Optional.empty();
    }

    @Override
    public Optional<String> unreached(long warmupMicros, long untilMicros) {
        return model instanceof NodeChurn own
                ? own.unreached(Math.round(warmupMicros * factor), Math.round(untilMicros * factor))
                : Optional.empty();
    }
}
