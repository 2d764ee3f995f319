package egoist.node.client.internal;

import egoist.api.internal.ApiRequest;
import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.node.Endpoint;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** The address of a running node's API, and the token that may be sent there now. */
public final class ApiAccess {
    private final Endpoint address;
    private final String authorization;
    private final Duration timeout;

    public ApiAccess(Endpoint address, String authorization, Duration timeout) {
        this.address = LocalNode.dialable(address);
        this.authorization = authorization;
        this.timeout = timeout;
    }

    public Endpoint address() {
        return address;
    }

    public String authorization() {
        return authorization;
    }

    public Duration timeout() {
        return timeout;
    }

    ApiRequest request(String path) throws IOException {
        return new ApiRequest(URI.create("http://" + address + path), timeout).header("Authorization", authorization);
    }

    /**
     * Returns the JSON document of a response about topics.
     *
     * @throws UserError if the node refuses the token or does not know the path
     */
    JsonNode document(ApiRequest.Response response) {
        ApiClient.checkToken(address, response);
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            throw new UserError(ExitCodes.ERROR, address + " has no topics: they need a node of version 0.4 or later");
        }
        return ApiClient.parse(address, response.text());
    }

    /**
     * Returns the error in a document about topics. Commands check their input, so only an older node refuses its syntax.
     * The texts matched here are those of versions 0.4 and 0.5, and so cannot change.
     */
    static String error(JsonNode document, String otherwise) {
        String error = document.path("error").asString(otherwise);
        String version = error.contains("'durable'") || error.contains("'session'") ? "0.6" : "0.5";
        return error.contains("has no parameter") || error.contains("no wildcards")
                ? error + " (this needs a node of version " + version + " or later)"
                : error;
    }
}
