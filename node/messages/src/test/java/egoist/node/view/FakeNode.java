package egoist.node.view;

import com.google.protobuf.ByteString;
import egoist.node.Endpoint;
import egoist.node.LinkRules;
import egoist.node.identity.Deployment;
import egoist.node.identity.LinkSettings;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.Topics;
import egoist.node.wire.DeploymentState;
import egoist.protocol.PeerRecipe;
import egoist.protocol.PeerStatus;
import egoist.protocol.message.Leaving;
import egoist.protocol.overlay.Wiring;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** An in-memory {@link NodeView} of a small overlay whose links the test controls. Node 0 is the observing node. */
public final class FakeNode implements NodeView {
    private final int nodes;
    private final List<NodeListener> listeners = new CopyOnWriteArrayList<>();
    private final Map<Integer, List<Announced.Target>> wirings = new TreeMap<>();
    private final Map<Integer, String> names = new ConcurrentHashMap<>();
    private volatile String metric = "delay";
    private volatile String notReady = "";
    private volatile List<String> missing = List.of();
    private volatile long tickedMillis = 20;
    private final Set<String> draining = new ConcurrentSkipListSet<>();
    private volatile boolean left;
    private volatile boolean comesBack;
    private volatile LinkRules rules = LinkRules.NONE;
    private volatile Traffic traffic = Traffic.none();
    private final long startedMillis = System.currentTimeMillis() - 90_000;
    private volatile StreamRules streamRules = StreamRules.NONE;
    private volatile Carried carried = Carried.NOTHING;
    private final List<Measurements> measurements = new CopyOnWriteArrayList<>();
    private int polls;
    private final Map<String, LinkSettings> stated = new ConcurrentHashMap<>();
    private final Map<Integer, Member.State> states = new ConcurrentHashMap<>();
    private volatile @Nullable Deployment deployment;
    private final Map<Integer, Rollout.Member> reports = new ConcurrentHashMap<>();
    private volatile TopicRules topicRules = TopicRules.NONE;
    private final FakeTopics topics = new FakeTopics();
    private final List<Integer> hidden = new CopyOnWriteArrayList<>();
    private final List<LostMember> lost = new CopyOnWriteArrayList<>();

    /** Puts a member behind a NAT, where it connects when n1 asks it to. */
    public void hide(int number) {
        hidden.add(number);
    }

    /** Lists a member as lost since the start of 2026. */
    public void lose(int number, String name) {
        Instant since = Instant.parse("2026-01-01T00:00:00Z");
        String text = "it answers pings over UDP, but TCP to 192.0.2.9:61223 fails";
        lost.add(new LostMember(id(number), name, "192.0.2.9:61223", since, LostMember.Cause.NO_TCP, text));
    }

    /** Makes a member state other settings. */
    public void run(int node, PeerRecipe recipe) {
        stated.put(id(node), LinkSettings.of(recipe));
    }

    public void state(int node, Member.State state) {
        states.put(node, state);
    }

    public void deploy(long number, PeerRecipe recipe, long costBefore) {
        deployment =
                new Deployment(number, LinkSettings.of(recipe), null, OptionalLong.of(costBefore), ByteString.EMPTY);
    }

    /** Makes a member report what it has done with a deployment. */
    public void report(int node, long number, DeploymentState.Stage stage) {
        DeploymentState state =
                DeploymentState.newBuilder().setNumber(number).setStage(stage).build();
        reports.put(node, new Rollout.Member(id(node), "n" + node, state, null));
    }

    @Override
    public Rollout rollout() {
        return new Rollout(deployment, List.copyOf(reports.values()));
    }

    /** At first, only n0 and n2 state their settings. */
    @Override
    public Map<String, LinkSettings> linkSettings() {
        Map<String, LinkSettings> all = new TreeMap<>(Map.of(
                id(0),
                LinkSettings.of(PeerRecipe.bestResponse(2)),
                id(2),
                LinkSettings.of(new PeerRecipe(
                        6, "bounded-best-response", Map.of("redundancy", "0.05", "probes", "40"), "delay", Map.of()))));
        all.putAll(stated);
        return all;
    }

    @Override
    public List<LostMember> lostMembers() {
        return lost;
    }

    /** Lists a topic, and adds traffic from n1 and to n2. */
    public void carryMessages() {
        topicRules = TopicRules.parse("news from n1 n2");
        topics.carry(id(1), id(2));
    }

    @Override
    public Optional<MqttStatus> mqtt() {
        return topicRules.sources().isEmpty()
                ? Optional.empty()
                : Optional.of(new MqttStatus(
                        new Endpoint("127.0.0.1", 1883),
                        Path.of("mqtt.token"),
                        2,
                        3,
                        10,
                        20,
                        1,
                        Map.of("password", 1L)));
    }

    @Override
    public TopicRules topicRules() {
        return topicRules;
    }

    @Override
    public Topics topics() {
        return topics;
    }

    /** Sets the metric. Costs keep their numbers, which are then in its unit. */
    public void metric(String name) {
        metric = name;
    }

