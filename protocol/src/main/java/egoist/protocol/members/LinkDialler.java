package egoist.protocol.members;

import egoist.protocol.message.LinkClose;
import egoist.protocol.message.LinkOpen;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the peer's requests for links. On a node, a request travels on the link's connection, so a link counts only
 * once that stands. But the round trip of the request then includes the handshakes, and cannot serve as the link's cost.
 *
 * <p>Each request therefore waits for a ping, which measures the cost, and spares the dial to a member that has failed.
 * A member that has answered gets much time for its handshake. A peer that gave up on it and dialled others would only
 * add to the load that makes handshakes slow.
 */
final class LinkDialler {
    /** A handshake may take this many times the timeout of a ping. */
    private static final int HANDSHAKE_TIMEOUTS = 10;

    /** The dials in progress for each link that the peer may have. They include those that it no longer wants. */
    private static final int DIALS_PER_LINK = 2;

    private enum Phase {
        PINGING,
        QUEUED,
        SENT
    }

    private static final class Request {
        private final LinkOpen message;
        private final long sinceMicros;
        private Phase phase = Phase.PINGING;

        private Request(LinkOpen message, long sinceMicros) {
            this.message = message;
            this.sinceMicros = sinceMicros;
        }
    }

    private final MemberContext self;
    private final int maxDials;
    private final Map<Integer, Request> requests = new LinkedHashMap<>();
    private final Map<Integer, Long> dialledMicros = new HashMap<>();

    LinkDialler(MemberContext self, int degree) {
        this.self = self;
        this.maxDials = DIALS_PER_LINK * degree;
    }

    boolean isIdle() {
        return requests.isEmpty();
    }

    void request(int to, LinkOpen message) {
        requests.put(to, new Request(message, self.now()));
        self.ping(to);
    }

    /** Forgets a request, and returns whether its receiver has never learned of it. */
    boolean withdraw(int to) {
        Request request = requests.remove(to);
        return request != null && request.phase != Phase.SENT;
    }

    void onPong(int from) {
        Request request = requests.get(from);
        if (request != null && request.phase == Phase.PINGING) {
            request.phase = Phase.QUEUED;
            dial();
        }
    }

    /** Notes that a member has accepted or refused a link, or that its connection has failed. */
    void answered(int from) {
        requests.remove(from);
        dialledMicros.remove(from);
        dial();
    }

    private void dial() {
        requests.forEach((to, request) -> {
            if (request.phase == Phase.QUEUED && dialledMicros.size() < maxDials) {
                request.phase = Phase.SENT;
                dialledMicros.put(to, self.now());
                self.send(to, request.message);
            }
        });
    }

    /** Repeats the unanswered pings, and returns the members whose requests have failed. */
    List<Integer> tick() {
        long handshakeMicros = HANDSHAKE_TIMEOUTS * self.pingTimeoutMicros();
        List<Integer> failed = new ArrayList<>();
        requests.forEach((to, request) -> {
            long age = self.now() - request.sinceMicros;
            boolean pinging = request.phase == Phase.PINGING;
            if (age >= (pinging ? self.pingTimeoutMicros() : handshakeMicros)) {
                failed.add(to);
            } else if (pinging && age >= self.pingTimeoutMicros() / 4) {
                self.ping(to);
            }
        });
        for (int to : failed) {
            if (!withdraw(to)) {
                self.send(to, new LinkClose(true));
            }
        }
        dialledMicros.values().removeIf(micros -> self.now() - micros >= handshakeMicros);
        dial();
        return failed;
    }
}
