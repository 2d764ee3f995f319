package egoist.node.stream;

import egoist.node.NodeSettings;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.NodeThreads;
import egoist.node.transport.HopConnections;
import egoist.node.transport.Reach;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Bundles the dependencies of the code that forwards applications' traffic, such as the node's settings, its
 * connections to members and its threads. The record also has helpers that name members in messages for the operator.
 *
 * @param settings the node's settings
 * @param hops opens and accepts the TCP connections that carry streams
 * @param threads starts the threads of streams
 * @param members supplies the current members, at most about a second old
 * @param distances the known round-trip times
 * @param reporter receives events
 * @param opened receives the time that each stream from this node took to reach its service, in microseconds
 */
public record StreamContext(
        NodeSettings settings,
        HopConnections hops,
        NodeThreads threads,
        Supplier<List<Member>> members,
        Distances distances,
        EventSink reporter,
        LongConsumer opened) {
    GlobalId self() {
        return settings.credentials().identity().id();
    }

    String selfName() {
        return settings.credentials().identity().name();
    }

    void warn(String peer, String reason, String text) {
        reporter.happened(new NodeEvent(NodeEvent.Kind.WARNING, peer, reason, text));
    }

    /** Returns the name of a member, or an empty string if it is unknown. */
    String name(GlobalId id) {
        String digits = id.toString();
        return members.get().stream()
                .filter(member -> member.id().equals(digits))
                .map(Member::name)
                .findFirst()
                .orElse("");
    }

    /** Returns the name of a member or, if it has none, the first digits of its id. */
    String label(GlobalId id) {
        String name = name(id);
        return name.isEmpty() ? id.brief() : name;
    }

    /** Returns the labels of members, separated by commas. */
    String labels(List<GlobalId> ids) {
        return ids.stream().map(this::label).collect(Collectors.joining(", "));
    }

    /**
     * Describes why no route to a member works, and what to set if both that member and this node are behind a NAT or
     * firewall.
     *
     * @param lastFailure why the last attempt failed
     */
    String unreachable(GlobalId exit, boolean directOnly, String lastFailure) {
        Reach reach = hops.reach();
        String failure = label(exit) + ": " + lastFailure;
        if (!reach.needsRelay(exit)) {
            return failure;
        }
        String both = selfName() + " and " + label(exit) + " are behind a NAT or firewall";
        if (directOnly) {
            return both + ", so only a route without 'direct' can connect them";
        }
        if (!hops.relays().isEmpty()) {
            return failure + "; " + both + ", so a reachable member must relay for " + selfName() + " (relay: all)";
        }
        return both + "; set relay: all on a reachable member";
    }

    /**
     * Returns whether this node cannot connect to a member for any reason except that both are behind a NAT or
     * firewall.
     */
    boolean isApartThoughOpen(GlobalId member) {
        Reach reach = hops.reach();
        return reach.isApart(member) && !reach.needsRelay(member);
    }

    /** Returns the member, unless its version is too old. */
    GlobalId unlessTooOld(GlobalId member) throws StreamFailure {
        String problem = hops.versionProblem(member);
        if (problem != null) {
            throw new StreamFailure(StreamFailure.Reason.CARRIES_NONE, problem);
        }
        return member;
    }

    /** Returns whether a node cannot prove that it is a member now, or its version is too old. */
    boolean denies(GlobalId id) {
        return hops.isRevoked(id);
    }
}
