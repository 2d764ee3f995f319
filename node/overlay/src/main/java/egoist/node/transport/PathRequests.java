package egoist.node.transport;

import egoist.node.NodeSettings;
import egoist.node.identity.GlobalId;
import egoist.node.transport.admission.Membership;
import egoist.node.transport.frame.PathRequest;
import egoist.node.transport.frame.PathStamp;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Signs and verifies the requests that set up a forwarded stream's path through relaying nodes. The first node of the
 * path signs the request. Every later node checks that the signer is a member, that the request has come from the
 * previous node of the path, and that it is not a replay. Thread-safe.
 */
final class PathRequests {
    private final LinkContext context;
    private final Membership membership;
    private final AtomicInteger counter = new AtomicInteger(new SecureRandom().nextInt());
    private final SeenNumbers seen;
    private final long startNanos;

    PathRequests(LinkContext context, Membership membership) {
        this.context = context;
        this.membership = membership;
        this.seen = new SeenNumbers(Duration.ofHours(1), context.clock()::nanos);
        this.startNanos = context.clock().nanos();
    }

    /** Returns a new request. The incarnations are those of the relays, as {@link HopConnections#incarnation} gives them. */
    PathRequest sign(List<GlobalId> relays, GlobalId exit, List<Long> incarnations) {
        NodeSettings settings = context.settings();
        long nonce = PathStamp.of(context.clock().comparedMillis(), counter.incrementAndGet(), incarnations);
        return PathRequest.sign(settings.credentials().identity(), settings.overlay(), relays, exit, nonce);
    }

    /**
     * Checks that a request was signed by the first node of its path, has come along that path, and is not a replay.
     * May wait a few seconds for the first node's record.
     */
    void check(PathRequest path, GlobalId caller) throws IOException, InterruptedException {
        if (!path.hasStep(caller, context.directory().self().id())) {
            throw new IOException("a path that does not lead from the caller to this node");
        }
        KnownNode entry = membership.awaitAdmission(path.entry(), caller)
                ? context.directory().record(path.entry())
                : null;
        if (entry == null) {
            context.refuse(
                    path.entry().toString(), "stream-not-a-member", path.entry().brief() + " is not a member");
        }
        if (entry == null
                || !path.isSignedBy(entry.publicKey(), context.settings().overlay())) {
            throw new IOException("a path that no member has signed");
        }
        HopConnections.unlessTooOld(entry);
        if (!isRecent(path) || !seen.isNew(path.entry(), path.nonce())) {
            throw new IOException("a repeated or outdated request for a path");
        }
    }

    /**
     * Returns whether a request is recent. Only a relay that gets the request from another relay needs this check. At
     * the last node, a replay fails in TLS.
     */
    private boolean isRecent(PathRequest path) {
        KnownNode self = context.directory().self();
        int position = path.relays().indexOf(self.id());
        return position < 1
                || PathStamp.isRecent(
                        path.nonce(),
                        position,
                        path.relays().size(),
                        Arrays.hashCode(self.probeKey()),
                        context.clock().comparedMillis(),
                        TimeUnit.NANOSECONDS.toMillis(context.clock().nanos() - startNanos));
    }
}
