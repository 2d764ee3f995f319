package egoist.protocol;

import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import java.util.Optional;

/** Finds the policies and settings with which a peer cannot have a partial view, in a simulation or on a node. */
public final class PartialViewNeeds {
    private PartialViewNeeds() {}

    /** @throws RefusalException if the policy or another setting does not work with a partial view */
    public static void check(PeerConfig config, WiringPolicy policy) {
        Optional<String> why = refusal(config).or(() -> refusal(policy).map(text -> "the policy " + text));
        if (why.isPresent()) {
            throw new RefusalException(why.get());
        }
    }

    /** Returns why a policy cannot run, as text that continues its name; empty if it can. */
    public static Optional<String> refusal(WiringPolicy policy) {
        return !policy.reads(DeclaredPolicy.ANY_DEGREE).isDeclared()
                ? Optional.of(
                        "needs link state or all members as candidates, and a peer with a partial view has neither")
                : Optional.empty();
    }

    /** Returns why the settings other than the policy cannot be used, as a sentence; empty if they can. */
    private static Optional<String> refusal(PeerConfig config) {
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

    private static Optional<String> needsAnnouncements(String key) {
        return Optional.of("'" + key + "' needs announcements, which a peer with a partial view does not send");
    }
}
