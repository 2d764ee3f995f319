package egoist.node.fleet;

import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.node.client.ApiClient;
import egoist.node.config.NodeConfig;
import egoist.node.doctor.AddressNotes;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Lets a command such as {@code egoist node join} wait until the node that it has started has joined the overlay. It
 * polls the node's HTTP API, and fails with an explanation if the other members refuse the node or the time runs out.
 */
public final class JoinWait {
    /**
     * How long to keep waiting after a refusal, per bootstrap address, because another member may still admit the node.
     */
    private static final Duration REFUSAL_GRACE = Duration.ofSeconds(3);

    private JoinWait() {}

    /**
     * Waits until the node is ready. At the timeout, a node that has a link counts as joined.
     *
     * @throws UserError if the node is refused, exits, or has no link in time
     */
    public static void await(NodeRunner node, NodeConfig config, ApiClient client, Duration timeout)
            throws IOException, InterruptedException {
        Duration grace = REFUSAL_GRACE.multipliedBy(config.bootstraps().size());
        long began = System.nanoTime();
        long notRefused = began;
        while (true) {
            JsonNode status = client.get("/v1/status");
            boolean linked =
                    status.path("outLinks").asInt() + status.path("inLinks").asInt() > 0;
            long now = System.nanoTime();
            boolean late = now - began > timeout.toNanos();
            if (status.path("ready").asBoolean() || (late && linked)) {
                return;
            }
            if (status.path("refusals").isEmpty() || status.path("members").asInt() > 1) {
                notRefused = now;
            } else if (late || now - notRefused > grace.toNanos()) {
                throw new UserError(
                        ExitCodes.ERROR,
                        "this node was not admitted: "
                                + status.path("refusals").path(0).path("text").asString()
                                + ". If the token was revoked, get a new one from 'egoist node invite'");
            }
            if (late) {
                Optional<String> full = FullMembers.explain(
                        client.get("/v1/events").path("events"),
                        client.get("/v1/members").path("members"));
                throw new UserError(
                        ExitCodes.ERROR,
                        full.orElse("could not join through " + AddressNotes.text(config.bootstraps()) + " in "
                                + timeout.toSeconds()
                                + " s (" + status.path("notReady").asString("")
                                + "). Check that a node runs there and that its TCP port is open, or give another"
                                + " address with --overlay.bootstrap. A revoked token has the same effect"));
            }
            node.pause();
        }
    }

    /**
     * Waits until a ready node lists the whole overlay, and returns the number of members. A node lists only those that
     * it has measured or has an announcement from, so its first link can make it ready before it lists the others.
     */
    public static int awaitMembers(NodeRunner node, ApiClient client, Duration timeout)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (!listsAll(client) && System.nanoTime() - end < 0) {
            node.pause();
        }
        return client.get("/v1/status").path("members").asInt();
    }

    /** Returns whether the node has the announcements of others, and of every member to which a link leads. */
    private static boolean listsAll(ApiClient client) {
        if (client.get("/v1/status").path("view").asString("full").equals("partial")) {
            return true; // such a node chooses its first links from the whole list
        }
        JsonNode origins = client.get("/v1/lsdb").path("origins");
        Set<JsonNode> ids =
                origins.valueStream().map(origin -> origin.path("id")).collect(Collectors.toSet());
        return ids.size() > 1
                && origins.valueStream()
                        .flatMap(origin -> origin.path("links").valueStream())
                        .allMatch(link -> ids.contains(link.path("id")));
    }
}
