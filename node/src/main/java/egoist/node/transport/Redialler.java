package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.transport.internal.frame.FrameLink;
import egoist.node.transport.internal.frame.FrameLinks;
import egoist.node.transport.internal.member.Callee;
import egoist.node.transport.internal.member.Directory;
import egoist.node.transport.internal.member.KnownNode;
import egoist.node.transport.internal.member.LostMembers;
import egoist.protocol.PeerConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps dialling the bootstrap addresses and stored members that are missing from the overlay, so that its parts merge
 * after an outage of any length. It is the slow counterpart of {@link Reconnector}, and also runs while this node has
 * connections. A removed member has no record, and so is never dialled. Polled by one thread.
 */
final class Redialler {
    private static final int ROUNDS_PER_EPOCH = 12;
    private static final int IN_TURN_PER_ROUND = 4;
    /** Further dials for bootstrap addresses and the latest losses, which must not wait behind many old records. */
    private static final int URGENT_PER_ROUND = 2;
    /** The pause for a member that is not expected back is its absence divided by this. */
    private static final int ABSENCE_PER_PAUSE = 8;

    private static final int MAX_PAUSE_EPOCHS = 60;

    private final Directory directory;
    private final FrameLinks links;
    private final LostMembers lost;
    private final List<Endpoint> bootstraps;
    private final LongSupplier nanoClock;
    private final IntConsumer reached;
    private final Consumer<FrameLink> askForMembers;
    private final long epochNanos;
    /** The time without a connection after which this node has missed a renewal of its entry in a roster. */
    private final long listedNanos;
    /** The node that was last found at each bootstrap address, which it need not advertise. */
    private final Map<Endpoint, Found> found = new ConcurrentHashMap<>();
    /** By bootstrap address or global id. */
    private Map<Object, Attempts> missing = new HashMap<>();

    private long roundNanos;

    private record Found(KnownNode node, long connectedNanos) {}

    private record Target(Callee callee, Attempts attempts, long pauseNanos, long urgency) {}

    private static final class Attempts {
        private final long missedNanos;
        private long latestNanos;
        private volatile boolean dialling;

        private Attempts(long missedNanos, long latestNanos) {
            this.missedNanos = missedNanos;
            this.latestNanos = latestNanos;
        }
    }

    /**
     * Creates a redialler.
     *
     * @param reached tells the peer the local id of a missing member that has accepted a connection
     * @param askForMembers sends a join request, whose reply goes to the peer
     */
    Redialler(
            Directory directory,
            FrameLinks links,
            LostMembers lost,
            List<Endpoint> bootstraps,
            PeerConfig config,
            LongSupplier nanoClock,
            IntConsumer reached,
            Consumer<FrameLink> askForMembers) {
        this.directory = directory;
        this.links = links;
        this.lost = lost;
        this.bootstraps = bootstraps.stream().distinct().toList();
        this.nanoClock = nanoClock;
        this.reached = reached;
        this.askForMembers = askForMembers;
        this.epochNanos = TimeUnit.MICROSECONDS.toNanos(config.rewiring().epochMicros());
        this.listedNanos = TimeUnit.MICROSECONDS.toNanos(config.joining().retryMaxMicros()) + epochNanos / 4;
        this.roundNanos = nanoClock.getAsLong();
    }

    /** Starts the dials that are due. Called once a second. */
    void poll() {
        long now = nanoClock.getAsLong();
        if (now - roundNanos < epochNanos / ROUNDS_PER_EPOCH || directory.self().roster()) {
            return;
        }
        roundNanos = now;
        List<Target> due = targets(now);
        due.removeIf(one -> one.attempts.dialling || now - one.attempts.latestNanos < one.pauseNanos);
        due.sort(Comparator.comparingLong(one -> one.attempts.latestNanos - now));
        List<Target> inTurn = due.subList(0, Math.min(due.size(), IN_TURN_PER_ROUND));
        inTurn.forEach(one -> attempt(one, now));
        inTurn.clear();
        due.sort(Comparator.comparingLong(Target::urgency).reversed());
        due.stream().limit(URGENT_PER_ROUND).forEach(one -> attempt(one, now));
    }

