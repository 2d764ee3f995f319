package egoist.node.http;

import egoist.config.Setting;
import egoist.node.address.AdminClientNames;
import egoist.node.identity.LinkSettings;
import egoist.node.monitor.AlternativePaths;
import egoist.node.monitor.EventFeed;
import egoist.node.monitor.Namesakes;
import egoist.node.monitor.OverlaySnapshot;
import egoist.node.monitor.OverlaySnapshot.Arc;
import egoist.node.monitor.OverlaySnapshot.Path;
import egoist.node.monitor.OverlaySnapshot.Vertex;
import egoist.node.monitor.PathCosts;
import egoist.node.monitor.PathHistory;
import egoist.node.monitor.RoundTrip;
import egoist.node.monitor.SnapshotCache;
import egoist.node.view.Access;
import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Member;
import egoist.node.view.NodeProblem;
import egoist.node.view.NodeStatus;
import egoist.node.view.NodeView;
import egoist.node.view.Traffic;
import egoist.protocol.message.Leaving;
import egoist.protocol.policy.WiringPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the main JSON documents of a node's HTTP API, such as {@code /v1/status}, {@code /v1/members} and
 * {@code /v1/path}. Later releases may only add fields to these documents. A field whose value is unknown is omitted.
 *
 * <p>JavaScript and many other JSON parsers round numbers above 2^53. A number that may be that large is therefore
 * repeated as a string, in a field whose name ends in {@code Text}.
 */
final class Documents {
    static final int VERSION = 1;

    private final NodeView view;
    private final SnapshotCache overlay;
    private final String program;
    private final PathHistory history;

    /**
     * Creates the document builder.
     *
     * @param overlay supplies snapshots of the overlay as {@code view} knows it
     * @param program the program's version
     */
    Documents(NodeView view, SnapshotCache overlay, String program, PathHistory history) {
        this.view = view;
        this.overlay = overlay;
        this.program = program;
        this.history = history;
    }

    static ObjectNode document() {
        return JsonNodeFactory.instance.objectNode().put("version", VERSION);
    }

    static String viewOf(NodeView node) {
        return node.hasPartialView() ? "partial" : "full";
    }

    OverlaySnapshot snapshot() {
        return overlay.now();
    }

    /** Returns the unit of costs under the node's metric. */
    private String unit() {
        return Units.of(view.status().metric());
    }

    ObjectNode status() {
        NodeStatus status = view.status();
        ObjectNode document = document();
        document.put("id", status.id());
        document.put("name", status.name());
        document.put("program", program);
        document.put("overlay", status.overlay());
        document.put("role", status.role());
        document.put("listen", status.listen());
        document.put("advertise", status.advertise());
        ArrayNode addresses = document.putArray("addresses");
        status.addresses().forEach(addresses::add);
        document.put("ready", status.ready());
        if (!status.ready()) {
            document.put("notReady", status.notReady());
        }
        ArrayNode refusals = document.putArray("refusals");
        status.refusals()
                .forEach(refusal -> refusals.addObject()
                        .put("address", refusal.address())
                        .put("reason", refusal.reason())
                        .put("text", refusal.text())
                        .put("againSeconds", refusal.againSeconds()));
        ReachDocuments.contacts(document, view);
        ArrayNode namesakes = document.putArray("namesakes");
        Namesakes.among(view.members()).forEach(namesakes::add);
        view.access().warnings().forEach(document.putArray("accessWarnings")::add);
        document.put("policyWarning", view.policyWarning());
        problems(document, view.problems());
        document.put("insecure", status.insecure());
        if (status.certificateExpiryMillis() > 0) {
            document.put(
                    "certificateEnds",
                    Instant.ofEpochMilli(status.certificateExpiryMillis()).toString());
        }
        Instant started = Instant.ofEpochMilli(status.startedMillis());
        document.put("started", started.toString());
        // Keep the uptime non-negative even if the clock was set back after startup.
        long upSeconds = Math.max(0, Duration.between(started, Instant.now()).toSeconds());
        document.put("uptimeSeconds", upSeconds);
        document.put("view", viewOf(view));
        document.put("policy", status.policy());
        LinkSettingsDocuments.policyDetails(document, view.linkSettings().get(status.id()));
        view.policyRecords().forEach(document.putObject("policyRecords")::put);
        document.put("metric", status.metric());
        document.put("unit", unit());
        document.put("k", status.degree());
        document.put("epochSeconds", status.epochMicros() / 1e6);
        PeerDocuments.add(document, status.peer());
        document.put("ringLinksOfAll", view.ringLinks());
        cost(document.putObject("cost"));
        traffic(document.putObject("traffic"));
        new ReachDocuments(view.members()).status(document, view.missingRoutes());
        return document;
    }

