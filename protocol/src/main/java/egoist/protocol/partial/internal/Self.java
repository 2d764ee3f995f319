package egoist.protocol.partial.internal;

import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerStatus;
import egoist.protocol.metric.LinkSample;
import egoist.protocol.policy.WiringPolicy;
import java.util.random.RandomGenerator;

/** What all components of one peer share: its identity, its services and its counters. */
final class Self {
    static final int[] NO_PEERS = {};
    static final long[] NO_ENTRIES = {};

    final int id;
    final PeerConfig config;
    final Environment environment;
    final RandomGenerator random;
    /** Whether other peers can open links to this one. */
    final boolean listed;

    final boolean bothWays;

    long surveysSent;
    long surveysLost;
    long rewirings;
    long linksChanged;
    long linksOpened;
    long linksLost;
    long refusals;
    long joins;

    Self(int id, PeerConfig config, Environment environment, RandomGenerator random) {
        this.id = id;
        this.config = config;
        this.environment = environment;
        this.random = random;
        this.listed = config.policy().acceptsLinks(id);
        this.bothWays = config.policy().forPeer(id).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /** Returns this peer's own policy. That of the configuration may be a mixture, which needs global ids. */
    WiringPolicy policy() {
        return config.policy().forPeer(id);
    }

    long now() {
        return environment.nowMicros();
    }

    /** Returns the link cost that the reply to a request measures. */
    int costSince(long sentMicros) {
        return config.metric().cost(new LinkSample(Math.max(0, now() - sentMicros), 0, 0, 0));
    }

    /** Returns a link cost after another sample. */
    int smoothed(int cost, int sample) {
        return cost < 0
                ? sample
                : cost + (int) Math.round((sample - cost) * config.probing().smoothing());
    }

    PeerStatus.Counts counts() {
        return new PeerStatus.Counts(
                0,
                0,
                0,
                0,
                0,
                surveysSent,
                surveysLost,
                0,
                rewirings,
                linksChanged,
                linksOpened,
                linksLost,
                refusals,
                joins);
    }
}
