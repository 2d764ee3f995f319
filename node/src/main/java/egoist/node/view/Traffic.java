package egoist.node.view;

import java.util.Map;
import java.util.TreeMap;

/**
 * The transport's counters since startup. All keys come from small fixed sets.
 *
 * @param rejected rejected input by reason
 * @param bytesIn received control bytes by class of message
 * @param bytesOut sent control bytes by class of message
 * @param handshakes TLS handshakes by result
 * @param connections the number of open connections
 */
public record Traffic(
        Map<String, Long> rejected,
        Map<String, Long> bytesIn,
        Map<String, Long> bytesOut,
        Map<String, Long> handshakes,
        int connections) {
    public Traffic {
        rejected = new TreeMap<>(rejected);
        bytesIn = new TreeMap<>(bytesIn);
        bytesOut = new TreeMap<>(bytesOut);
        handshakes = new TreeMap<>(handshakes);
    }

    public static Traffic none() {
        return new Traffic(Map.of(), Map.of(), Map.of(), Map.of(), 0);
    }
}