    /** Sets the name of a node. */
    public void call(int number, String name) {
        names.put(number, name);
    }

    /** Sets the operator's link rules. */
    public void rules(LinkRules held) {
        rules = held;
    }

    /** Adds a stream to a node through a relay, with a round trip of 61 ms instead of 96 ms directly. */
    public void carry(int to, int relay) {
        long began = System.currentTimeMillis() - 250_000;
        carried = new Carried(
                List.of(new Carried.Stream(
                        17, "entry", "127.0.0.1:40122", id(to), 5432, id(relay), began, 1_258_291, 356_515_840)),
                List.of(new Carried.Failure(began, "127.0.0.1:40120", "n2:80", "not-exposed", "n2 does not expose 80")),
                List.of(new Carried.Way(id(to), id(relay), 61_000, 96_000, began, Map.of())),
                new Carried.Sums(Map.of(), Map.of("not-exposed", 1L), Map.of(), Map.of(), 0, 0));
    }

    /** Adds measurements to what the node carries: the direct route loses packets, so all traffic takes the relay. */
    public void measureRoutes(int to, int relay) {
        List<MeasuredRoute> measured = List.of(
                new MeasuredRoute(
                        id(to),
                        "",
                        new MeasuredRoute.Quality(96_000, 0.02, 0.02),
                        new MeasuredRoute.Quality(96_000, 0.104, 0),
                        Map.of("download", 120_000L),
                        Map.of()),
                new MeasuredRoute(
                        id(to),
                        id(relay),
                        new MeasuredRoute.Quality(61_000, -1, -1),
                        new MeasuredRoute.Quality(61_000, 0, 0.001),
                        Map.of("download", 11_000_000L, "udp", 16_000L),
                        Map.of("interactive", "default", "download", "throughput", "udp", "loss")));
        carried = new Carried(
                carried.streams(), carried.failures(), carried.ways(), carried.sums(), carried.flows(), measured);
    }

    /** Makes this node the entry of two UDP flows and of no stream: one over a relay, and one in a stream. */
    public void carryFlows(int to, int relay) {
        long began = System.currentTimeMillis() - 240_000;
        CarriedFlows.Counts counts = new CarriedFlows.Counts(10, 2048, 9, 300);
        List<CarriedFlows.Flow> open = List.of(
                new CarriedFlows.Flow(
                        18,
                        "entry",
                        "127.0.0.1:40123",
                        id(to),
                        51_820,
                        id(relay),
                        false,
                        began,
                        counts,
                        61_000,
                        96_000),
                new CarriedFlows.Flow(
                        19, "entry", "127.0.0.1:40124", id(relay), 53, "", true, began, counts, 30_000, -1));
        CarriedFlows flows = new CarriedFlows(open, Map.of("entry", counts), Map.of("too-large", 3L));
        carried = new Carried(List.of(), List.of(), List.of(), Carried.NOTHING.sums(), flows);
    }

    /** The plans of all tests of routes. A test of any member but n2 fails. */
    public final List<RouteTestPlan> tests = new CopyOnWriteArrayList<>();

    @Override
    public CompletableFuture<RouteTestResult> testRoutes(String member, RouteTestPlan plan) {
        tests.add(plan);
        return !member.equals(id(2))
                ? CompletableFuture.failedFuture(new IOException("it does not allow tests"))
                : CompletableFuture.completedFuture(new RouteTestResult(
                        member,
                        List.of(
                                new RouteTestResult.Route("", 96_000, 400, 0.1025, 0, 60_000, 12_600_000, ""),
                                new RouteTestResult.Route(id(3), 61_000, 0, -1, -1, 500_000, 500_000, ""),
                                new RouteTestResult.Route(id(4), -1, 0, -1, -1, -1, -1, "no answer"))));
    }

    /** Sets the stream rules. */
    public void streamRules(StreamRules rules) {
        streamRules = rules;
    }

    @Override
    public StreamRules streamRules() {
        return streamRules;
    }

    @Override
    public Carried carried() {
        return carried;
    }

    public FakeNode(int nodes) {
        this.nodes = nodes;
    }

    /** Creates a ring in which each node also links to the opposite one, with 10 ms per link. */
    public static FakeNode ring(int nodes) {
        FakeNode node = new FakeNode(nodes);
        for (int i = 0; i < nodes; i++) {
            node.wire(i, List.of((i + 1) % nodes, (i + nodes / 2) % nodes), 10_000);
        }
        return node;
    }

    /** Returns a node's id: 32 hexadecimal digits derived from its number. */
    public static String id(int node) {
        return String.format("%04x", node + 1).repeat(8);
    }

    public synchronized FakeNode wire(int origin, List<Integer> neighbours, long cost) {
        List<Announced.Target> links = new ArrayList<>();
        neighbours.forEach(to -> links.add(new Announced.Target(id(to), cost + 1000L * links.size())));
        wirings.put(origin, links);
        return this;
    }