    static void problems(ObjectNode document, List<NodeProblem> problems) {
        ArrayNode array = document.putArray("problems");
        problems.forEach(problem -> array.addObject()
                .put("cause", problem.cause().label())
                .put("text", problem.text())
                .put("blocking", problem.blocking()));
    }

    /**
     * Adds the mean cost of the node's overlay paths, which selfish peers minimise, and the mean cost of its direct
     * connections. With a partial view, they are known only while somebody looks at the links.
     */
    private void cost(ObjectNode cost) {
        if (!view.knowsAllLinks()) {
            return;
        }
        PathCosts costs = PathCosts.of(snapshot(), view.status().metric());
        cost.put("reachable", costs.reachable()).put("unreachable", costs.unreachable());
        costs.mean().ifPresent(mean -> cost.put("meanPath", mean));
        costs.meanDirect().ifPresent(mean -> cost.put("meanDirect", mean));
    }

    private void traffic(ObjectNode document) {
        Traffic traffic = view.traffic();
        document.put("connections", traffic.connections());
        counts(document.putObject("rejected"), traffic.rejected());
        counts(document.putObject("sentBytes"), traffic.bytesOut());
        counts(document.putObject("receivedBytes"), traffic.bytesIn());
        counts(document.putObject("handshakes"), traffic.handshakes());
    }

    private static void counts(ObjectNode document, Map<String, Long> counts) {
        counts.forEach(document::put);
    }

    ObjectNode members() {
        ObjectNode document = document().put("unit", unit());
        ArrayNode members = document.putArray("members");
        List<Access.MemberCertificate> certificates = view.access().certificates();
        certificates.stream()
                .map(Access.MemberCertificate::warning)
                .filter(text -> !text.isEmpty())
                .distinct()
                .forEach(document.putArray("certificateWarnings")::add);
        Map<String, Access.MemberCertificate> byId =
                certificates.stream().collect(Collectors.toMap(Access.MemberCertificate::id, one -> one));
        ReachDocuments reach = new ReachDocuments(view.members());
        Map<String, LinkSettings> stated = view.linkSettings();
        for (Member known : view.members()) {
            // The name of a member that is no longer admitted has gone with its record.
            boolean removed = known.name().isEmpty()
                    && (known.state() == Member.State.FAILED || known.state() == Member.State.LEFT);
            if (removed || (known.state() == Member.State.LEFT && AdminClientNames.includes(known.name()))) {
                continue;
            }
            ObjectNode member = members.addObject()
                    .put("id", known.id())
                    .put("name", known.name())
                    .put("address", known.address())
                    .put("state", known.state().label())
                    .put("self", known.self())
                    .put("view", viewOf(view));
            if (known.rttMicros() >= 0 && !known.self()) {
                member.put("rttMicros", known.rttMicros()).put("probedBy", known.probedBy());
            }
            if (known.cost() >= 0) {
                member.put("cost", known.cost());
            }
            if (!known.version().isEmpty()) {
                member.put("version", known.version());
            }
            Access.MemberCertificate certificate = byId.get(known.id());
            if (certificate != null) {
                member.put("certificateEnds", certificate.expiry().toString()).put("guest", !certificate.renewable());
            }
            LinkSettingsDocuments.member(member, stated.get(known.id()));
            rule(member, known.id(), known.name());
            reach.member(member, known.id());
        }
        return document;
    }

    ObjectNode neighbors() {
        OverlaySnapshot snapshot = snapshot();
        ObjectNode document = document().put("unit", unit());
        ArrayNode neighbors = document.putArray("neighbors");
        Map<String, Long> measured = view.hasPartialView()
                ? view.members().stream().collect(Collectors.toMap(Member::id, Member::cost, (first, second) -> first))
                : Map.of();
        for (Link link : view.links()) {
            ObjectNode neighbor =
                    name(neighbors.addObject(), snapshot, link.peer()).put("direction", link.out() ? "out" : "in");
            if (link.out()) {
                neighbor.put("donated", link.donated());
            }
            long cost = link.out()
                    ? link.cost()
                    : incomingCost(snapshot, link.peer(), measured.getOrDefault(link.peer(), -1L));
            if (cost >= 0) {
                neighbor.put("cost", cost);
            }
            rule(neighbor, link.peer(), neighbor.path("name").asString(""));
        }
        return document;
    }

