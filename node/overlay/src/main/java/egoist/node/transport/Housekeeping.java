package egoist.node.transport;

import egoist.io.FileTrouble;
import egoist.node.address.LocalNetwork;
import egoist.node.identity.GlobalId;
import egoist.node.transport.admission.SecretFiles;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.StoredReach;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Does the periodic work of a node's network layer, in one round per second. It saves the known members to disk,
 * reloads changed keys and certificates, checks the machine's addresses, retries failed dials and reports problems.
 */
final class Housekeeping {
    private static final long HOUSEKEEPING_MILLIS = 1000;
    /**
     * The number of one-second rounds of periodic work between two saves of the known nodes. Each save costs two disk
     * syncs.
     */
    private static final int ROUNDS_BETWEEN_SAVES = 5;

    private final TransportBase base;
    private final LinkContext context;
    private final SecretFiles secrets;
    private final EnvironmentWatch environment;
    private final OwnReach reach;
    private final DialSchedule schedule;
    private final StoredReach storedReach;
    private final DistantMembers distant;
    private int rounds;

    interface FileWork {
        void run() throws IOException;
    }

    Housekeeping(TransportBase base, SecretFiles secrets, DialSchedule schedule, DistantMembers distant) {
        this.base = base;
        this.context = base.context;
        this.secrets = secrets;
        this.schedule = schedule;
        this.distant = distant;
        this.environment = new EnvironmentWatch(context, LocalNetwork.KERNEL, base.links, base.outbound, base.own);
        this.reach = new OwnReach(base, environment);
        this.storedReach = new StoredReach(context.settings().dataDirectory());
    }

    void round() throws InterruptedException {
        Thread.sleep(HOUSEKEEPING_MILLIS);
        if (rounds++ % ROUNDS_BETWEEN_SAVES == 0) {
            Path cache = context.settings().dataDirectory().resolve(LinkContext.CACHE);
            List<NodeProblem> failures = new ArrayList<>();
            attempt(context.verifier().expired()::save).ifPresent(failures::add); // before their records are gone
            // Under a wrong clock all certificates are invalid, but the members' addresses will be needed again.
            if (!context.directory().others().isEmpty()
                    || context.settings().credentials().authorities().isEmpty()) {
                attempt(() -> context.directory().save(cache)).ifPresent(failures::add);
            }
            attempt(() -> storedReach.save(context.directory().self().reach())).ifPresent(failures::add);
            attempt(base.lost::save).ifPresent(failures::add);
            context.reporter().problems("members", failures);
            base.probes.followAddresses();
        }
        List<String> unusable = secrets.poll(false).problems();
        unusable.forEach(text -> context.counters().rejected(LinkContext.FILE));
        boolean closed = context.verifier().revocations().isIncomplete();
        context.reporter()
                .problems(
                        "secrets",
                        unusable.stream()
                                .map(text -> new NodeProblem(NodeProblem.Cause.SECRETS, text, closed))
                                .toList());
        if (environment.poll()) {
            schedule.searchAgain();
        }
        reach.poll();
        schedule.poll();
        base.outbound.retry();
        if (context.view().gossips() && !context.directory().self().roster()) {
            base.udp.poll();
            base.comparison.poll();
        } else {
            distant.poll();
        }
        reportContacts();
    }

    private void reportContacts() {
        context.reporter().problems("stalls", context.stalls().poll(base.lost::hasPath, this::name));
        context.reporter().problems("callers", base.links.refusedCallers().problems());
        context.reporter().problems("versions", base.links.oldNodes().problems(base.lost::isAlive));
        for (String id : base.lost.takeMissingSinceStart()) {
            context.reporter()
                    .happened(new NodeEvent(
                            NodeEvent.Kind.MEMBER_GONE,
                            id,
                            "lost",
                            name(GlobalId.parse(id)) + " has not been found since this node started"));
        }
    }

    private String name(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node == null || node.name().isEmpty() ? id.brief() : node.name();
    }

    /** Runs a file operation and reports its failure, so that one unusable file does not stop the remaining work. */
    private Optional<NodeProblem> attempt(FileWork work) {
        Optional<String> failure = failureOf(work);
        failure.ifPresent(text -> context.refuse("", LinkContext.FILE, text));
        return failure.map(
                text -> NodeProblem.warning(NodeProblem.Cause.DISK, "cannot save the known members: " + text));
    }

    /** Runs a file operation. A node that stops interrupts it, which says nothing about the file. */
    static Optional<String> failureOf(FileWork work) {
        try {
            work.run();
            return Optional.empty();
        } catch (IOException e) {
            return Thread.currentThread().isInterrupted() ? Optional.empty() : Optional.of(FileTrouble.text(e));
        }
    }
}
