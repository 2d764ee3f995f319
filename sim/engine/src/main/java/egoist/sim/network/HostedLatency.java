package egoist.sim.network;

import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * A latency model for an experiment whose peers run on several real machines. It wraps another latency model, and also
 * holds the real delays between the machines. It does not add the real delays to the modelled ones itself.
 * {@link NetworkInstance} adds them after it has applied the simulated jitter, so that the jitter affects only the
 * modelled delays.
 */
public record HostedLatency(LatencyModel model, HostDelays delays) implements LatencyModel {
    @Override
    public int maxPeers() {
        return model.maxPeers();
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        return model.place(peers, seeds);
    }

    @Override
    public String leftOut() {
        return model.leftOut();
    }

    @Override
    public long lastsMicros() {
        return model.lastsMicros();
    }

    @Override
    public List<FileSummary> data() {
        return model.data();
    }
}
