package egoist.node.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads the server-sent events of a node, each of which has at most one line of data. */
final class ServerEvents {
    private final BufferedReader lines;

    /** An event. The id is empty if it has none, and the data is empty for a keep-alive. */
    record Event(String id, String data) {}

    ServerEvents(InputStream in) {
        lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /** Returns the next event or keep-alive, or null at the end of the response. */
    @Nullable
    Event next() throws IOException {
        String id = "";
        String data = "";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            // Only a blank line completes an event: the connection may end in the middle of one.
            if (line.startsWith("data:")) {
                data = line.substring("data:".length()).strip();
            } else if (line.startsWith("id:")) {
                id = line.substring("id:".length()).strip();
            } else if (line.startsWith(":") && id.isEmpty() && data.isEmpty()) {
                return new Event("", "");
            } else if (line.isEmpty() && !data.isEmpty()) {
                return new Event(id, data);
            }
        }
        return null;
    }

    /** Returns whether more input has already arrived. */
    boolean isReady() throws IOException {
        return lines.ready();
    }
}
