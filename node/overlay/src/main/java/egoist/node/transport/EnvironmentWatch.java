package egoist.node.transport;

import egoist.io.FileTrouble;
import egoist.node.Endpoint;
import egoist.node.address.LocalNetwork;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.ClockWatch;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.peer.OwnRecord;
import egoist.node.transport.peer.RecordRefresh;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects that a node's machine was suspended, that its clock was set, or that its addresses have changed. Both the
 * local addresses and the addresses that other nodes see are watched. In response, this class announces the node's new
 * addresses, closes dead connections and retries unreachable nodes.
 */
final class EnvironmentWatch {
    private static final int POLLS_PER_ADDRESS_CHECK = 3;
    private static final long ANSWER_NANOS = 5_000_000_000L;

    private final LinkContext context;
    private final LocalNetwork network;
    private final LinkTransport links;
    private final Outbound outbound;
    private final OwnRecord own;
    private final ClockWatch clock;
    /** The connections that were pinged to check that they are alive, with the time of the ping. */
    private final Map<LinkConnection, Long> asked = new HashMap<>();

    private Set<InetAddress> addresses;
    private int polls;

    EnvironmentWatch(LinkContext context, LocalNetwork network, LinkTransport links, Outbound outbound, OwnRecord own) {
        this.context = context;
        this.network = network;
        this.links = links;
        this.outbound = outbound;
        this.own = own;
        this.clock = new ClockWatch(context.clock());
        this.addresses = addresses();
    }

    private Set<InetAddress> addresses() {
        Set<InetAddress> all = new HashSet<>();
        network.cards().forEach(card -> all.addAll(card.addresses()));
        return all;
    }

    /** Checks for changes. Called once a second by one thread. Returns whether the clock has jumped. */
    boolean poll() {
        closeSilent();
        reportSkew();
        own.poll();
        String jump = clock.poll();
        if (jump != null) {
            happened(NodeEvent.Kind.CLOCK, jump);
            restoreRecords();
            Set<GlobalId> ahead = RecordRefresh.begin(context.directory(), links, context.clock());
            links.closeIf(link -> ahead.contains(link.node().id()), "clock-skew");
            recheckConnections();
        }
        if (jump != null || ++polls % POLLS_PER_ADDRESS_CHECK == 0) {
            checkAddresses();
        }
        return jump != null;
    }

    void checkAddresses() {
        Set<InetAddress> now = addresses();
        if (now.isEmpty()) {
            return; // not even loopback: listing the interfaces has failed, as it does without a file descriptor
        }
        if (!now.equals(addresses)) {
            addresses = now;
            links.closeIf(link -> !link.near().isLoopbackAddress() && !now.contains(link.near()), "address-gone");
            recheckConnections();
        }
        List<Endpoint> moved = own.move();
        if (!moved.isEmpty()) {
            happened(NodeEvent.Kind.ADDRESS, "others reach this node at " + text(moved) + " now");
        }
    }

    static String text(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(", "));
    }

    /** Reads the stored records again, because a wrong clock makes their certificates invalid. */
    private void restoreRecords() {
        try {
            context.directory()
                    .load(
                            context.settings().dataDirectory().resolve(LinkContext.CACHE),
                            context.verifier(),
                            context.clock().latestMicros());
        } catch (IOException e) {
            context.refuse("", LinkContext.FILE, FileTrouble.text(e));
        }
    }

    private void reportSkew() {
        boolean refused = links.links().isEmpty()
                && links.refusals().stream()
                        .anyMatch(refusal -> refusal.reason().endsWith("clock-skew"));
        String text = "the clocks of this machine and of the members that answer differ too much: set the wrong one";
        // A connection does not show a later correction of the other clock, so one member alone proves nothing.
        LongSummaryStatistics ahead = links.health().stream()
                .mapToLong(link -> link.clockAheadMillis() / 1000)
                .summaryStatistics();
        boolean skewed = ahead.getCount() > 1
                && (ahead.getMin() > LinkTransport.SKEW_SECONDS || ahead.getMax() < -LinkTransport.SKEW_SECONDS);
        if (skewed) {
            text = "this machine's clock is more than a minute " + (ahead.getMin() > 0 ? "behind" : "ahead of")
                    + " those of all connected members";
        }
        context.reporter()
                .problems(
                        "skew",
                        refused || skewed ? List.of(NodeProblem.warning(NodeProblem.Cause.CLOCK, text)) : List.of());
    }

    private void happened(NodeEvent.Kind kind, String text) {
        context.reporter().happened(new NodeEvent(kind, "", "", text));
    }

    /** Ends all dial back-offs, and pings the open connections to find dead ones. */
    private void recheckConnections() {
        outbound.resetBackoff();
        links.links().forEach(this::recheck);
    }

    /** Pings a connection, which is closed unless something arrives on it within five seconds. */
    void recheck(LinkConnection link) {
        asked.putIfAbsent(link, context.clock().nanos());
        link.send(LinkFrames.ping(0, 0));
    }

    private void closeSilent() {
        long now = context.clock().nanos();
        List<LinkConnection> silent = new ArrayList<>();
        asked.entrySet().removeIf(entry -> {
            LinkConnection link = entry.getKey();
            boolean heard = link.heardNanos() - entry.getValue() > 0;
            boolean late = now - entry.getValue() > ANSWER_NANOS;
            if (!heard && late && link.isOpen() && !context.deadlines().selfLate()) {
                silent.add(link);
            }
            return heard || late;
        });
        silent.forEach(link -> link.close("silent"));
        if (!silent.isEmpty() && context.directory().self().isHidden()) {
            recheckConnections(); // a NAT that has forgotten one connection has probably forgotten all
        }
    }
}
