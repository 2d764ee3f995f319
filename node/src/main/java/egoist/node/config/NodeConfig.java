package egoist.node.config;

import egoist.config.Setting;
import egoist.node.Endpoint;
import egoist.node.LinkRules;
import egoist.node.NodeLimits;
import egoist.node.NodeSettings;
import egoist.node.stream.rule.StreamRules;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checked configuration of a node.
 *
 * @param name its name for people
 * @param overlay name of the overlay
 * @param listen address where it listens
 * @param advertise address where others reach it; null for {@code listen} or automatic discovery
 * @param further more such addresses
 * @param bootstraps members to join through
 * @param dataDirectory absolute path of its data
 * @param journal file for the inputs of its peer, or null
 * @param recipe configuration of its peer
 * @param links the operator's rules for links
 * @param streams what it carries for applications
 * @param limits bounds on resources
 * @param security files of its secrets
 * @param api the pages for operators
 * @param log its log
 * @param settings every effective setting and its origin; it contains names of secret files but no secrets
 */
public record NodeConfig(
        String name,
        String overlay,
        Endpoint listen,
        @Nullable Endpoint advertise,
        List<Endpoint> further,
        List<Endpoint> bootstraps,
        Path dataDirectory,
        @Nullable Path journal,
        PeerRecipe recipe,
        LinkRules links,
        StreamRules streams,
        NodeLimits limits,
        Security security,
        Api api,
        Log log,
        List<Setting> settings) {

    /** The same with at most one advertised address and no streams. */
    public NodeConfig(
            String name,
            String overlay,
            Endpoint listen,
            @Nullable Endpoint advertise,
            List<Endpoint> bootstraps,
            Path dataDirectory,
            @Nullable Path journal,
            PeerRecipe recipe,
            LinkRules links,
            NodeLimits limits,
            Security security,
            Api api,
            Log log,
            List<Setting> settings) {
        this(
                name,
                overlay,
                listen,
                advertise,
                List.of(),
                bootstraps,
                dataDirectory,
                journal,
                recipe,
                links,
                StreamRules.NONE,
                limits,
                security,
                api,
                log,
                settings);
    }

    /** Configured addresses where others reach it, the best for unknown nodes first; empty for automatic discovery. */
    public List<Endpoint> advertised() {
        return advertise == null
                ? List.of()
                : Stream.concat(Stream.of(advertise), further.stream()).toList();
    }

    /**
     * @param keyStore PKCS#12 file of its key, or null
     * @param passwordFile file with that key store's password, or null
     * @param authority certificate of the overlay's authority, or null
     * @param overlayKeys file of the shared secret, or null
     * @param denyList file of denied ids, or null
     * @param insecure whether all nodes are admitted
     */
    public record Security(
            @Nullable Path keyStore,
            @Nullable Path passwordFile,
            @Nullable Path authority,
            @Nullable Path overlayKeys,
            @Nullable Path denyList,
            boolean insecure) {}

    /**
     * @param listen address of the pages, or null for none
     * @param tokenFile file with the secret for requests that change something
     * @param names accepted host names of the pages, besides addresses and the machine's own name
     */
    public record Api(@Nullable Endpoint listen, Path tokenFile, List<String> names) {
        /** The same without further names. */
        public Api(@Nullable Endpoint listen, Path tokenFile) {
            this(listen, tokenFile, List.of());
        }
    }

    /**
     * @param level {@code error}, {@code warn}, {@code info} or {@code debug}
     * @param json whether lines are JSON
     * @param repeatMicros period in which a repeated message about one peer appears only once
     * @param access whether each stream to a service of this node is logged
     */
    public record Log(String level, boolean json, long repeatMicros, boolean access) {
        /** The same with the access log. */
        public Log(String level, boolean json, long repeatMicros) {
            this(level, json, repeatMicros, true);
        }
    }

    /**
     * The settings to start a node with. It reads the files of secrets.
     *
     * @throws IOException if a file cannot be used; the message names it
     */
    public NodeSettings nodeSettings(NodeSettings.Role role) throws IOException {
        return NodeSettings.of(overlay, listen, dataDirectory, Secrets.credentials(this), recipe)
                .withRole(role)
                .withAdvertised(advertised())
                .withBootstraps(bootstraps)
                .withLimits(limits)
                .withJournal(journal);
    }
}