    /** Makes a node announce that it is about to leave. */
    public void drain(int origin) {
        draining.add(id(origin));
    }

    public void tell(NodeEvent event) {
        listeners.forEach(listener -> listener.happened(event));
    }

    public void measure(int node, long micros) {
        listeners.forEach(listener -> listener.roundTrip(id(node), micros));
    }

    public void notReady(String why) {
        notReady = why;
    }

    /** Reports the named thread as dead. */
    public void lose(String thread) {
        missing = List.of(thread);
    }

    @Override
    public List<String> missingThreads() {
        return missing;
    }

    public void silentFor(long millis) {
        tickedMillis = millis;
    }

    public void count(Traffic counted) {
        traffic = counted;
    }

    public boolean left() {
        return left;
    }

    /** Returns whether the request to leave announced a restart. */
    public boolean comesBack() {
        return comesBack;
    }

    private List<Announced.Target> own() {
        return wirings.getOrDefault(0, List.of());
    }

    @Override
    public synchronized NodeStatus status() {
        int[] all = new int[nodes];
        for (int i = 0; i < nodes; i++) {
            all[i] = i;
        }
        int[] neighbours = own().stream().mapToInt(link -> number(link.peer())).toArray();
        int[] costs = own().stream().mapToInt(link -> (int) link.cost()).toArray();
        Wiring wiring = Wiring.of(neighbours);
        PeerStatus.Counts counts = new PeerStatus.Counts(7, 40, 60, 1, 2, 300, 3, 1, 5, 6, 8, 4, 9, 1);
        PeerStatus peer = new PeerStatus(
                0,
                PeerStatus.Phase.MEMBER,
                wiring,
                wiring,
                costs,
                new int[] {1},
                all,
                nodes,
                nodes,
                77,
                500,
                3,
                2,
                counts);
        return new NodeStatus(
                id(0),
                "n0",
                "node",
                "test",
                "127.0.0.1:61223",
                "127.0.0.1:61223",
                "best-response",
                metric,
                2,
                60_000_000,
                startedMillis,
                tickedMillis,
                notReady,
                false,
                System.currentTimeMillis() + 86_400_000L,
                peer);
    }

    private static int number(String id) {
        return Integer.parseInt(id.substring(0, 4), 16) - 1;
    }

    @Override
    public List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            long rtt = i == 0 ? -1 : 40_000L + 2_000L * i;
            members.add(new Member(
                    id(i),
                    names.getOrDefault(i, "n" + i),
                    "127.0.0." + (i + 1) + ":61223",
                    states.getOrDefault(i, Member.State.ALIVE),
                    i == 0,
                    rtt / 2,
                    rtt,
                    i == 2 ? "tcp" : "udp",
                    hidden.contains(i),
                    hidden.contains(i) ? List.of(id(1)) : List.of(),
                    hidden.contains(i) ? Member.Reach.CALLS_BACK : Member.Reach.DIRECT));
        }
        return members;
    }

    @Override
    public LinkRules rules() {
        return rules;
    }

    /** Returns how many polls a status server has begun. */
    public synchronized int polls() {
        return polls;
    }

    @Override
    public synchronized List<Link> links() {
        polls += Thread.currentThread().getName().contains("pages-watch") ? 1 : 0;
        List<Link> links = new ArrayList<>();
        own().forEach(link -> links.add(new Link(link.peer(), true, false, link.cost())));
        wirings.forEach((origin, targets) -> targets.stream()
                .filter(link -> origin != 0 && link.peer().equals(id(0)))
                .forEach(link -> links.add(new Link(id(origin), false, false, -1))));
        return links;
    }

    @Override
    public synchronized List<Announced> database() {
        List<Announced> database = new ArrayList<>();
        wirings.forEach((origin, links) -> {
            Leaving stay = draining.contains(id(origin)) ? Leaving.DRAINS : Leaving.NO;
            database.add(new Announced(id(origin), 1_840_761_667_201_829_587L, 3, stay, links));
        });
        return database;
    }

    /** Sets the results of successive calls to {@code measurements}. The last one is repeated. */
    public void measured(Measurements... looks) {
        measurements.addAll(List.of(looks));
    }

    @Override
    public Measurements measurements() {
        return measurements.size() > 1 ? measurements.remove(0) : measurements.get(0);
    }

    @Override
    public Traffic traffic() {
        return traffic;
    }

    @Override
    public List<LinkHealth> linkHealth() {
        return own().stream()
                .map(link -> new LinkHealth(link.peer(), 2, 20, 1500L * number(link.peer())))
                .toList();
    }

    @Override
    public Map<String, Double> policyRecords() {
        return Map.of("estimate", 12.5);
    }

    @Override
    public LocalHealth localHealth() {
        return new LocalHealth(250_000, 4_000_000, 3);
    }

    @Override
    public void listen(NodeListener listener) {
        listeners.add(listener);
    }

    @Override
    public void leave(boolean restarts) {
        left = true;
        comesBack = restarts;
    }
}
