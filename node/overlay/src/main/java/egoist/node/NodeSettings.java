package egoist.node;

import egoist.node.identity.Credentials;
import egoist.node.topic.MessageSettings;
import egoist.protocol.PeerRecipe;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a Java program starts a {@link Node}: the overlay to join, the addresses to listen on and to
 * advertise, the node's credentials, its neighbour selection policy, and its limits. Create the settings with
 * {@link #of}. The record is immutable, so each {@code with} method returns a changed copy.
 *
 * @param role whether the node is an ordinary member or a bootstrap node
 * @param overlay the name of the overlay; nodes of different overlays reject each other
 * @param listen the address for connections (TCP) and probes (UDP); port 0 selects a free port
 * @param advertise the first address advertised to other nodes; null to use {@code listen}, or to detect the addresses
 *     if {@code listen} is a wildcard
 * @param further the remaining advertised addresses; used only together with {@code advertise}
 * @param bootstraps the nodes to join through, tried in turn; empty to wait for others to connect
 * @param dataDirectory the directory for state kept between runs, such as the known nodes
 * @param credentials the node's identity and its rules for admitting others
 * @param peer the neighbour selection policy, the number of links, the metric and the protocol's parameters
 * @param limits the resource limits
 * @param underlay emulated network conditions; {@link Underlay#REAL} in production
 * @param journal the file that logs all inputs of the protocol code for a later replay, or null
 * @param hidden whether this node is behind a NAT or firewall, so that other members must ask it to connect to them
 * @param httpProxy the proxy through which this node dials other nodes, or null
 * @param messages how the node forwards published messages, and the limits on them
 */
@Value.Builder
public record NodeSettings(
        Role role,
        String overlay,
        Endpoint listen,
        @Nullable Endpoint advertise,
        List<Endpoint> further,
        List<Endpoint> bootstraps,
        Path dataDirectory,
        Credentials credentials,
        PeerRecipe peer,
        NodeLimits limits,
        Underlay underlay,
        @Nullable Path journal,
        Hidden hidden,
        @Nullable HttpProxy httpProxy,
        MessageSettings messages) {

    /** Whether a node is hidden, that is, behind a NAT or firewall that keeps other members from connecting to it. */
    public enum Hidden {
        /** The node asks other nodes to connect to it, and counts as hidden if they cannot. */
        AUTO,
        /** The node is behind a NAT or firewall, and accepts no incoming connections. */
        TRUE,
        /** The node accepts incoming connections. */
        FALSE
    }

    /** The role of a node in its overlay. */
    public enum Role {
        /** An ordinary node, which measures the network, and chooses and keeps links. */
        MEMBER,
        /** A node that tracks the members and sends the list to joining nodes. It has no links of its own. */
        BOOTSTRAP;

        /** Returns the role's name as users see it: {@code node} or {@code bootstrap}. */
        public String label() {
            return this == MEMBER ? "node" : "bootstrap";
        }
    }

    public NodeSettings {
        if (!overlay.matches("[A-Za-z0-9._-]{1,64}")) {
            throw new IllegalArgumentException(
                    "overlay '" + overlay + "' must be 1 to 64 letters, digits, dots, hyphens or underscores");
        }
        further = List.copyOf(further);
        bootstraps = List.copyOf(bootstraps);
    }

    /** Creates the settings of a node without an HTTP proxy. */
    public NodeSettings(
            Role role,
            String overlay,
            Endpoint listen,
            @Nullable Endpoint advertise,
            List<Endpoint> further,
            List<Endpoint> bootstraps,
            Path dataDirectory,
            Credentials credentials,
            PeerRecipe peer,
            NodeLimits limits,
            Underlay underlay,
            @Nullable Path journal,
            Hidden hidden) {
        this(
                role,
                overlay,
                listen,
                advertise,
                further,
                bootstraps,
                dataDirectory,
                credentials,
                peer,
                limits,
                underlay,
                journal,
                hidden,
                null,
                MessageSettings.DEFAULT);
    }

    /** Creates the settings of a node that detects whether it is behind a NAT or firewall. */
    public NodeSettings(
            Role role,
            String overlay,
            Endpoint listen,
            @Nullable Endpoint advertise,
            List<Endpoint> further,
            List<Endpoint> bootstraps,
            Path dataDirectory,
            Credentials credentials,
            PeerRecipe peer,
            NodeLimits limits,
            Underlay underlay,
            @Nullable Path journal) {
        this(
                role,
                overlay,
                listen,
                advertise,
                further,
                bootstraps,
                dataDirectory,
                credentials,
                peer,
                limits,
                underlay,
                journal,
                Hidden.AUTO);
    }

    /** Creates settings with at most one advertised address. */
    public NodeSettings(
            Role role,
            String overlay,
            Endpoint listen,
            @Nullable Endpoint advertise,
            List<Endpoint> bootstraps,
            Path dataDirectory,
            Credentials credentials,
            PeerRecipe peer,
            NodeLimits limits,
            Underlay underlay,
            @Nullable Path journal) {
        this(
                role,
                overlay,
                listen,
                advertise,
                List.of(),
                bootstraps,
                dataDirectory,
                credentials,
                peer,
                limits,
                underlay,
                journal);
    }

    /**
     * Returns the configured advertised endpoints in order of preference, or an empty list if the node detects them
     * itself.
     */
    public List<Endpoint> advertised() {
        return advertise == null
                ? List.of()
                : Stream.concat(Stream.of(advertise), further.stream()).toList();
    }

    /** Creates the settings of an ordinary member with default limits and no bootstrap nodes. */
    public static NodeSettings of(
            String overlay, Endpoint listen, Path dataDirectory, Credentials credentials, PeerRecipe peer) {
        return new NodeSettings(
                Role.MEMBER,
                overlay,
                listen,
                null,
                List.of(),
                dataDirectory,
                credentials,
                peer,
                NodeLimits.DEFAULT,
                Underlay.REAL,
                null);
    }

    public NodeSettings withRole(Role as) {
        return new NodeSettingsBuilder().from(this).role(as).build();
    }

    /** Returns a copy with another policy, k, metric or protocol. */
    public NodeSettings withPeer(PeerRecipe recipe) {
        return new NodeSettingsBuilder().from(this).peer(recipe).build();
    }

    public NodeSettings withAdvertise(@Nullable Endpoint at) {
        return new NodeSettingsBuilder()
                .from(this)
                .advertise(at)
                .further(List.of())
                .build();
    }

    /** Returns a copy that advertises these endpoints, in order of preference. An empty list enables detection. */
    public NodeSettings withAdvertised(List<Endpoint> at) {
        return new NodeSettingsBuilder()
                .from(this)
                .advertise(at.isEmpty() ? null : at.get(0))
                .further(at.isEmpty() ? List.of() : at.subList(1, at.size()))
                .build();
    }

    public NodeSettings withBootstraps(List<Endpoint> through) {
        return new NodeSettingsBuilder().from(this).bootstraps(through).build();
    }

    public NodeSettings withLimits(NodeLimits within) {
        return new NodeSettingsBuilder().from(this).limits(within).build();
    }

    public NodeSettings withUnderlay(Underlay over) {
        return new NodeSettingsBuilder().from(this).underlay(over).build();
    }

    public NodeSettings withJournal(@Nullable Path file) {
        return new NodeSettingsBuilder().from(this).journal(file).build();
    }

    /**
     * Returns a copy in which the node is declared to be behind a NAT or firewall, or to be reachable, or detects that
     * itself.
     */
    public NodeSettings withHidden(Hidden as) {
        return new NodeSettingsBuilder().from(this).hidden(as).build();
    }

    /** Returns a copy that dials other nodes through an HTTP proxy, or directly if it is null. */
    public NodeSettings withHttpProxy(@Nullable HttpProxy through) {
        return new NodeSettingsBuilder().from(this).httpProxy(through).build();
    }

    public NodeSettings withMessages(MessageSettings forMessages) {
        return new NodeSettingsBuilder().from(this).messages(forMessages).build();
    }
}
