package egoist.node.identity;

import egoist.node.wire.StatedLinks;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.WiringPolicy;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings by which a member chooses its neighbours, as the member publishes them to the other members. They
 * include the policy with its options, the number of links, and the metric by which link costs are measured.
 *
 * @param hasOptions false if the policy's options are unknown, because they were too large to publish
 * @param bothWays whether the member uses each link in both directions
 * @param degree the configured number of links (k), in which a link that is used both ways counts twice
 * @param refreshMillis the time after which unchanged links are announced again
 */
public record LinkSettings(
        PolicyEntry policy, boolean hasOptions, boolean bothWays, int degree, String metric, int refreshMillis) {
    /** Stands for a setting that a member does not state. */
    public static final String UNKNOWN = "unknown";

    public static LinkSettings of(PeerRecipe recipe) {
        PeerConfig config = recipe.config();
        PeerConfig.Announcing timers = config.announcing();
        long refreshMicros =
                timers.when() == PeerConfig.Announce.PERIODIC ? timers.periodMicros() : timers.refreshMicros();
        boolean bothWays = config.policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        return new LinkSettings(
                PolicyEntry.of(recipe), true, bothWays, recipe.degree(), recipe.metric(), (int) (refreshMicros / 1000));
    }

    public static LinkSettings decode(StatedLinks stated) {
        Map<String, Object> options = new TreeMap<>(stated.getTextsMap());
        stated.getScalarsMap().forEach((key, value) -> options.put(key, PolicyEntry.scalar(value)));
        return new LinkSettings(
                new PolicyEntry(PolicyEntry.printable(stated.getPolicy()), options),
                !stated.getOptionsOmitted(),
                stated.getBothWays(),
                stated.getK(),
                PolicyEntry.printable(stated.getMetric()),
                stated.getRefreshMillis());
    }

    public StatedLinks encode() {
        StatedLinks.Builder stated = StatedLinks.newBuilder()
                .setPolicy(policy.name())
                .setOptionsOmitted(!hasOptions)
                .setBothWays(bothWays)
                .setK(degree)
                .setMetric(metric)
                .setRefreshMillis(refreshMillis);
        policy.options().forEach((key, value) -> {
            if (value instanceof String text) {
                stated.putTexts(key, text);
            } else {
                stated.putScalars(key, value.toString());
            }
        });
        return stated.build();
    }

    public LinkSettings withoutOptions() {
        return policy.options().isEmpty()
                ? this
                : new LinkSettings(
                        new PolicyEntry(policy.name(), Map.of()), false, bothWays, degree, metric, refreshMillis);
    }

    /** Returns the direction of links in the words of the option {@code links}. */
    public static String direction(boolean bothWays) {
        return bothWays ? "both-ways" : "one-way";
    }

    /** Returns the policy and k for a sentence, such as {@code k-closest with k = 5}. */
    public String words() {
        return policy.words() + " with k = " + degree;
    }

    /** Returns a text such as {@code k-closest on delay, k 5, links one-way}. */
    public String text() {
        return policy.yaml() + " on " + metric + ", k " + degree + ", links " + direction(bothWays);
    }
}
