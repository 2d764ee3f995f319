package egoist.node.view;

import egoist.node.LinkRules;
import egoist.node.identity.LinkSettings;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.Topics;
import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The interface through which programs and the HTTP API inspect a running node: its status, the members and links that
 * it knows, and its traffic. It also offers a few operations, such as leaving the overlay.
 *
 * <p>Every method may be called from any thread. The state comes from a snapshot that is at most about a second old, so
 * that readers never slow the node down. Nodes are identified by their overlay-wide ids, written as 32 hexadecimal
 * digits.
 */
public interface NodeView {
    /** Returns a summary of the node's state. */
    NodeStatus status();

    /** Returns all known members, this node first. */
    List<Member> members();

    /** Returns the members that this node has lost without their leaving, the latest loss first. */
    default List<LostMember> lostMembers() {
        return List.of();
    }

    /**
     * Returns the lost members that no longer cause a warning, because they were lost a day ago or another node has
     * their address.
     */
    default List<LostMember> formerMembers() {
        return List.of();
    }

    /** Returns who answers at each bootstrap address. */
    default List<Seed> seeds() {
        return List.of();
    }

    /** Returns the operator's exclusions and biases for links. */
    LinkRules rules();

    /** Returns the node's outgoing links, followed by its incoming links. */
    List<Link> links();

    /**
     * Returns the link-state database: the latest announcement of every origin. With a partial view, it has other members'
     * links only for a while after {@link #fetchLinks}.
     */
    List<Announced> database();

    /** Returns whether the overlay has {@code protocol.view: partial}, so that its members do not announce their links. */
    default boolean hasPartialView() {
        return false;
    }

    /**
     * Asks all members for their links if the view is partial, and waits up to a few seconds for the answers. The node
     * keeps them up to date for some seconds after the last call. With a full view, it does nothing.
     */
    default void fetchLinks() {}

    /** Returns whether {@link #database} has the links of the other members at present. */
    default boolean knowsAllLinks() {
        return true;
    }

    /**
     * Returns how many of the announced links form the ring that keeps the overlay connected, instead of being chosen
     * by a policy.
     */
    default int ringLinks() {
        return 0;
    }

    /**
     * Returns the link costs that members have measured to each other. The first call starts querying the members;
     * call again until {@link Measurements#waiting} is 0.
     */
    default Measurements measurements() {
        return Measurements.NONE;
    }

    /** Returns the transport's counters. */
    Traffic traffic();

    /** Returns the application streams that the node carries. */
    default Carried carried() {
        return Carried.NOTHING;
    }

    /**
     * Returns the same as {@link #carried}, but with the ids of all relays of a path, separated by spaces.
     *
     * @hidden
     */
    @Internal
    default Carried carriedWithPaths() {
        return carried();
    }

    /**
     * Returns the live members that streams cannot reach.
     *
     * @hidden
     */
    @Internal
    default List<MissingRoute> missingRoutes() {
        return List.of();
    }

    /**
     * Returns the streams and UDP flows that wait for a route.
     *
     * @hidden
     */
    @Internal
    default List<WaitingStream> waitingStreams() {
        return List.of();
    }

    /** Returns the node's settings for forwarding connections, such as {@code expose} and {@code forward}. */
    default StreamRules streamRules() {
        return StreamRules.NONE;
    }

    /** Returns the interface for publishing and subscribing. */
    default Topics topics() {
        return Topics.NONE;
    }

    /** Returns the topics that the node delivers to its applications. */
    default TopicRules topicRules() {
        return TopicRules.NONE;
    }

    /**
     * Forgets which member a name referred to when it was first used for a stream, so that the name may refer to
     * another member from now on. Also takes a member with that name or id off the {@link #lostMembers}, unless it is
     * alive. With {@code *} for any text, it forgets all lost and former members whose names match.
     *
     * @return whether a member was remembered for the name
     * @throws IOException if the change cannot be saved
     */
    default boolean forgetName(String name) throws IOException {
        return false;
    }

    /** Returns the state of the secret files, and which members have stored the revocation lists. */
    default Access access() {
        return Access.NONE;
    }

    /**
     * Begins a test of the routes to the member with that id. The result fails with an {@link IOException} whose
     * message says why.
     *
     * @throws IOException if the test cannot begin; the message says why
     */
    default CompletableFuture<RouteTestResult> testRoutes(String member, RouteTestPlan plan) throws IOException {
        throw new IOException("this node cannot test routes");
    }

    /** Returns the state of each open connection to another node. */
    List<LinkHealth> linkHealth();

    /**
     * Returns a description of the job of each thread of the node that has died unexpectedly. The list is empty on a
     * healthy node.
     */
    default List<String> missingThreads() {
        return List.of();
    }

    /** Returns how much the machine's load is delaying the node. */
    LocalHealth localHealth();

    /** Returns why the node's policy fails or hangs, or an empty string if it works. */
    default String policyWarning() {
        return "";
    }

    /** Returns the latest number that the node's policy has recorded under each name, in alphabetical order. */
    default Map<String, Double> policyRecords() {
        return Map.of();
    }

    /** Returns what currently impairs the node. The list is empty on a healthy node. */
    default List<NodeProblem> problems() {
        return List.of();
    }

    /**
     * Returns the state of the MQTT listener, if one is open.
     *
     * @hidden
     */
    @Internal
    default Optional<MqttStatus> mqtt() {
        return Optional.empty();
    }

    /**
     * Returns how each member chooses its links, by id. A member is missing if its settings were too large to publish.
     *
     * @hidden
     */
    @Internal
    default Map<String, LinkSettings> linkSettings() {
        return Map.of();
    }

    /**
     * Returns the latest deployment, and what each member has done with it.
     *
     * @hidden
     */
    @Internal
    default Rollout rollout() {
        return Rollout.NONE;
    }

    /** Returns the name of the node with that global id, or an empty string if it is unknown. Never blocks. */
    default String name(String id) {
        return "";
    }

    /** Adds a listener for future events. It is called on the node's threads and must return quickly. */
    void listen(NodeListener listener);

    /**
     * Asks the node to leave the overlay and stop. Returns immediately.
     *
     * @param restarts whether the node will be back shortly, so that others should keep it as a member
     */
    void leave(boolean restarts);
}
