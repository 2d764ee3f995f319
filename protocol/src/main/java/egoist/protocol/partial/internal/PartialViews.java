package egoist.protocol.partial.internal;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.internal.DeclaredPolicy;
import java.util.Optional;

/** What cannot run on a peer with a partial view, and why. */
public final class PartialViews {
    private PartialViews() {}

    /** Returns why a policy cannot run, as text that continues its name; empty if it can. */
    public static Optional<String> refusal(WiringPolicy policy) {
        return !policy.reads(DeclaredPolicy.ANY_DEGREE).isDeclared()
                ? Optional.of("needs link state or a list of all members, and a peer with a partial view has neither")
                : Optional.empty();
    }

    /** Returns why the settings other than the policy cannot be used, as a sentence; empty if they can. */
    public static Optional<String> refusal(PeerConfig config) {
        if (!config.metric().name().equals("delay")) {
            return Optional.of("a peer with a partial view measures only delays, not the metric "
                    + config.metric().name());
        }
        if (config.partnership().keepAliveMicros() == 0) {
            return Optional.of(
                    "'keep-alive' must not be 0s: a peer with a partial view detects failures only by keep-alives");
        }
        if (config.auditing().audit() != PeerConfig.Audit.NONE) {
            return needsAnnouncements("audit");
        }
        if (config.keepsCoordinates()) {
            return needsAnnouncements(config.coordinates().decides() ? "source" : "filter");
        }
        return Optional.empty();
    }

    /** Returns the traffic of a peer's shuffles and keep-alives in kbit/s, below which no budget can be kept. */
    public static double upkeepKbps(int links, long shuffleMicros, long keepAliveMicros) {
        // A peer sends one request in a period, and answers one on average.
        double shuffles = new Shuffle(0, true, new long[Shuffler.EXCHANGED - 1], 0).wireBytes()
                + new Shuffle(0, true, new long[Shuffler.EXCHANGED], 0).wireBytes();
        double keepAlives = (double) links * MessageCodec.wireBytes(new KeepAlive(true, 1));
        return 8_000 * (shuffles / shuffleMicros + (keepAliveMicros == 0 ? 0 : keepAlives / keepAliveMicros));
    }

    private static Optional<String> needsAnnouncements(String key) {
        return Optional.of("'" + key + "' needs announcements, which a peer with a partial view does not send");
    }
}
