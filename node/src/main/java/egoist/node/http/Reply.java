package egoist.node.http;

import java.nio.charset.StandardCharsets;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An HTTP response.
 *
 * @param status the HTTP status code
 * @param type the media type of the body
 */
record Reply(int status, String type, byte[] body) {
    private static final String JSON = "application/json; charset=utf-8";

    static Reply json(ObjectNode document) {
        return json(200, document);
    }

    static Reply json(int status, ObjectNode document) {
        return new Reply(status, JSON, (document + "\n").getBytes(StandardCharsets.UTF_8));
    }

    static Reply text(int status, String type, String body) {
        return new Reply(status, type + "; charset=utf-8", body.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates an error response with the message in a JSON document. */
    static Reply error(int status, String message) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.put("version", Documents.VERSION);
        document.put("error", message);
        return json(status, document);
    }
}
