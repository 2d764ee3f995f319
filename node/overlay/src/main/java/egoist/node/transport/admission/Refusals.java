package egoist.node.transport.admission;

import egoist.node.Endpoint;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.view.Refusal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Makes this node wait before it redials an address that has refused it. An immediate retry would fail too, because the
 * causes persist. Examples are a different overlay or certificate authority, a ban, clock skew, and two nodes that use
 * the same private key.
 *
 * <p>The pause starts at one second and doubles up to five minutes. Some causes, such as clock skew, can be fixed at
 * the other end without this node noticing. For those causes, the pause is at most 30 seconds.
 */
public final class Refusals {
    private static final long FIRST_NANOS = 1_000_000_000L;
    private static final long MAX_NANOS = 300_000_000_000L;
    /**
     * How long a connection must last before the back-off is reset. A duplicate key is detected only after the
     * handshake, and such refusals must keep increasing the pause.
     */
    private static final long PROVEN_NANOS = 60_000_000_000L;

    private static final long MAX_PASSING_NANOS = 30_000_000_000L;

    /** The reasons that a wrong clock, an expired certificate, or an outdated secret file or program can cause. */
    private static final Pattern PASSING =
            Pattern.compile("(refused-)?(clock-skew|certificate|tls-alert|admission|old-version)");

    private static final int MAX_ADDRESSES = 8192;

    private final LongSupplier nanoClock;
    private final Map<Endpoint, Pause> pauses = new ConcurrentHashMap<>();

    private record Pause(
            long nanos, long untilNanos, boolean accepted, String reason, String text, AnsweringNode answer) {}

    public Refusals(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns whether the endpoint's back-off is still running. */
    public boolean tooEarly(Endpoint endpoint) {
        Pause pause = pauses.get(endpoint);
        return pause != null && !pause.accepted && pause.untilNanos - nanoClock.getAsLong() > 0;
    }

    /** Returns which node has most recently refused this one at an endpoint. */
    public AnsweringNode answer(Endpoint endpoint) {
        Pause pause = pauses.get(endpoint);
        return pause == null ? AnsweringNode.NOBODY : pause.answer;
    }

    /**
     * Records a refusal and starts the next back-off.
     *
     * @param reason the counter key
     * @param text the human-readable explanation
     */
    public void refused(Endpoint endpoint, String reason, String text, AnsweringNode answer) {
        if (pauses.size() >= MAX_ADDRESSES) {
            pauses.clear();
        }
        long now = nanoClock.getAsLong();
        pauses.compute(endpoint, (at, before) -> {
            boolean first = before == null || (before.accepted && now - before.untilNanos > PROVEN_NANOS);
            long max = PASSING.matcher(reason).matches() ? MAX_PASSING_NANOS : MAX_NANOS;
            long nanos = first ? FIRST_NANOS : Math.min(max, 2 * before.nanos);
            return new Pause(nanos, now + nanos, false, reason, text, answer);
        });
    }

    /** Ends all back-offs, because this node's credentials or network have changed. */
    public void forget() {
        pauses.clear();
    }

    /** Records that the node at the endpoint admitted this node. */
    public void accepted(Endpoint endpoint) {
        long now = nanoClock.getAsLong();
        pauses.computeIfPresent(
                endpoint, (at, before) -> new Pause(before.nanos, now, true, "", "", AnsweringNode.NOBODY));
    }

    /**
     * Returns the current refusals, omitting those whose back-off ended more than five minutes ago without a retry.
     */
    public List<Refusal> all() {
        long now = nanoClock.getAsLong();
        return pauses.entrySet().stream()
                .filter(entry -> !entry.getValue().accepted && now - entry.getValue().untilNanos < MAX_NANOS)
                .map(entry -> {
                    Pause pause = entry.getValue();
                    long seconds = Math.max(0, (pause.untilNanos - now) / FIRST_NANOS);
                    return new Refusal(entry.getKey().toString(), pause.reason, pause.text, seconds);
                })
                .sorted(Comparator.comparing(Refusal::address))
                .toList();
    }
}
