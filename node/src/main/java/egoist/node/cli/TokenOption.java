package egoist.node.cli;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The option that names the file with the API token, which state-changing requests require. */
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class TokenOption {
    private static final String VARIABLE = "EGOIST_API_TOKEN_FILE";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with the node's API token: api.token in its data directory (default:"
                    + " $EGOIST_API_TOKEN_FILE, else that of the configured node).")
    private @Nullable Path tokenFile;

    /** Sends an authorised POST request to an API path of a node, and returns the response. */
    JsonNode post(ClientOptions node, String path) {
        String variable = node.variable(VARIABLE);
        return node.post(path, tokenFile != null || variable == null ? tokenFile : Path.of(variable));
    }
}
