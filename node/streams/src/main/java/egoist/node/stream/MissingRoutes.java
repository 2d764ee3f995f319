package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.Target;
import egoist.node.stream.tcp.EntryStreams;
import egoist.node.stream.tcp.RouteChecks;
import egoist.node.transport.HopConnections;
import egoist.node.transport.frame.PathRequest;
import egoist.node.view.Member;
import egoist.node.view.MissingRoute;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the live members to which this node cannot forward TCP connections, either directly or through relays. For each
 * of them, it advises the operator which setting would create a route, such as {@code relay: all} on another member.
 * The class is thread-safe.
 */
final class MissingRoutes {
    private static final long SUBJECTS_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final StreamContext context;
    private final StreamRegistry registry;
    private final MemberNames names;
    private final CoreLock core;
    private final EntryStreams entries;
    private final RouteChecks checks;

    private volatile Set<RouteChecks.Subject> subjects = Set.of();
    private long subjectsNanos;

    MissingRoutes(
            StreamContext context, StreamRegistry registry, MemberNames names, CoreLock core, EntryStreams entries) {
        this.context = context;
        this.registry = registry;
        this.names = names;
        this.core = core;
        this.entries = entries;
        this.checks = entries.checks();
        this.subjectsNanos = context.hops().nanos();
    }

    /** Checks the routes to the members of port forwards. Only one thread may call it. */
    void maintain() {
        if (context.hops().nanos() - subjectsNanos >= SUBJECTS_NANOS) {
            subjectsNanos = context.hops().nanos();
            subjects = registry.isLeaving() ? Set.of() : subjects();
        }
        core.run(() -> entries.check(subjects));
    }

    private Set<RouteChecks.Subject> subjects() {
        Set<RouteChecks.Subject> all = new HashSet<>();
        for (Forward forward : registry.rules().forward()) {
            for (Target target :
                    forward.routeText().isEmpty() || forward.followsLinks() ? forward.targets() : List.<Target>of()) {
                names.alive(target.member())
                        .filter(exit -> !exit.equals(context.self())
                                && (context.hops().carriedBy(exit) & HopConnections.EXITS) != 0)
                        .ifPresent(exit -> all.add(new RouteChecks.Subject(exit, forward.followsLinks())));
            }
        }
        return all;
    }

    /** Returns the members, with {@code NO_RELAY} set for each that needs a relay and has none. */
    List<Member> mark(List<Member> members) {
        return members.stream()
                .map(one -> one.reach() != Member.Reach.BY_RELAY || hasRoute(GlobalId.parse(one.id()))
                        ? one
                        : new Member(
                                one.id(),
                                one.name(),
                                one.address(),
                                one.state(),
                                one.self(),
                                one.cost(),
                                one.rttMicros(),
                                one.probedBy(),
                                one.hidden(),
                                one.vias(),
                                Member.Reach.NO_RELAY,
                                one.version()))
                .toList();
    }

    private boolean hasRoute(GlobalId member) {
        return core.call(
                () -> checks.hasRoute(new RouteChecks.Subject(member, false)) || registry.hasWorkingStream(member));
    }

    /** Describes the marked members, and those that a port forward cannot reach over the links. */
    List<MissingRoute> describe(List<Member> marked) {
        List<MissingRoute> all = new ArrayList<>();
        for (Member member : marked) {
            RouteChecks.Subject pinned = new RouteChecks.Subject(GlobalId.parse(member.id()), true);
            boolean stranded = member.reach() == Member.Reach.NO_RELAY;
            if (member.state() == Member.State.ALIVE
                    && (stranded || (subjects.contains(pinned) && !core.call(() -> checks.hasRoute(pinned))))) {
                RouteChecks.Repair repair = core.call(() -> checks.repair(pinned.exit()));
                List<GlobalId> relays = repair.missing();
                String advice = stranded
                                && relays.isEmpty()
                                && repair.excluded().isEmpty()
                                && (context.hops().reach().needsRelay(pinned.exit())
                                        || !context.settings().peer().view().floodsLinks())
                        ? "set relay: all on a reachable member"
                        : advice(repair);
                List<String> ids = relays.stream().map(GlobalId::toString).toList();
                all.add(new MissingRoute(member.id(), member.name(), !stranded, ids, advice));
            }
        }
        return all;
    }

    /** Returns a clause that names the members which would have to relay for a stream, or an empty string. */
    String clause(GlobalId exit) {
        RouteChecks.Repair repair = core.call(() -> checks.repair(exit));
        return repair.missing().isEmpty() && repair.excluded().isEmpty() ? "" : "; " + advice(repair);
    }

    private String advice(RouteChecks.Repair repair) {
        if (!repair.excluded().isEmpty()) {
            return "links.exclude at one of the two ends rules out " + context.labels(repair.excluded());
        }
        if (repair.missing().isEmpty()) {
            return repair.relays().isEmpty()
                    ? "no links lead there now, unless through links.exclude or more than " + PathRequest.MAX_RELAYS
                            + " relays"
                    : "the path via " + context.labels(repair.relays()) + " does not answer";
        }
        HopConnections hops = context.hops();
        List<GlobalId> unset = new ArrayList<>();
        List<GlobalId> refusing = new ArrayList<>();
        for (GlobalId relay : repair.missing()) {
            if ((hops.carriedBy(relay) & HopConnections.RELAYS_ON_PATHS) == 0) {
                unset.add(relay);
            } else {
                refusing.add(relay);
            }
        }
        return Stream.of(
                        step("set relay: all on ", unset),
                        step("add " + context.selfName() + " to relay on ", refusing))
                .filter(step -> !step.isEmpty())
                .collect(Collectors.joining(", and "));
    }

    private String step(String action, List<GlobalId> members) {
        return members.isEmpty() ? "" : action + context.labels(members);
    }
}
