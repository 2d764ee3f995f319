package egoist.node.identity;

import com.google.protobuf.ByteString;
import egoist.node.wire.DeployedLinks;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An instruction, signed by an overlay's certificate authority, that tells all members which neighbour selection policy
 * to run, and with how many links ({@code k}). The operator creates one with {@code egoist node deploy}, and the
 * members pass it on to each other.
 *
 * @param number identifies the deployment; a later deployment has a higher number
 * @param links the policy and k; nodes ignore the other components
 * @param before the settings that the overlay used when the deployment was signed, or null if they were unknown
 * @param costBefore the mean cost of the overlay's paths at that time
 * @param signed the encoded deployment with its signature, for storing and forwarding
 */
public record Deployment(
        long number, LinkSettings links, @Nullable LinkSettings before, OptionalLong costBefore, ByteString signed) {
    /**
     * The highest deployment number that is believed when a member reports it. As a time in milliseconds, it lies in
     * the year 33658. The limit leaves room for later deployments, whatever a member claims.
     */
    public static final long MAX_REPORTED = 1_000_000_000_000_000L;

    private static final int SECONDS_PER_MEMBER = 2;
    private static final int MAX_SECONDS = 60;

    public static Deployment of(DeployedLinks links, ByteString signed) {
        return new Deployment(
                links.getNumber(),
                LinkSettings.decode(links.getLinks()),
                links.hasBefore() ? LinkSettings.decode(links.getBefore()) : null,
                links.hasCostBefore() ? OptionalLong.of(links.getCostBefore()) : OptionalLong.empty(),
                signed);
    }

    /** Returns the time within which the members of an overlay switch, one after another. */
    public static Duration duration(int members) {
        return Duration.ofSeconds(Math.min(MAX_SECONDS, (long) SECONDS_PER_MEMBER * members));
    }

    /** Returns the name under which the deployment appears in messages, and as the origin of settings. */
    public String name() {
        return "deployment " + number;
    }
}
