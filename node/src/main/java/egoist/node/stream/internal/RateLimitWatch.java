package egoist.node.stream.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.way.Way;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Moves bulk streams off relays whose rate limit slows them down. The throughput of the direct route is unknown until
 * it is used, so a stream tries the direct route, and returns to its relay unless the direct route proves faster.
 */
final class RateLimitWatch {
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** The time allowed for the route change and for TCP's slow start before throughput is measured. */
    private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);
    /**
     * The fraction of a relay's rate limit above which a stream's throughput suggests that the limit is slowing the
     * stream down. The fraction is well below 1, because other members may be using the rest of the relay's rate.
     */
    private static final double BUSY_SHARE = 0.4;
    /** The share of a relay's rate limit below which a stream does not count as a bulk transfer. */
    private static final double BULK_SHARE = 0.01;

    private static final double REQUIRED_GAIN = 1.1;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Overlay overlay;
    private final Map<EntryStream, Watched> watched = new LinkedHashMap<>();
    private long sampledNanos;

    /** The throughput measurements of a stream that has used a relay. Rates are in bytes per second. */
    private static final class Watched {
        private long bytes;
        private double rate;
        private boolean wasLimited;
        /**
         * While the stream is trying the direct route, the relayed route to return to. At other times this is the
         * direct route.
         */
        private Way origin = Way.DIRECT;

        private double relayedRate;
        private long trialNanos;
        private double trialBytes;
        private double trialSeconds;
        private long pauseNanos;
    }

    RateLimitWatch(Overlay overlay) {
        this.overlay = overlay;
        this.sampledNanos = overlay.nanos();
    }

    void maintain(Collection<EntryStream> streams, long now) {
        if (now - sampledNanos < SAMPLE_NANOS) {
            return;
        }
        double seconds = (now - sampledNanos) / NANOS_PER_SECOND;
        sampledNanos = now;
        watched.keySet().removeIf(stream -> stream.finished);
        for (EntryStream stream : streams) {
            if (stream.resumable && !stream.route().isDirect()) {
                watched.computeIfAbsent(stream, key -> new Watched());
            }
        }
        Map<Way, Double> totals = new HashMap<>();
        watched.forEach((stream, state) -> {
            long bytes = stream.sentBytes() + stream.receivedBytes();
            state.rate = (bytes - state.bytes) / seconds;
            state.bytes = bytes;
            totals.merge(stream.route(), state.rate, Double::sum);
        });
        watched.forEach((stream, state) -> {
            if (state.origin.isDirect()) {
                tryDirectIfLimited(stream, state, totals.getOrDefault(stream.route(), 0.0), now);
            } else if (now - state.trialNanos > WARM_UP_NANOS) {
                judgeTrial(stream, state, seconds, now);
            }
        });
    }

    private void tryDirectIfLimited(EntryStream stream, Watched state, double total, long now) {
        GlobalId relay = stream.route().relay();
        long limit = relay == null ? 0 : overlay.relayRate(relay);
        boolean limited = limit > 0 && total >= BUSY_SHARE * limit && state.rate >= BULK_SHARE * limit;
        // Require two consecutive samples in which the rate limit may be the bottleneck, because the first may cover
        // only part of the transfer, or the initial burst that the relay allows.
        if (limited && state.wasLimited && (state.pauseNanos == 0 || now - state.trialNanos > state.pauseNanos)) {
            state.origin = stream.route();
            state.relayedRate = Math.min((double) limit, state.rate);
            state.trialNanos = now;
            state.trialBytes = 0;
            state.trialSeconds = 0;
            stream.prefer(Way.DIRECT, now);
        }
        state.wasLimited = limited;
    }

    private void judgeTrial(EntryStream stream, Watched state, double seconds, long now) {
        state.trialBytes += state.rate * seconds;
        state.trialSeconds += seconds;
        if (now - state.trialNanos < WARM_UP_NANOS + TRIAL_NANOS) {
            return;
        }
        if (state.trialBytes / state.trialSeconds < REQUIRED_GAIN * state.relayedRate) {
            stream.prefer(state.origin, now);
        }
        state.origin = Way.DIRECT;
        state.pauseNanos = Math.min(MAX_PAUSE_NANOS, Math.max(FIRST_PAUSE_NANOS, 2 * state.pauseNanos));
    }
}
