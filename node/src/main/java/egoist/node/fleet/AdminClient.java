package egoist.node.fleet;

import egoist.io.Folders;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.PartialViewSettings;
import egoist.node.address.AdminClientNames;
import egoist.node.client.Confirmations;
import egoist.node.config.NodeConfig;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.RevocationList;
import egoist.node.identity.RevocationStore;
import egoist.node.view.Access;
import egoist.node.view.Member;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets a command deliver a signed instruction, such as a certificate revocation list, to the overlay's members when no
 * node is running on this machine. It starts a temporary node that joins the overlay for a few seconds. The temporary
 * node has its own key and makes only outgoing connections, so it needs no open port and does not change the files of
 * this machine's regular node.
 */
public final class AdminClient {
    /**
     * How much longer the temporary certificate lasts than the wait. It covers the clock differences that nodes accept.
     */
    private static final Duration VALIDITY = Duration.ofMinutes(6);

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

    private AdminClient() {}

    /** The work that a command does while the temporary node is running. */
    public interface Visit<T> {
        T run(Node adminClient) throws IOException, InterruptedException;
    }

    /** Delivers a revocation list, and returns which members have confirmed it within the time limit. */
    public static Confirmations deliver(LocalAuthority local, RevocationList list, Duration limit)
            throws IOException, GeneralSecurityException, InterruptedException {
        return visit(
                local,
                list,
                limit,
                node -> hasContacts(node)
                        ? Confirmations.await(
                                () -> observe(node, list), now -> node.status().ready(), limit)
                        : observe(node, list));
    }

    /** Returns whether the temporary node knows an address at which it may find a member. */
    public static boolean hasContacts(Node adminClient) {
        return !adminClient.settings().bootstraps().isEmpty()
                || !adminClient.access().members().isEmpty();
    }

    /**
     * Runs {@code visit} with a temporary node that is admitted for the time limit, and that holds {@code list} if it
     * is given.
     */
    public static <T> T visit(LocalAuthority local, @Nullable RevocationList list, Duration limit, Visit<T> visit)
            throws IOException, GeneralSecurityException, InterruptedException {
        Path data = Files.createTempDirectory("egoist-courier");
        try {
            Path known = local.config().dataDirectory().resolve("nodes");
            if (local.hasNode() && Files.isReadable(known)) {
                Files.copy(known, data.resolve("nodes"));
            }
            if (list != null) {
                RevocationStore.write(data, list);
            }
            Node node = Node.start(settings(local, data, limit));
            try {
                return visit.run(node);
            } finally {
                if (hasContacts(node)) {
                    node.leave(LEAVE_TIMEOUT);
                }
                node.close();
            }
        } finally {
            Folders.delete(data);
        }
    }

    private static NodeSettings settings(LocalAuthority local, Path data, Duration limit)
            throws GeneralSecurityException {
        NodeConfig config = local.config();
        Identity identity =
                local.authority().issue(AdminClientNames.of(System.currentTimeMillis()), VALIDITY.plus(limit));
        Credentials credentials = Credentials.certified(identity, local.trusted(), DenyList.empty());
        return NodeSettings.of(
                        local.authority().overlay(),
                        new Endpoint(config.listen().host(), 0),
                        data,
                        credentials,
                        recipe(config))
                .withBootstraps(config.bootstraps())
                .withLimits(config.limits())
                .withHttpProxy(config.httpProxy())
                .withHidden(NodeSettings.Hidden.TRUE);
    }

    /** Returns the node's metric and timing with the default policy, because the configured one may be broken. */
    private static PeerRecipe recipe(NodeConfig config) {
        PeerRecipe own = config.recipe();
        String policy = own.hasPartialView()
                ? PartialViewSettings.POLICY
                : PeerRecipe.bestResponse(own.degree()).policy();
        return new PeerRecipe(own.degree(), policy, Map.of(), own.metric(), own.protocol());
    }

    private static Confirmations observe(Node node, RevocationList list) {
        Set<String> alive = node.members().stream()
                .filter(member -> member.state() == Member.State.ALIVE && !member.self())
                .map(Member::id)
                .collect(Collectors.toSet());
        Access access = node.access();
        return new Confirmations(list.number(), access, alive);
    }
}
