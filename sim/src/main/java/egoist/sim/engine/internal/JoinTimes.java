package egoist.sim.engine.internal;

import egoist.sim.random.SeedStreams;

/** The random times at which the initial peers join. */
public record JoinTimes(SeedStreams seeds, long periodMicros) {
    public long micros(int peer) {
        return seeds.random("arrival", peer).nextLong(periodMicros + 1);
    }
}
