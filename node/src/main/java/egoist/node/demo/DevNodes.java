package egoist.node.demo;

import egoist.io.FileTrouble;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeLimits;
import egoist.node.NodeSettings;
import egoist.node.config.NodeConfig;
import egoist.node.daemon.RunningPolicy;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.state.DataDirectory;
import egoist.node.stream.rule.StreamRules;
import egoist.node.topic.StoreLimits;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and holds the nodes of the demonstration overlay that {@code egoist node dev} runs in one process. The nodes
 * get their certificates from a temporary certificate authority, and obey {@code egoist node deploy} as real nodes do.
 * This class also crashes and restarts single nodes at the user's request. It is not thread-safe.
 */
public final class DevNodes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("egoist.node");
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);

    /**
     * All nodes have one address. A slow handshake only shows a busy machine, and a timeout
     * would add another handshake to the load.
     */
    private static final NodeLimits LIMITS = NodeLimits.DEFAULT
            .withConnections(1024, 256, 256)
            .withTimes(
                    Duration.ofSeconds(30),
                    NodeLimits.DEFAULT.frameTime(),
                    NodeLimits.DEFAULT.silence(),
                    NodeLimits.DEFAULT.writeTime());

    private final DevFolder folder;
    private final PeerRecipe recipe;
    private final CertificateAuthority authority;
    private final Identity first;
    private final NodeConfig config;
    private final Node bootstrap;
    private final PlaneDelays delays = new PlaneDelays();
    private final Map<String, Member> members = new LinkedHashMap<>();

    /** The most recently started instance of a node. Its policy is null after a crash. */
    private record Member(
            Node node, DataDirectory data, @Nullable RunningPolicy policy) {
        void stop() {
            node.crash();
            data.close();
        }
    }

    /** Creates the authority, and starts the bootstrap node. */
    public DevNodes(DevFolder folder, PeerRecipe recipe) throws IOException, GeneralSecurityException {
        this.folder = folder;
        this.recipe = recipe;
        this.authority = CertificateAuthority.create(DevFolder.OVERLAY, CertificateAuthority.DEFAULT_VALIDITY);
        this.first = issue(DevFolder.FIRST_NODE);
        folder.storeKeys(authority, first);
        this.config = folder.config(recipe.view());
        this.bootstrap = Node.start(settings(issue("bootstrap"), 0).withRole(NodeSettings.Role.BOOTSTRAP));
        delays.meet(bootstrap.endpoint());
    }

    private Identity issue(String name) throws GeneralSecurityException {
        return authority.issue(name, CertificateAuthority.DEFAULT_VALIDITY);
    }

    private NodeSettings settings(Identity identity, int port) {
        Credentials credentials = Credentials.certified(identity, authority.certificate(), DenyList.empty());
        Path data = folder.data(identity.name());
        return NodeSettings.of(DevFolder.OVERLAY, new Endpoint("127.0.0.1", port), data, credentials, recipe)
                .withHidden(NodeSettings.Hidden.FALSE)
                .withLimits(LIMITS);
    }

    /** Starts one more node. */
    public void add() throws IOException, GeneralSecurityException {
        start(settings(members.isEmpty() ? first : issue("n" + (members.size() + 1)), 0));
    }

    /** Lets the nodes find each other. Called once, when all have started. */
    public void connect() {
        delays.open();
    }

    private Node start(NodeSettings own) throws IOException {
        NodeSettings settings =
                own.withBootstraps(List.of(bootstrap.endpoint())).withUnderlay(delays);
        DataDirectory data = DataDirectory.open(settings.dataDirectory());
        try {
            Node node = Node.startOn(data, settings, StoreLimits.DEFAULT, event -> {}, StreamRules.NONE, List.of());
            delays.meet(node.endpoint());
            members.put(
                    own.credentials().identity().name(), new Member(node, data, new RunningPolicy(node, config, LOG)));
            return node;
        } catch (IOException | RuntimeException e) {
            data.close();
            throw e;
        }
    }

    /** Returns the nodes that have not crashed, in the order of their names' numbers. */
    public List<Node> running() {
        return members.values().stream()
                .filter(member -> member.policy != null)
                .map(Member::node)
                .toList();
    }

    /**
     * Follows deployments, and serves the requests to crash and revive nodes. Called once a second.
     *
     * @param revived receives each node that has started again
     */
    public void poll(PrintWriter out, Consumer<Node> revived) {
        for (Map.Entry<String, Member> entry : List.copyOf(members.entrySet())) {
            Member member = entry.getValue();
            if (member.policy != null) {
                member.policy.poll();
            }
            try {
                serve(entry.getKey(), member, out, revived);
            } catch (IOException e) {
                out.println(entry.getKey() + ": " + FileTrouble.text(e)); // the request stays, for another attempt
            }
        }
        out.flush();
    }

    private void serve(String name, Member member, PrintWriter out, Consumer<Node> revived) throws IOException {
        boolean crashed = member.policy == null;
        Files.deleteIfExists(folder.request(name, !crashed)); // it is fulfilled already
        if (!Files.exists(folder.request(name, crashed))) {
            return;
        }
        if (crashed) {
            // The emulated delays belong to the address, so the node needs its earlier port.
            Identity identity = member.node.settings().credentials().identity();
            revived.accept(
                    start(settings(identity, member.node.endpoint().port()).withPeer(member.node.recipe())));
        } else {
            member.stop();
            members.put(name, new Member(member.node, member.data, null));
        }
        out.println(name + (crashed ? " runs again" : " has crashed"));
        Files.deleteIfExists(folder.request(name, crashed));
    }

    /** Returns how far the running nodes have come with their links and measurements. */
    public WarmUp warmUp() {
        return WarmUp.of(running(), delays);
    }

    /** Makes all nodes announce their departure. */
    public void leave() {
        bootstrap.leave(LEAVE_TIMEOUT);
        running().forEach(node -> node.leave(LEAVE_TIMEOUT));
    }

    /** Ends all traffic between the nodes, which frees the processors for stopping them. Any thread may call it. */
    public void disconnect() {
        delays.close();
    }

    /**
     * Stops all nodes at once. No node waits for its neighbours, because they stop too. Each node waits for several of
     * its threads, which takes long on a busy machine, so the nodes stop in parallel.
     */
    @Override
    public void close() {
        disconnect();
        Executor ownThread = task -> new Thread(task, "stop").start();
        List<CompletableFuture<Void>> stops = members.values().stream()
                .map(member -> CompletableFuture.runAsync(member::stop, ownThread))
                .toList();
        bootstrap.crash();
        stops.forEach(CompletableFuture::join);
    }
}
