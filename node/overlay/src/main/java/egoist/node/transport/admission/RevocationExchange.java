package egoist.node.transport.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.Deployment;
import egoist.node.identity.DeploymentStore;
import egoist.node.identity.GlobalId;
import egoist.node.identity.RevocationList;
import egoist.node.identity.RevocationStore;
import egoist.node.runtime.Backoff;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.wire.DeploymentState;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Spreads two kinds of update that the overlay's certificate authority signs: revocation lists, and instructions
 * (<em>deployments</em>) that tell all members how to choose their links. Each node announces which updates it has, and
 * its neighbours send it the missing ones. This floods a new update, and brings a member up to date after it was
 * offline. Each node signs its announcement, so the operator also gets proof of which members have received an update.
 *
 * <p>A node also sends missing updates to any member that pings it. Updates therefore reach even a member to which no
 * other member has a link. Thread-safe.
 */
public final class RevocationExchange {
    /**
     * How long a new update is only flooded, before it is also sent in response to pings. This is also the first pause
     * before a repetition.
     */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** An expiry has the effects of a revocation, but no list names it. */
    final ExpiryExchange expiries;

    private final Directory directory;
    private final RevocationStore store;
    private final DeploymentStore deployments;
    private final FrameLinks links;
    private final BiConsumer<Integer, OutgoingFrame> sender;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Retries offers = new Retries(new Backoff(FIRST_PAUSE_NANOS, MAX_PAUSE_NANOS));

    @GuardedBy("this")
    private SignedDocuments documents = SignedDocuments.NONE;

    @GuardedBy("this")
    private long changedNanos;

    private record SignedDocuments(
            List<RevocationList> lists, @Nullable Deployment deployment) {
        static final SignedDocuments NONE = new SignedDocuments(List.of(), null);
    }

    /**
     * Creates the exchange.
     *
     * @param sender sends a frame to the node with a local id, and connects to it if necessary
     */
    public RevocationExchange(
            Directory directory,
            NodeRecords verifier,
            FrameLinks links,
            BiConsumer<Integer, OutgoingFrame> sender,
            LongSupplier nanoClock) {
        this.directory = directory;
        this.store = verifier.revocations();
        this.deployments = verifier.deployments();
        this.expiries = new ExpiryExchange(directory, verifier.expired(), links);
        this.links = links;
        this.sender = sender;
        this.nanoClock = nanoClock;
    }

    /** Sends each connected node the updates that it lacks. Called after a change, and once a second. */
    void poll() {
        links.links().forEach(link -> due(link.local(), true).forEach(link::send));
    }

    /** Sends a node that has just connected the updates that it lacks. */
    public void connected(FrameLink link) {
        forget(link.node().id());
        due(link.local(), true).forEach(link::send);
    }

    /** Sends the missing updates to a node from which a probe has arrived. */
    public void heardFrom(int local) {
        due(local, false).forEach(frame -> sender.accept(local, frame));
    }

    public synchronized void forget(GlobalId id) {
        offers.forget(id);
    }

    private List<OutgoingFrame> due(int local, boolean connected) {
        SignedDocuments now = new SignedDocuments(store.lists(), deployments.latest());
        KnownNode node = now.equals(SignedDocuments.NONE) ? null : directory.record(local);
        List<Long> stored = node == null ? null : node.revocationLists();
        if (node == null || stored == null) {
            return List.of();
        }
        long ageNanos = ageNanos(now);
        SignedDocuments lacking = new SignedDocuments(
                now.lists.stream()
                        .filter(list -> !stored.contains(list.number()))
                        .toList(),
                now.deployment != null && isUnconfirmed(now.deployment, node, ageNanos) ? now.deployment : null);
        return !lacking.equals(SignedDocuments.NONE) && (connected || ageNanos >= FIRST_PAUSE_NANOS) && isDue(node)
                ? LinkFrames.documents(lacking.lists, lacking.deployment, node.id())
                : List.of();
    }

    /**
     * Returns whether to send a deployment to a node. A node that should have switched by now is asked again, because
     * its new record may not have arrived over any link.
     */
    private boolean isUnconfirmed(Deployment deployment, KnownNode node, long ageNanos) {
        DeploymentState state = node.deployment();
        if (state == null || state.getNumber() != deployment.number()) {
            return state != null && state.getNumber() < deployment.number();
        }
        return state.getStage() == DeploymentState.Stage.WAITING
                && ageNanos > Deployment.duration(directory.others().size() + 1).toNanos() + FIRST_PAUSE_NANOS;
    }

    /** Returns the time since the updates last changed. */
    private synchronized long ageNanos(SignedDocuments now) {
        if (!documents.equals(now)) {
            documents = now;
            changedNanos = nanoClock.getAsLong();
            offers.clear();
        }
        return nanoClock.getAsLong() - changedNanos;
    }

    private synchronized boolean isDue(KnownNode node) {
        return offers.attempt(node, nanoClock.getAsLong()).isPresent();
    }
}
