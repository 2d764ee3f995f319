package egoist.node;

import egoist.node.driver.PeerDriver;
import egoist.node.driver.internal.Harness;
import egoist.node.driver.internal.PeerOutputs;
import egoist.node.identity.GlobalId;
import egoist.node.identity.internal.DeploymentStore;
import egoist.node.identity.internal.RevocationList;
import egoist.node.internal.LinkSettings;
import egoist.node.internal.MqttStatus;
import egoist.node.internal.Rollout;
import egoist.node.state.internal.DataDirectory;
import egoist.node.stream.Streams;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.Subscription;
import egoist.node.topic.Topics;
import egoist.node.topic.internal.NodeTopics;
import egoist.node.transport.NodeTransport;
import egoist.node.transport.WallClock;
import egoist.node.view.Access;
import egoist.node.view.Announced;
import egoist.node.view.Carried;
import egoist.node.view.Link;
import egoist.node.view.LinkHealth;
import egoist.node.view.LocalHealth;
import egoist.node.view.LostMember;
import egoist.node.view.Measurements;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeListener;
import egoist.node.view.NodeProblem;
import egoist.node.view.NodeStatus;
import egoist.node.view.NodeView;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import egoist.node.view.Seed;
import egoist.node.view.Traffic;
import egoist.node.view.internal.Problems;
import egoist.node.view.route.internal.MissingRoute;
import egoist.node.view.route.internal.WaitingStream;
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
 * A running member of an overlay, and the entry point for embedding one in a Java program. A node connects to other
 * nodes, measures the network, and chooses its neighbours by its policy. Through the node, an application can publish
 * and subscribe to messages, and read the state of the overlay.
 *
 * <p>Create a node with {@link #start(NodeSettings)}. Stop it with {@link #leave(Duration)}, which notifies its
 * neighbours, or with {@link #close}, which does not. All methods are thread-safe.
 */
public final class Node implements NodeView, AutoCloseable {
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

    private final NodeSettings settings;
    private final NodeCounters counters = new NodeCounters();
    private final Announcer announcer = new Announcer();
    private final RuleWatch ruleWatch = new RuleWatch(announcer);
    private final Runnable releaseData;
    private final NodeThreads threads;
    private final Lifetime lifetime;
    private final WallClock clock;
    private final NodeTransport transport;
    private final RuleBook rules;
    private final PeerDriver driver;
    private final Streams streams;
    private final NodeTopics topics;
    private final Survey survey;
    private final PolicyChange policyChange;
    private final OwnMachine machine;
    private final SnapshotKeeper snapshots;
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
        announcer.add(listener);
        this.settings = settings;
        this.releaseData = releaseData;
        this.threads = new NodeThreads(settings.credentials().identity().name(), counters, announcer);
        this.lifetime = new Lifetime(settings, data, threads, announcer);
        this.clock = lifetime.clock();
        ToDriver toDriver = new ToDriver(announcer);
        try {
            this.transport = new NodeTransport(settings, counters, threads, clock, announcer, toDriver);
        } catch (IOException | RuntimeException | Error e) {
            lifetime.end();
            throw e;
        }
        this.rules = new RuleBook(transport, settings.peer().metric());
        OwnMachine opened = null;
        try {
            opened = new OwnMachine(settings, harness, transport, rules, announcer);
            this.machine = opened;
            this.snapshots =
                    new SnapshotKeeper(settings, machine, transport, announcer, clock, harness.statusSlowdown());
            PeerOutputs outputs = new PeerOutputs(
                    transport::send, snapshots::linkChanged, this::afterInput, announcer::decided, this::failed);
            this.driver = new PeerDriver(threads, clock, counters, machine.setup(snapshots::nameOf), outputs);
            this.policyChange = new PolicyChange(machine, driver, threads, announcer);
            this.survey = new Survey(transport, driver);
            PeerDistances distances = new PeerDistances(transport, driver);
            toDriver.connect(driver, survey, distances, transport);
            snapshots.serveTransport(settings.peer().metric());
            harness.members().forEach(transport::reserve);
            harness.attach(transport.endpoint(), driver::run);
            this.streams = NodeStreams.open(
                    settings, transport, threads, () -> snapshots.now(driver), distances, rules, announcer);
            this.topics = new NodeTopics(
                    settings,
                    store,
                    transport.messageLinks(),
                    threads,
                    action -> driver.run(() -> machine.withPeer(action)),
                    machine.packetObservers(),
                    streams,
                    () -> snapshots.now(driver).members());
        } catch (RuntimeException | Error e) {
            transport.close();
            lifetime.end();
            if (opened != null) {
                opened.close();
            }
            throw e;
        }
    }

    /**
     * Returns the component that carries application streams. It is idle until stream rules are set.
     *
     * @hidden
     */
    @Internal
    public Streams streams() {
        return streams;
    }

    /**
     * Does the public-key work for another node of this process in advance. It does not make that node a member.
     *
     * @hidden
     */
    @Internal
    public void meet(Node other) {
        transport.meet(other.transport);
    }

    /** Sets the operator's link rules. They take effect within one epoch, the time between rewiring decisions. */
    public void follow(LinkRules about) {
        rules.follow(about);
    }

    /** Sets the topics, and their sources, that the node delivers to its applications. By default it delivers none. */
    public void follow(TopicRules listed) {
        topics.follow(listed);
        streams.pinNames(listed);
    }

    @Override
    public TopicRules topicRules() {
        return topics.rules();
    }

    @Override
    public Topics topics() {
        return topics;
    }

    /** Publishes a message to the members that want its topic; see {@link Topics#publish(String, byte[])}. */
    public long publish(String topic, byte[] payload) throws InterruptedException {
        return topics.publish(topic, payload);
    }

    /** Subscribes to a topic that {@link #follow(TopicRules)} has named; see {@link Topics#subscribe}. */
    public Subscription subscribe(String topic) {
        return topics.subscribe(topic);
    }

    /** Replaces the advertised endpoints; an empty list detects them. Members learn of a change within seconds. */
    public void advertise(List<Endpoint> endpoints) {
        transport.advertise(endpoints);
    }

    /**
     * Returns a warning for each name or id prefix in the link, stream and topic rules that may not refer to the intended
     * member. New warnings are also published to the listeners.
     */
    public List<String> checkRules() {
        return ruleWatch.check(members(), rules.now(), streams, topics.rules());
    }

    /**
     * Starts a node. It listens when this method returns, and tries to join until it succeeds. A start that fails leaves
     * no port, thread or lock behind.
     *
     * @throws IOException if it cannot listen, or cannot open its data directory; the message names the address or directory
     * @throws IllegalArgumentException if settings contradict each other
     */
    public static Node start(NodeSettings settings) throws IOException {
        return start(settings, Announcer::logFailedLeave);
    }

    /**
     * Starts a node like {@link #start(NodeSettings)}, with a listener that receives all events from the beginning.
     */
    public static Node start(NodeSettings settings, NodeListener listener) throws IOException {
        return start(settings, listener, StoreLimits.DEFAULT);
    }

    /** Starts a node like {@link #start(NodeSettings, NodeListener)}, with other limits on its store of messages. */
    public static Node start(NodeSettings settings, NodeListener listener, StoreLimits store) throws IOException {
        return NodeStart.of(settings, store, listener, Harness.NONE, StreamRules.NONE);
    }

    /**
     * Starts a node whose first record already advertises the roles that these rules give it, so that no member
     * concludes that it exposes nothing. The caller must still apply the rules.
     *
     * @hidden
     */
    @Internal
    public static Node start(NodeSettings settings, NodeListener listener, StreamRules announced) throws IOException {
        return NodeStart.of(settings, StoreLimits.DEFAULT, listener, Harness.NONE, announced);
    }

    /**
     * Starts a node whose peer is configured and observed by an experiment.
     *
     * @hidden
     */
    @Internal
    public static Node startIn(Harness harness, NodeSettings settings, NodeListener listener) throws IOException {
        return NodeStart.of(settings, StoreLimits.DEFAULT, listener, harness, StreamRules.NONE);
    }

    /**
     * Starts a node on a data directory that stays open when the node closes.
     *
     * @param known revocation lists to enforce although a full disk may have refused them
     * @hidden
     */
    @Internal
    public static Node startOn(
            DataDirectory data,
            NodeSettings settings,
            NodeListener listener,
            StreamRules announced,
            List<RevocationList> known)
            throws IOException {
        return startOn(data, settings, StoreLimits.DEFAULT, listener, announced, known);
    }

    /**
     * Does the same with other limits on the store.
     *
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
        node.transport.revocationStore().addAll(known);
        return NodeStart.begin(node, announced);
    }

    /**
     * Returns the revocation lists in effect.
     *
     * @hidden
     */
    @Internal
    public List<RevocationList> revocationLists() {
        return transport.revocationStore().lists();
    }

    void begin(StreamRules announced) {
        streams.announce(announced);
        announcer.warnIfInsecure(settings.credentials());
        transport.start();
        driver.start();
        topics.start();
        lifetime.begin(topics::save);
        announcer.happened(NodeEvent.Kind.STARTED, "", "", "listening on " + endpoint());
    }

    // Runs on the peer's thread.

    private void afterInput() {
        machine.afterInput();
        snapshots.afterInput();
        topics.afterInput(snapshots.connectivity());
    }

    private void failed(RuntimeException e) {
        counters.rejected("peer-failed");
        announcer.peerFailed(e);
    }

    // The methods below may be called from any thread.

    /**
     * Reloads the secret files that have changed, and returns a description of the changes or an empty string.
     *
     * @throws IOException if a file cannot be used; the message names it. Its previous contents stay in effect, and
     *     the other files are reloaded.
     */
    public String readSecrets() throws IOException {
        return transport.readSecrets();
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
        return machine.policy().recipe();
    }

    /**
     * Switches to the policy and k of a recipe, whose other settings must be the present ones.
     *
     * @throws IllegalArgumentException if the policy cannot choose links; the earlier one then keeps running
     * @hidden
     */
    @Internal
    public void changePolicy(PeerRecipe recipe) {
        transport.state(policyChange.apply(recipe));
    }

    /**
     * Begins the trial for which {@link #changePolicy} would wait, unless that policy has had one. Does not block.
     *
     * @hidden
     */
    @Internal
    public CompletableFuture<?> tryPolicy(PeerRecipe recipe) {
        return policyChange.trial(recipe);
    }

    /**
     * Lets the policies that have failed their trials be tried again.
     *
     * @hidden
     */
    @Internal
    public void forgetRefusedPolicies() {
        policyChange.forgetRefusals();
    }

    /**
     * Returns the store of deployments. The node only passes them on; the caller of {@link #startOn} follows them.
     *
     * @hidden
     */
    @Internal
    public DeploymentStore deployments() {
        return transport.deployments();
    }

    @Override
    public Rollout rollout() {
        return transport.rollout();
    }

    public GlobalId id() {
        return settings.credentials().identity().id();
    }

    @Override
    public String name(String id) {
        return snapshots.name(id);
    }

    /** Returns the primary advertised endpoint, with the actual port. */
    public Endpoint endpoint() {
        return transport.endpoint();
    }

    /** Returns all advertised endpoints in order of preference. */
    public List<Endpoint> endpoints() {
        return transport.endpoints();
    }

    @Override
    public NodeStatus status() {
        return snapshots.status(settings, driver, leaving);
    }

    @Override
    public List<Member> members() {
        return streams.withReach(snapshots.now(driver).members());
    }

    @Override
    public Map<String, LinkSettings> linkSettings() {
        return snapshots.linkSettings();
    }

    @Override
    public List<LostMember> lostMembers() {
        return transport.lostMembers();
    }

    @Override
    public List<LostMember> formerMembers() {
        return transport.formerMembers();
    }

    @Override
    public List<Seed> seeds() {
        return transport.seeds();
    }

    @Override
    public LinkRules rules() {
        return rules.now();
    }

    @Override
    public List<String> missingThreads() {
        return threads.missing();
    }

    @Override
    public List<Link> links() {
        return snapshots.now(driver).links();
    }

    @Override
    public List<Announced> database() {
        return snapshots.now(driver).database();
    }

    @Override
    public int ringLinks() {
        return snapshots.now(driver).ringLinks();
    }

    @Override
    public Measurements measurements() {
        return survey.poll(members());
    }

    @Override
    public Traffic traffic() {
        return counters.traffic(transport.connections());
    }

    @Override
    public Carried carried() {
        return streams.now();
    }

    @Override
    public Carried carriedWithPaths() {
        return streams.nowWithPaths();
    }

    @Override
    public List<WaitingStream> waitingStreams() {
        return streams.waiting();
    }

    @Override
    public List<MissingRoute> missingRoutes() {
        return streams.missingRoutes(snapshots.now(driver).members());
    }

    @Override
    public CompletableFuture<RouteTestResult> testRoutes(String member, RouteTestPlan plan) throws IOException {
        return streams.test(GlobalId.parse(member), plan);
    }

    @Override
    public StreamRules streamRules() {
        return streams.rules();
    }

    @Override
    public boolean forgetName(String name) throws IOException {
        return NodeStreams.forget(streams, name, transport.losses().forget(name), members());
    }

    @Override
    public Access access() {
        return transport.access();
    }

    @Override
    public List<LinkHealth> linkHealth() {
        return transport.linkHealth();
    }

    @Override
    public LocalHealth localHealth() {
        return snapshots.localHealth(driver);
    }

    @Override
    public List<NodeProblem> problems() {
        return announcer.allProblems(members(), policyWarning());
    }

    /**
     * Returns the list to which the node's owner adds the problems that it finds itself.
     *
     * @hidden
     */
    @Internal
    public Problems problemList() {
        return announcer.problems();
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

    /** @hidden */
    @Internal
    @Override
    public Optional<MqttStatus> mqtt() {
        return mqtt.get();
    }

    /**
     * Returns why this node should be closed and started again, which is how it recovers from a start with a clock that was
     * wrong by more than a day, or behind its last run after a restore. {@code egoist node start} does so by itself.
     */
    public Optional<String> restartReason() {
        return lifetime.restartReason();
    }

    @Override
    public Map<String, Double> policyRecords() {
        return driver.records();
    }

    @Override
    public String policyWarning() {
        return driver.policyWarning();
    }

    @Override
    public void listen(NodeListener listener) {
        announcer.add(listener);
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
        new Departure(streams, topics, driver, transport, announcer)
                .run(machine.policy().config().joining().drainMicros(), patience, restarts);
        close();
    }

    /**
     * Closes the node without announcing its departure. It first waits up to three seconds for a partner to confirm the
     * published messages; if none does, it sends a warning to its listener, or logs it if it was started without one. Its
     * ports and its data directory are free when the first call returns. A second call has no effect.
     */
    @Override
    public void close() {
        if (!closed && !leaving) {
            topics.leave(LEAVE_TIMEOUT);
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
        topics.close();
        streams.close();
        driver.close();
        transport.close();
        lifetime.end();
        releaseData.run();
        machine.close();
    }
}