    private List<Target> targets(long now) {
        Map<Object, Attempts> before = missing;
        missing = new HashMap<>();
        List<Target> targets = new ArrayList<>();
        List<KnownNode> others = directory.others();
        long pause = epochNanos / 2;
        for (Endpoint address : bootstraps) {
            if (isMissing(address, others, now)) {
                Attempts attempts = before.getOrDefault(address, new Attempts(now, now - pause));
                missing.put(address, attempts);
                targets.add(new Target(Callee.at(address), attempts, pause, Long.MAX_VALUE));
            }
        }
        for (KnownNode node : others) {
            OptionalLong since = lost.since(node.id());
            boolean alive = lost.isAlive(node.id());
            if (node.roster() || (since.isEmpty() && (alive || node.isHidden()))) {
                continue;
            }
            // The others are probably joining or leaving. A live member is dialled only to find out what fails.
            boolean atOnce = since.isPresent() && !alive;
            Attempts attempts = before.getOrDefault(node.id(), new Attempts(now, atOnce ? now - pause : now));
            missing.put(node.id(), attempts);
            // A member that has left normally dials by itself when it returns, but a firewall may prevent that.
            long grown = Math.min((now - attempts.missedNanos) / ABSENCE_PER_PAUSE, MAX_PAUSE_EPOCHS * epochNanos);
            targets.add(new Target(
                    Callee.of(node), attempts, since.isPresent() ? pause : Math.max(pause, grown), since.orElse(0)));
        }
        return targets;
    }

    /** Returns whether a bootstrap address may lead to members that the peer does not know. */
    private boolean isMissing(Endpoint address, List<KnownNode> others, long now) {
        if (directory.self().endpoints().contains(address)) {
            return false;
        }
        for (KnownNode node : others) {
            if (!node.roster() && node.endpoints().contains(address)) {
                if (lost.isAlive(node.id()) || !found.containsKey(address)) {
                    found.put(address, new Found(node, now));
                }
            }
        }
        Found last = found.get(address);
        if (last == null) {
            return true;
        }
        KnownNode node = directory.record(last.node.id());
        if (node == null) {
            return !directory.wasDropped(last.node.id());
        }
        if (!node.roster()) {
            boolean dialledAsMember =
                    node.endpoints().contains(address) && lost.since(node.id()).isPresent();
            return !lost.isAlive(node.id()) && !dialledAsMember;
        }
        // A roster names this node to all who ask later, so one request is enough for as long as it lists this node.
        boolean restarted = !Arrays.equals(node.probeKey(), last.node.probeKey());
        boolean listed = !restarted && now - last.connectedNanos <= listedNanos;
        if (listed && linkTo(node) != null) {
            found.put(address, new Found(node, now));
        }
        return !listed;
    }

    private @Nullable FrameLink linkTo(KnownNode node) {
        return links.link(directory.local(node.id()));
    }

    private void attempt(Target target, long now) {
        Callee callee = target.callee;
        KnownNode node = callee.node();
        target.attempts.latestNanos = now;
        FrameLink open = node == null ? links.linkTo(callee.endpoint()) : linkTo(node);
        if (open != null) {
            connected(callee, open, false);
            return;
        }
        target.attempts.dialling = true;
        boolean started = links.dial(callee.quietly(), false, link -> {
            target.attempts.dialling = false;
            if (link != null) {
                connected(callee, link, true);
            } else if (node != null) {
                lost.tried(node.id(), false);
            }
        });
        if (!started) {
            target.attempts.dialling = false;
        }
    }

    private void connected(Callee callee, FrameLink link, boolean isNew) {
        KnownNode node = link.node();
        if (callee.node() == null) {
            found.put(callee.endpoint(), new Found(node, nanoClock.getAsLong()));
        }
        if (lost.isAlive(node.id())) {
            return;
        }
        if (isNew && !node.roster()) {
            reached.accept(link.local());
        } else {
            askForMembers.accept(link); // an old connection proves nothing until its other end replies
        }
    }
}
