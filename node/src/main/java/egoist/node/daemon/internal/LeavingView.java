package egoist.node.daemon.internal;

import egoist.node.LinkRules;
import egoist.node.internal.LinkSettings;
import egoist.node.internal.MqttStatus;
import egoist.node.internal.Rollout;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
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
import egoist.node.view.NodeListener;
import egoist.node.view.NodeProblem;
import egoist.node.view.NodeStatus;
import egoist.node.view.NodeView;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import egoist.node.view.Seed;
import egoist.node.view.Traffic;
import egoist.node.view.route.internal.MissingRoute;
import egoist.node.view.route.internal.WaitingStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A {@link NodeView} that passes requests to leave to the command running the node, so that the process exits with the
 * node, and that knows the command's MQTT listener. All other methods delegate.
 */
public final class LeavingView implements NodeView {
    private final NodeView node;
    private final Consumer<Boolean> onLeave;
    private final Supplier<Optional<MqttStatus>> mqtt;

    /**
     * Wraps a view.
     *
     * @param onLeave called on a request to leave, with true if the node will restart
     */
    public LeavingView(NodeView node, Consumer<Boolean> onLeave) {
        this(node, onLeave, Optional::empty);
    }

    LeavingView(NodeView node, Consumer<Boolean> onLeave, Supplier<Optional<MqttStatus>> mqtt) {
        this.node = node;
        this.onLeave = onLeave;
        this.mqtt = mqtt;
    }

    @Override
    public Optional<MqttStatus> mqtt() {
        return mqtt.get();
    }

    @Override
    public NodeStatus status() {
        return node.status();
    }

    @Override
    public List<Member> members() {
        return node.members();
    }

    @Override
    public String name(String id) {
        return node.name(id);
    }

    @Override
    public List<LostMember> lostMembers() {
        return node.lostMembers();
    }

    @Override
    public List<LostMember> formerMembers() {
        return node.formerMembers();
    }

    @Override
    public List<Seed> seeds() {
        return node.seeds();
    }

    @Override
    public LinkRules rules() {
        return node.rules();
    }

    @Override
    public List<Link> links() {
        return node.links();
    }

    @Override
    public List<Announced> database() {
        return node.database();
    }

    @Override
    public int ringLinks() {
        return node.ringLinks();
    }

    @Override
    public Measurements measurements() {
        return node.measurements();
    }

    @Override
    public Topics topics() {
        return node.topics();
    }

    @Override
    public Traffic traffic() {
        return node.traffic();
    }

    @Override
    public Carried carried() {
        return node.carried();
    }

    @Override
    public Carried carriedWithPaths() {
        return node.carriedWithPaths();
    }

    @Override
    public List<WaitingStream> waitingStreams() {
        return node.waitingStreams();
    }

    @Override
    public List<MissingRoute> missingRoutes() {
        return node.missingRoutes();
    }

    @Override
    public TopicRules topicRules() {
        return node.topicRules();
    }

    @Override
    public StreamRules streamRules() {
        return node.streamRules();
    }

    @Override
    public CompletableFuture<RouteTestResult> testRoutes(String member, RouteTestPlan plan) throws IOException {
        return node.testRoutes(member, plan);
    }

    @Override
    public boolean forgetName(String name) throws IOException {
        return node.forgetName(name);
    }

    @Override
    public Access access() {
        return node.access();
    }

    @Override
    public List<LinkHealth> linkHealth() {
        return node.linkHealth();
    }

    @Override
    public List<String> missingThreads() {
        return node.missingThreads();
    }

    @Override
    public List<NodeProblem> problems() {
        return node.problems();
    }

    @Override
    public Map<String, LinkSettings> linkSettings() {
        return node.linkSettings();
    }

    @Override
    public Rollout rollout() {
        return node.rollout();
    }

    @Override
    public Map<String, Double> policyRecords() {
        return node.policyRecords();
    }

    @Override
    public String policyWarning() {
        return node.policyWarning();
    }

    @Override
    public LocalHealth localHealth() {
        return node.localHealth();
    }

    @Override
    public void listen(NodeListener listener) {
        node.listen(listener);
    }

    @Override
    public void leave(boolean restarts) {
        onLeave.accept(restarts);
    }
}