    /**
     * Returns the cost that the map shows for another member's link to this node, or -1. With a partial view, this node's own
     * measurement of the delay serves until it has asked that member.
     */
    private long incomingCost(OverlaySnapshot snapshot, String member, long measured) {
        int from = snapshot.position(member);
        int self = snapshot.position(view.status().id());
        LongStream stated = from < 0
                ? LongStream.empty()
                : snapshot.links(from).stream().filter(arc -> arc.to() == self).mapToLong(OverlaySnapshot.Arc::cost);
        return stated.findFirst().orElse(measured);
    }

    /** Adds the operator's exclusion or bias for links to a node, if there is one. */
    private void rule(ObjectNode node, String id, String name) {
        String rule = view.rules().text(id, name);
        if (!rule.isEmpty()) {
            node.put("rule", rule);
        }
    }

    private static ObjectNode name(ObjectNode node, OverlaySnapshot snapshot, String id) {
        return name(node, snapshot, snapshot.position(id), id);
    }

    private static ObjectNode name(ObjectNode node, OverlaySnapshot snapshot, int position, String id) {
        node.put("id", id);
        return node.put(
                "name", position < 0 ? "" : snapshot.vertices().get(position).name());
    }

    private static ObjectNode reached(ObjectNode node, OverlaySnapshot snapshot, int position) {
        return name(node, snapshot, position, id(snapshot, position))
                .put("address", snapshot.vertices().get(position).address());
    }

    ObjectNode lsdb(OverlaySnapshot snapshot, int only) {
        ObjectNode document = document().put("unit", unit());
        ArrayNode origins = document.putArray("origins");
        Set<String> foreign = LinkSettingsDocuments.withOtherMetric(view);
        for (Announced announced : view.database()) {
            int position = snapshot.position(announced.origin());
            if (only >= 0 && position != only) {
                continue;
            }
            ObjectNode origin = name(origins.addObject(), snapshot, position, announced.origin())
                    .put("epoch", announced.epoch())
                    .put("epochText", Long.toString(announced.epoch()))
                    .put("sequence", announced.sequence());
            if (announced.leaving() != Leaving.NO) {
                origin.put("stay", announced.leaving().name().toLowerCase(Locale.ROOT));
            }
            ArrayNode links = origin.putArray("links");
            announced
                    .links()
                    .forEach(link -> name(links.addObject(), snapshot, link.peer())
                            .put("cost", link.cost())
                            .put("counted", link.counted()));
            if (foreign.contains(announced.origin())) {
                links.forEach(link -> ((ObjectNode) link).remove("cost"));
            }
        }
        return document;
    }

    ObjectNode graph() {
        OverlaySnapshot snapshot = snapshot();
        ObjectNode document =
                document().put("unit", unit()).put("metric", view.status().metric());
        document.put("overlay", view.status().overlay());
        ArrayNode nodes = document.putArray("nodes");
        ArrayNode links = document.putArray("links");
        ReachDocuments reach = new ReachDocuments(view.members());
        Map<String, LinkSettings> stated = view.linkSettings();
        for (int i = 0; i < snapshot.vertices().size(); i++) {
            Vertex vertex = snapshot.vertices().get(i);
            ObjectNode node = nodes.addObject()
                    .put("id", vertex.id())
                    .put("name", snapshot.label(i))
                    .put("address", vertex.address())
                    .put("self", vertex.self())
                    .put("alive", vertex.alive());
            if (vertex.rttMicros() >= 0 && !vertex.self()) {
                node.put("rttMicros", vertex.rttMicros());
            }
            if (vertex.draining()) {
                node.put("draining", true);
            }
            reach.member(node, vertex.id());
            Optional.ofNullable(stated.get(vertex.id())).ifPresent(its -> node.put("bothWays", its.bothWays()));
            for (Arc arc : snapshot.links(i)) {
                ObjectNode link = links.addObject()
                        .put("from", vertex.id())
                        .put("to", snapshot.vertices().get(arc.to()).id())
                        .put("donated", arc.donated());
                if (arc.cost() >= 0) {
                    link.put("cost", arc.cost());
                }
            }
        }
        return document;
    }

    ObjectNode path(OverlaySnapshot snapshot, int from, int to) {
        ObjectNode document = document().put("unit", unit());
        name(document.putObject("from"), snapshot, from, id(snapshot, from));
        return path(document, snapshot, from, to);
    }

    /** Returns the document with the best paths from this node to all live members. */
    ObjectNode routes(OverlaySnapshot snapshot) {
        ObjectNode document = document().put("unit", unit());
        reached(document.putObject("from"), snapshot, 0);
        ArrayNode routes = document.putArray("routes");
        for (int to = 1; to < snapshot.vertices().size(); to++) {
            if (snapshot.vertices().get(to).alive()) {
                since(path(routes.addObject(), snapshot, 0, to), snapshot, to);
            }
        }
        return document;
    }

