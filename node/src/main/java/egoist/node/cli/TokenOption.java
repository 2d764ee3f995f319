package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.node.FileTrouble;
import egoist.node.http.Token;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the file with the API token, which state-changing requests require. */
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class TokenOption {
    private static final String VARIABLE = "EGOIST_API_TOKEN_FILE";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with the node's API token: api.token in its data directory (default:"
                    + " $EGOIST_API_TOKEN_FILE, else egoist-data/api.token).")
    private @Nullable Path tokenFile;

    /**
     * Reads the token and returns the value of the Authorization header.
     *
     * @param node supplies the environment, which may name the token file
     */
    String authorization(ClientOptions node) {
        String variable = node.variable(VARIABLE);
        Path file = tokenFile != null ? tokenFile : Path.of(variable == null ? "egoist-data/api.token" : variable);
        try {
            return Token.read(file).header();
        } catch (IOException e) {
            throw new UserError(
                    ExitCodes.USAGE,
                    FileTrouble.text(e) + "; the node's token is the file api.token in its data directory: name it with"
                            + " --token-file");
        }
    }
}
