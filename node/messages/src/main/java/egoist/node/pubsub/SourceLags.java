package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Standing;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.wire.DurableWire.SavedSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks this node's lag in fetching <em>durable</em> messages, which their publisher keeps on disk for nodes that
 * missed them. For each publisher, it records since when this node has been behind, and whether fetching still makes
 * progress. The results appear in the node's status. {@link KnownSources} stores them, so that they survive a restart.
 * Callers must hold the lock of {@link Deliveries}.
 */
final class SourceLags {
    private static final int STUCK_SECONDS = 120;

    private final Recovery recovery;
    private final KnownSources known;
    private final Positions positions;
    private final TopicContext context;
    private final MessageClock clock;
    private Map<GlobalId, Lag> lags = Map.of();

    /** @param stalledSeconds counts polls, so that a sleep of this machine is not blamed on the source */
    private record Lag(boolean alive, long progress, int stalledSeconds) {
        private SourceLag.State state() {
            return !alive
                    ? SourceLag.State.AWAY
                    : stalledSeconds >= STUCK_SECONDS ? SourceLag.State.STUCK : SourceLag.State.FETCHING;
        }

        private Lag next(boolean isAlive, long newProgress) {
            boolean restarts = newProgress != progress || (alive && !isAlive);
            return new Lag(isAlive, newProgress, restarts ? 0 : stalledSeconds + (alive ? 1 : 0));
        }
    }

    SourceLags(Recovery recovery, TopicContext context) {
        this.recovery = recovery;
        this.known = recovery.known;
        this.positions = recovery.positions;
        this.context = context;
        this.clock = recovery.clock;
    }

    /** Must be called once a second. */
    void poll(Map<GlobalId, Standing> members) {
        Map<GlobalId, Lag> next = new HashMap<>();
        for (GlobalId id : known.ids()) {
            Standing standing = members.getOrDefault(id, Standing.ABSENT);
            if (recovery.backlogs.isBehind(id)
                    || (standing.alive() ? standing.answers() && positions.isBehind(id) : mayHoldMessages(id))) {
                long progress = positions.follows(id) ? positions.progress(id) : 0;
                Lag saved = new Lag(false, progress, known.get(id).getStuck() ? STUCK_SECONDS : 0);
                Lag lag = isPaused(id) // which is not the source's fault
                        ? new Lag(standing.alive(), progress, 0)
                        : lags.getOrDefault(id, saved).next(standing.alive(), progress);
                next.put(id, lag);
                known.change(id, source -> note(id, lag, members.containsKey(id), source));
            } else {
                known.change(id, source -> source.clearBehindMillis().clearStuck());
            }
        }
        lags = next;
    }

    /** Returns whether this node's own sessions are the only reason for which it is behind a source. */
    private boolean isPaused(GlobalId id) {
        return !positions.isBehind(id) && recovery.backlogs.isBehind(id);
    }

    private boolean mayHoldMessages(GlobalId absent) {
        SavedSource source = known.get(absent);
        boolean awaited = (positions.logs(absent) || source.getBehindMillis() != 0 || source.getRanUnseen())
                && source.getCompleteMillis() == 0;
        // An expired member's gap is only postponed. However it was last seen, it may have run again since.
        return !recovery.runs.isSeenRemoved(absent)
                && !recovery.isAdminClient(absent)
                && (awaited || known.seemsExpired(absent))
                && !recovery.intake
                        .rules()
                        .audiences(audience -> known.mayBeIn(audience, absent))
                        .isEmpty();
    }

    private void note(GlobalId id, Lag lag, boolean listed, SavedSource.Builder source) {
        source.setStuck(lag.stalledSeconds >= STUCK_SECONDS);
        if (source.getBehindMillis() == 0) {
            source.setBehindMillis(clock.stamp());
        }
        if (listed) {
            source.setShownName(context.verifiedName(id));
        } else if (source.getShownName().isEmpty()) {
            source.setShownName(source.getName().isEmpty() ? id.toString() : source.getName());
        }
    }

    /** Returns the lags, the longest first. */
    List<SourceLag> current() {
        return lags.entrySet().stream()
                .filter(lag -> !lag.getValue().alive || positions.isBehind(lag.getKey()) || isPaused(lag.getKey()))
                .map(lag -> describe(lag.getKey(), lag.getValue()))
                .sorted(Comparator.comparing(SourceLag::duration).reversed().thenComparing(SourceLag::name))
                .toList();
    }

    private SourceLag describe(GlobalId id, Lag lag) {
        SavedSource source = known.get(id);
        long millis = clock.age(source.getBehindMillis()).likelyMillis();
        return new SourceLag(
                id.toString(),
                source.getShownName(),
                lag.alive && isPaused(id) ? SourceLag.State.PAUSED : lag.state(),
                Instant.ofEpochSecond((clock.wallMillis() - millis) / 1000),
                Duration.ofMillis(millis));
    }
}
