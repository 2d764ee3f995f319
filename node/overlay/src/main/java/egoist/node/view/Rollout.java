package egoist.node.view;

import egoist.node.identity.Deployment;
import egoist.node.identity.LinkSettings;
import egoist.node.wire.DeploymentState;
import egoist.protocol.PeerConfig;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of the latest {@code egoist node deploy}, as one node sees it. That command tells all members to
 * switch to a given neighbour selection policy. This record holds the signed instruction, and what each member reports
 * to have done with it.
 *
 * @param latest the latest deployment that the node has, if any
 * @param members the node and all members that it knows, whether or not they are running
 */
public record Rollout(@Nullable Deployment latest, List<Member> members) {
    /** The time in which the last member to switch closes its old links, and announces that. */
    public static final Duration SETTLING = Duration.ofSeconds(4);

    /** A policy may wait for over an epoch after the switch, and then improves its links in two more. */
    private static final int SETTLING_EPOCHS = 4;

    static final Rollout NONE = new Rollout(null, List.of());

    /** Returns the time after the last member's switch in which the new policy's links still improve. */
    public static Duration improving(PeerConfig config) {
        return SETTLING.plus(SETTLING_EPOCHS * config.rewiring().epochMicros(), ChronoUnit.MICROS);
    }

    /**
     * What one member has last published about itself.
     *
     * @param state the member's latest deployment and what it has done with it; null if the overlay has no certificate
     *     authority
     * @param links the member's settings for choosing links; null if they were too large to publish
     */
    public record Member(
            String id,
            String name,
            @Nullable DeploymentState state,
            @Nullable LinkSettings links) {}
}
