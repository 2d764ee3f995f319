package egoist.node.hosts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;

/**
 * Watches a member that has just restarted: each durable message from before then must be in its session, have a gap, or have a
 * source that its status names. The result describes the first violation, and is empty if there is none.
 */
final class RestartCheck implements Callable<String> {
    /** Longer than a node waits for the members after its start. */
    private static final long WATCH_MILLIS = 45_000;

    /** The time that {@code traffic.py} may need to subscribe again, and to note what the session holds. */
    private static final long READ_MILLIS = 20_000;

    private final long startMillis = System.currentTimeMillis();
    private final int member;
    private final HostNode node;
    private final Callable<MessageLedger> ledger;

    RestartCheck(int member, HostNode node, Callable<MessageLedger> ledger) {
        this.member = member;
        this.node = node;
        this.ledger = ledger;
    }

    @Override
    public String call() throws Exception {
        Map<Integer, Long> unnamedSince = new HashMap<>();
        while (true) {
            JsonNode behind = node.get("/v1/status").path("behind");
            long now = System.currentTimeMillis();
            Set<Integer> owing = ledger.call().owingSources(member, startMillis);
            List<String> named = behind.findValuesAsString("name");
            unnamedSince.keySet().retainAll(owing);
            for (int source : owing) {
                if (behind.isArray() && !named.contains("n" + source)) {
                    unnamedSince.putIfAbsent(source, now);
                }
                if (now - unnamedSince.getOrDefault(source, now) > READ_MILLIS) {
                    return "after its restart at %d, n%d lacks messages of n%d, which its status did not name at %d"
                            .formatted(startMillis, member, source, unnamedSince.get(source));
                }
            }
            if (owing.isEmpty() || (unnamedSince.isEmpty() && now - startMillis > WATCH_MILLIS)) {
                return "";
            }
            Thread.sleep(2000);
        }
    }
}
