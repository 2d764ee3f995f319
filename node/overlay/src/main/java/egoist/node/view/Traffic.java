package egoist.node.view;

import java.util.Map;
import java.util.TreeMap;

/**
 * Counters of a node's network activity since it started: the bytes of the messages that maintain the overlay, the TLS
 * handshakes, and the rejected inputs. It also gives the number of open connections. The keys of all maps come from
 * small fixed sets, so they are safe to use as metric labels.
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