    private void since(ObjectNode document, OverlaySnapshot snapshot, int to) {
        history.sinceMillis(id(snapshot, to))
                .ifPresent(since ->
                        document.put("since", Instant.ofEpochMilli(since).toString()));
    }

    private ObjectNode path(ObjectNode document, OverlaySnapshot snapshot, int from, int to) {
        Path path = snapshot.paths(from)[to];
        boolean found = !snapshot.unreachable(path.cost());
        reached(document.putObject("to"), snapshot, to);
        document.put("reachable", found);
        if (found && from != to) {
            document.put("cost", path.cost());
        }
        ArrayNode hops = document.putArray("hops");
        for (Arc arc : path.hops()) {
            ObjectNode hop = reached(hops.addObject(), snapshot, arc.to()).put("cost", arc.cost());
            rule(hop, id(snapshot, arc.to()), hop.path("name").asString(""));
        }
        PathCosts.direct(snapshot, from, to).ifPresent(direct -> document.put("directCost", direct));
        return document;
    }

    /**
     * Returns the document that explains the path to a member: the best path through each outgoing link, and the cost
     * of the direct connection.
     */
    ObjectNode why(OverlaySnapshot snapshot, int to) {
        ObjectNode document = document().put("unit", unit());
        name(document.putObject("to"), snapshot, to, id(snapshot, to));
        document.put("alive", snapshot.vertices().get(to).alive());
        since(document, snapshot, to);
        ArrayNode ways = document.putArray("ways");
        for (Path path : AlternativePaths.to(snapshot, to)) {
            ObjectNode way = ways.addObject().put("cost", path.cost());
            ArrayNode hops = way.putArray("hops");
            for (Arc arc : path.hops()) {
                name(hops.addObject(), snapshot, arc.to(), id(snapshot, arc.to()))
                        .put("cost", arc.cost())
                        .put("by", snapshot.vertices().get(arc.from()).self() ? "measured" : "announced");
            }
        }
        PathCosts.direct(snapshot, 0, to).ifPresent(direct -> document.put("directCost", direct));
        return document;
    }

    ObjectNode rtt(OverlaySnapshot snapshot, int from, int to) {
        ObjectNode document = document();
        name(document.putObject("from"), snapshot, from, id(snapshot, from));
        name(document.putObject("to"), snapshot, to, id(snapshot, to));
        boolean alive = snapshot.vertices().get(from).alive()
                && snapshot.vertices().get(to).alive();
        document.put("alive", alive);
        RoundTrip.between(snapshot, from, to, view.status().metric())
                .filter(trip -> alive && !LinkSettingsDocuments.isNominal(trip, view))
                .ifPresent(trip -> document.put("rttMicros", trip.micros()).put("how", trip.how()));
        document.put("metric", view.status().metric());
        return document;
    }

    private static String id(OverlaySnapshot snapshot, int position) {
        return snapshot.vertices().get(position).id();
    }

    static ObjectNode events(List<EventFeed.Entry> entries) {
        ObjectNode document = document();
        ArrayNode events = document.putArray("events");
        entries.forEach(entry -> events.add(event(entry)));
        return document;
    }

    static ObjectNode event(EventFeed.Entry entry) {
        ObjectNode event = JsonNodeFactory.instance
                .objectNode()
                .put("sequence", entry.sequence())
                .put("at", entry.at().toString())
                .put("kind", entry.kind())
                .put("subject", entry.subject())
                .put("name", entry.name())
                .put("text", entry.text());
        if (!entry.reason().isEmpty()) {
            event.put("reason", entry.reason());
        }
        if (!entry.detail().isEmpty()) {
            event.put("detail", entry.detail());
        }
        if (!entry.gained().isEmpty() || !entry.lost().isEmpty()) {
            ArrayNode gained = event.putArray("gained");
            entry.gained().forEach(gained::add);
            ArrayNode lost = event.putArray("lost");
            entry.lost().forEach(lost::add);
        }
        return event;
    }

    static ObjectNode config(List<Setting> settings, WiringPolicy policy) {
        ObjectNode document = document().put("bothWays", policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS);
        ArrayNode array = document.putArray("settings");
        for (Setting setting : settings) {
            array.addObject()
                    .put("key", setting.path())
                    .put("value", setting.value())
                    .put("origin", setting.origin().text());
        }
        return document;
    }
}
