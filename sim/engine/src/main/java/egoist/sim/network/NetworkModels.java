package egoist.sim.network;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;
import java.util.stream.Stream;

/**
 * The models of latency, jitter, processor load and bandwidth that a scenario file selects in its {@code network}
 * section. Together they generate a concrete network ({@link NetworkInstance}) for each random seed. The record is
 * created once for each scenario and is immutable, so all threads share it.
 *
 * @param lossProbability the probability that a message is lost, 0 to 1
 * @param speedUp the factor by which changes in the network are accelerated; 1 for their normal speed
 */
public record NetworkModels(
        LatencyModel latency,
        JitterModel jitter,
        LoadModel load,
        BandwidthModel bandwidth,
        double lossProbability,
        double speedUp) {

    public NetworkModels {
        if (!(lossProbability >= 0 && lossProbability <= 1)) {
            throw new RefusalException("loss must be 0 to 1, not " + lossProbability);
        }
    }

    /** Creates models that change at their normal speed. */
    public NetworkModels(
            LatencyModel latency,
            JitterModel jitter,
            LoadModel load,
            BandwidthModel bandwidth,
            double lossProbability) {
        this(latency, jitter, load, bandwidth, lossProbability, 1);
    }

    /** Describes how the files of all models were read. */
    public List<FileSummary> data() {
        return Stream.of(latency.data(), load.data(), bandwidth.data())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Creates the physical network for one random seed. The same number of peers and the same seeds give the same
     * network.
     *
     * @param seeds the random number streams of that seed ({@link SeedStreams#replication})
     * @throws IllegalArgumentException if the models cannot place that many peers or are incompatible
     */
    public NetworkInstance network(int peers, SeedStreams seeds) {
        if (peers < 1) {
            throw new RefusalException("a network needs at least 1 peer, not " + peers);
        }
        return network(latency.place(peers, seeds), seeds);
    }

    /**
     * Creates the physical network for one random seed with the given positions of the peers, instead of the positions
     * that the latency model would choose.
     */
    public NetworkInstance network(Placement placement, SeedStreams seeds) {
        return new NetworkInstance(
                placement,
                LightLimit.of(jitter.start(seeds), placement),
                load.start(placement, seeds),
                bandwidth.start(placement, seeds),
                lossProbability,
                speedUp,
                latency instanceof HostedLatency hosted ? hosted.delays() : null);
    }
}
