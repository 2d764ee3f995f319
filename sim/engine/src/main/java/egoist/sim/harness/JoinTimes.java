package egoist.sim.harness;

import egoist.sim.random.SeedStreams;

/**
 * Computes when each peer first joins the overlay at the start of a simulation. Each time is drawn uniformly from 0 to
 * {@code periodMicros}. It depends only on the random seed and the peer's id, so other code can compute the same time
 * again without storing it.
 */
public record JoinTimes(SeedStreams seeds, long periodMicros) {
    public long micros(int peer) {
        return seeds.random("arrival", peer).nextLong(periodMicros + 1);
    }
}
