package egoist.node;

import egoist.node.driver.Harness;
import egoist.node.identity.DeploymentStore;
import egoist.node.identity.GlobalId;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.RevocationList;
import egoist.node.monitor.Problems;
import egoist.node.pubsub.store.Store;
import egoist.node.state.DataDirectory;
import egoist.node.stream.Streams;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.Subscription;
import egoist.node.topic.Topics;
import egoist.node.view.Access;
import egoist.node.view.Announced;
import egoist.node.view.Carried;
import egoist.node.view.Link;
import egoist.node.view.LinkHealth;
import egoist.node.view.LocalHealth;
import egoist.node.view.LostMember;
import egoist.node.view.Measurements;
import egoist.node.view.Member;
import egoist.node.view.MissingRoute;
import egoist.node.view.MqttStatus;
import egoist.node.view.NodeListener;
import egoist.node.view.NodeProblem;
import egoist.node.view.NodeStatus;
import egoist.node.view.NodeView;
import egoist.node.view.Rollout;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import egoist.node.view.Seed;
import egoist.node.view.Traffic;
import egoist.node.view.WaitingStream;
import egoist.protocol.PeerRecipe;
import egoist.protocol.StateMachine;
import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A running member of an overlay network, and the entry point for embedding such a member in a Java program. A node
 * connects to other nodes, measures the network, and chooses its neighbours with the configured algorithm, its
 * <em>policy</em>. Through the node, an application can publish and subscribe to messages, and read the state of the
 * overlay.
 *
 * <p>Create a node with {@link #start(NodeSettings)}. Stop it with {@link #leave(Duration)}, which notifies its
 * neighbours, or with {@link #close}, which does not. All methods are thread-safe.
 */
public final class Node implements NodeView, AutoCloseable {
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

    private final NodeSettings settings;
    private final NodeParts parts;
    private volatile Consumer<Boolean> onLeave =
            restarts -> new Thread(() -> leave(LEAVE_TIMEOUT, restarts), "egoist leaving").start();
    private volatile Supplier<Optional<MqttStatus>> mqtt = Optional::empty;
    private volatile boolean leaving;
    private volatile boolean closed;

    Node(
            NodeSettings settings,
            StoreLimits store,
            NodeListener listener,
            Harness harness,
            DataDirectory data,
            Runnable releaseData)
            throws IOException {
        this.settings = PartialViewSettings.fit(settings);
        this.parts = new NodeParts(this.settings, store, listener, harness, data, releaseData);
    }

    /**
     * Returns the component that carries application streams. It is idle until stream rules are set.
     *
     * @hidden
     */
    @Internal
    public Streams streams() {
        return parts.streams;
    }

    /**
     * Does the public-key work for another node of this process in advance. It does not make that node a member.
     *
     * @hidden
     */
    @Internal
    public void meet(Node other) {
        parts.transport.meet(other.parts.transport);
    }

    /**
     * Sets the operator's link rules. They take effect within one epoch, the time between two choices of links.
     *
     * @throws IllegalArgumentException if there are any, and the node has a partial view
     */
    public void follow(LinkRules about) {
        if (!floodsLinks() && !about.isEmpty()) {
            throw new IllegalArgumentException(PartialViewSettings.NO_LINK_RULES);
        }
        parts.rules.follow(about);
    }

    /**
     * Sets the topics that the node delivers to its applications, and whose messages it accepts on each. By default the
     * node delivers no topic.
     */
    public void follow(TopicRules listed) {
        parts.topics.follow(listed);
        parts.streams.pinNames(listed);
    }

    @Override
    public TopicRules topicRules() {
        return parts.topics.rules();
    }

    @Override
    public Topics topics() {
        return parts.topics;
    }

    /** Publishes a message to the members that want its topic; see {@link Topics#publish(String, byte[])}. */
    public long publish(String topic, byte[] payload) throws InterruptedException {
        return parts.topics.publish(topic, payload);
    }

    /** Subscribes to a topic that {@link #follow(TopicRules)} has named; see {@link Topics#subscribe}. */
    public Subscription subscribe(String topic) {
        return parts.topics.subscribe(topic);
    }

    /**
     * Replaces the advertised endpoints. With an empty list, the node detects its endpoints itself. Members learn of a
     * change within seconds.
     */
    public void advertise(List<Endpoint> endpoints) {
        parts.transport.advertise(endpoints);
    }

    /**
     * Returns a warning for each name or id prefix in the link, stream and topic rules that may not refer to the intended
     * member. New warnings are also published to the listeners.
     */
    public List<String> checkRules() {
        return parts.ruleWatch.check(members(), parts.rules.now(), parts.streams, parts.topics.rules());
    }

    /**
     * Starts a node. It listens when this method returns, and tries to join until it succeeds. A start that fails leaves
     * no port, thread or lock behind.
     *
     * @throws IOException if it cannot listen, or cannot open its data directory; the message names the address or directory
     * @throws IllegalArgumentException if settings contradict each other
     */
    public static Node start(NodeSettings settings) throws IOException {
        return start(settings, EventDispatcher::logFailedLeave);
    }

    /**
     * Starts a node like {@link #start(NodeSettings)}, with a listener that receives all events from the beginning.
     */
    public static Node start(NodeSettings settings, NodeListener listener) throws IOException {
        return start(settings, listener, StoreLimits.DEFAULT);
    }

    /** Starts a node like {@link #start(NodeSettings, NodeListener)}, with other limits on its store of messages. */
    public static Node start(NodeSettings settings, NodeListener listener, StoreLimits store) throws IOException {
        return NodeStart.of(settings, store, listener, Harness.NONE);
    }

    /**
     * Starts a node whose peer is configured and observed by an experiment.
     *
     * @hidden
     */
    @Internal
    public static Node startIn(Harness harness, NodeSettings settings, NodeListener listener) throws IOException {
        return NodeStart.of(settings, StoreLimits.DEFAULT, listener, harness);
    }

    /**
     * Starts a node on a data directory that stays open when the node closes.
     *
     * @param announced the stream rules that the node advertises from its first moment, so that no member concludes
     *     that the node exposes nothing. The caller must still apply the rules.
     * @param known revocation lists to enforce, even if they could not be stored because the disk was full
     * @hidden
     */
    @Internal
    public static Node startOn(
            DataDirectory data,
            NodeSettings settings,
            StoreLimits store,
            NodeListener listener,
            StreamRules announced,
            List<RevocationList> known)
            throws IOException {
        Node node = new Node(settings, store, listener, Harness.NONE, data, () -> {});
        node.parts.transport.revocationStore().addAll(known);
        return NodeStart.begin(node, announced);
    }

    /**
     * Returns the revocation lists in effect.
     *
     * @hidden
     */
    @Internal
    public List<RevocationList> revocationLists() {
        return parts.transport.revocationStore().lists();
    }

    void begin(StreamRules announced) {
        parts.begin(announced);
    }

    /**
     * Reloads the secret files that have changed, and returns a description of the changes or an empty string.
     *
     * @throws IOException if a file cannot be used; the message names it. Its previous contents stay in effect, and
     *     the other files are reloaded.
     */
    public String readSecrets() throws IOException {
        return parts.transport.readSecrets();
    }

    /** Returns the settings that the node was started with. */
    public NodeSettings settings() {
        return settings;
    }

    /**
     * Returns the peer's present settings.
     *
     * @hidden
     */
    @Internal
    public PeerRecipe recipe() {
        return parts.machine.policy().recipe();
    }

    /**
     * Switches to the policy and k of a recipe, whose other settings must be the present ones.
     *
     * @throws IllegalArgumentException if the policy cannot choose links; the earlier one then keeps running
     * @hidden
     */
    @Internal
    public void changePolicy(PeerRecipe recipe) {
        parts.transport.state(parts.policyChange.apply(recipe));
    }

    /**
     * Begins the test run of a policy, for which {@link #changePolicy} would otherwise wait. Does not block, and does
     * not repeat an earlier test run of the same policy.
     *
     * @hidden
     */
    @Internal
    public CompletableFuture<?> tryPolicy(PeerRecipe recipe) {
        return parts.policyChange.trial(recipe);
    }

    /**
     * Lets the policies that have failed their test runs be tested again.
     *
     * @hidden
     */
    @Internal
    public void forgetRefusedPolicies() {
        parts.policyChange.forgetRefusals();
    }

    /**
     * Returns the store of deployments, which are signed changes of policy and k for all members. The node only passes
     * them on to other members. The caller of {@link #startOn} applies them.
     *
     * @hidden
     */
    @Internal
    public DeploymentStore deployments() {
        return parts.transport.deployments();
    }

    /**
     * Returns the latest deployment, and what the members have done with it.
     *
     * @hidden
     */
    @Internal
    @Override
    public Rollout rollout() {
        return parts.transport.rollout();
    }

    public GlobalId id() {
        return settings.credentials().identity().id();
    }

    @Override
    public String name(String id) {
        return parts.snapshots.name(id);
    }

    /** Returns the primary advertised endpoint, with the actual port. */
    public Endpoint endpoint() {
        return parts.transport.endpoint();
    }

    /** Returns all advertised endpoints in order of preference. */
    public List<Endpoint> endpoints() {
        return parts.transport.endpoints();
    }

    @Override
    public NodeStatus status() {
        return parts.snapshots.status(settings, parts.driver, leaving);
    }

    @Override
    public List<Member> members() {
        return parts.streams.withReach(parts.snapshots.now(parts.driver).members());
    }

    /**
     * Returns how each member chooses its links, by id.
     *
     * @hidden
     */
    @Internal
    @Override
    public Map<String, LinkSettings> linkSettings() {
        return parts.snapshots.linkSettings();
    }

    @Override
    public List<LostMember> lostMembers() {
        return parts.transport.lostMembers();
    }

    @Override
    public List<LostMember> formerMembers() {
        return parts.transport.formerMembers();
    }

    @Override
    public List<Seed> seeds() {
        return parts.transport.seeds();
    }

    @Override
    public LinkRules rules() {
        return parts.rules.now();
    }

    @Override
    public List<String> missingThreads() {
        return parts.threads.missing();
    }

    @Override
    public List<Link> links() {
        return parts.snapshots.now(parts.driver).links();
    }

    @Override
    public List<Announced> database() {
        return parts.snapshots.now(parts.driver).database();
    }

    @Override
    public boolean hasPartialView() {
        return settings.peer().hasPartialView();
    }

    private boolean floodsLinks() {
        return settings.peer().view().floodsLinks();
    }

    @Override
    public void fetchLinks() {
        if (!floodsLinks()) {
            parts.snapshots.fetchLinks(parts.driver);
        }
    }

    @Override
    public boolean knowsAllLinks() {
        return floodsLinks() || parts.snapshots.now(parts.driver).hasAllLinks();
    }

    @Override
    public int ringLinks() {
        return parts.snapshots.now(parts.driver).ringLinks();
    }

    @Override
    public Measurements measurements() {
        return parts.costCollector.poll(members());
    }

    @Override
    public Traffic traffic() {
        return parts.counters.traffic(parts.transport.connections());
    }

    @Override
    public Carried carried() {
        return parts.streams.now();
    }

    @Override
    public Carried carriedWithPaths() {
        return parts.streams.nowWithPaths();
    }

    /**
     * Returns the streams and flows that wait for a route.
     *
     * @hidden
     */
    @Internal
    @Override
    public List<WaitingStream> waitingStreams() {
        return parts.streams.waiting();
    }

    /**
     * Returns the members to which streams have no route.
     *
     * @hidden
     */
    @Internal
    @Override
    public List<MissingRoute> missingRoutes() {
        return parts.streams.missingRoutes(parts.snapshots.now(parts.driver).members());
    }

    @Override
    public CompletableFuture<RouteTestResult> testRoutes(String member, RouteTestPlan plan) throws IOException {
        if (!floodsLinks() && Forward.OVERLAY.equals(plan.via())) {
            throw new IOException(PartialViewSettings.NO_ROUTES_OVER_LINKS);
        }
        return parts.streams.test(GlobalId.parse(member), plan);
    }

    @Override
    public StreamRules streamRules() {
        return parts.streams.rules();
    }

    @Override
    public boolean forgetName(String name) throws IOException {
        boolean consumed = parts.topics.consumers().forget(name);
        boolean known =
                NodeStreams.forget(parts.streams, name, parts.transport.losses().forget(name), members());
        if (consumed) {
            parts.topics.store().awaitSync(Store.REQUEST_WAIT);
        }
        return known || consumed;
    }

    @Override
    public Access access() {
        return parts.transport.access();
    }

    @Override
    public List<LinkHealth> linkHealth() {
        return parts.transport.linkHealth();
    }

    @Override
    public LocalHealth localHealth() {
        return parts.snapshots.localHealth(parts.driver);
    }

    @Override
    public List<NodeProblem> problems() {
        return parts.dispatcher.allProblems(members(), policyWarning());
    }

    /**
     * Returns the list to which the node's owner adds the problems that it finds itself.
     *
     * @hidden
     */
    @Internal
    public Problems problemList() {
        return parts.dispatcher.problems();
    }

    /**
     * Connects the node to the command that runs it.
     *
     * @param onLeave takes over {@link #leave(boolean)}, so that the process exits with the node
     * @param mqtt the state of the command's MQTT listener
     * @hidden
     */
    @Internal
    public void runBy(Consumer<Boolean> onLeave, Supplier<Optional<MqttStatus>> mqtt) {
        this.onLeave = onLeave;
        this.mqtt = mqtt;
    }

    /**
     * Returns the state of the MQTT listener, if a command runs one for this node.
     *
     * @hidden
     */
    @Internal
    @Override
    public Optional<MqttStatus> mqtt() {
        return mqtt.get();
    }

    /**
     * Returns why this node should be closed and started again, or nothing if there is no reason. A restart lets the
     * node recover from starting with a clock that was wrong by more than a day, or that was behind the node's previous
     * run after a restore. {@code egoist node start} restarts its node by itself.
     */
    public Optional<String> restartReason() {
        return parts.lifetime.restartReason();
    }

    @Override
    public Map<String, Double> policyRecords() {
        return parts.driver.records();
    }

    @Override
    public String policyWarning() {
        return parts.driver.policyWarning();
    }

    @Override
    public void listen(NodeListener listener) {
        parts.dispatcher.add(listener);
    }

    /** Waits until the node is ready. Returns false on a timeout. */
    public boolean awaitReady(Duration timeout) throws InterruptedException {
        return Readiness.await(() -> status().ready(), timeout);
    }

    @Override
    public void leave(boolean restarts) {
        onLeave.accept(restarts);
    }

    /** Leaves the overlay permanently, see {@link #leave(Duration, boolean)}. */
    public void leave(Duration patience) {
        leave(patience, false);
    }

    /**
     * Leaves the overlay: drains traffic for the configured time, notifies all neighbours, waits up to
     * {@code patience} for the notifications to be sent, and closes. If {@code restarts} is true, the node announces a
     * restart instead of a departure; see {@link StateMachine#leave}.
     */
    public void leave(Duration patience, boolean restarts) {
        if (closed || leaving) {
            return;
        }
        leaving = true;
        new Departure(parts.streams, parts.topics, parts.driver, parts.transport, parts.dispatcher)
                .run(parts.machine.policy().config().joining().drainMicros(), patience, restarts);
        close();
    }

    /**
     * Closes the node without announcing its departure. It first waits up to three seconds for a neighbour to confirm
     * the published messages; if none does, it sends a warning to its listener, or logs it if it was started without
     * one. Its ports and its data directory are free when the first call returns. A second call has no effect.
     */
    @Override
    public void close() {
        if (!closed && !leaving) {
            parts.topics.leave(LEAVE_TIMEOUT);
        }
        crash();
    }

    /**
     * Closes the node immediately, as a crash would.
     *
     * @hidden
     */
    @Internal
    public void crash() {
        if (closed) {
            return;
        }
        closed = true;
        parts.close();
    }
}
