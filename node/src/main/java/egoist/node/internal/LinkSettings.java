package egoist.node.internal;

import egoist.node.wire.StatedLinks;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.WiringPolicy;
import java.util.Map;
import java.util.TreeMap;

/**
 * How a member chooses its links, as its record states it.
 *
 * @param hasOptions false if the policy's options are unknown, because they did not fit into the record
 * @param degree k as configured, in which a link that is used both ways counts twice
 */
public record LinkSettings(PolicyEntry policy, boolean hasOptions, boolean bothWays, int degree, String metric) {
    /** Stands for a setting that a member does not state. */
    public static final String UNKNOWN = "unknown";

    public static LinkSettings of(PeerRecipe recipe) {
        boolean bothWays = recipe.config().policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        return new LinkSettings(PolicyEntry.of(recipe), true, bothWays, recipe.degree(), recipe.metric());
    }

    public static LinkSettings decode(StatedLinks stated) {
        Map<String, Object> options = new TreeMap<>(stated.getTextsMap());
        stated.getScalarsMap().forEach((key, value) -> options.put(key, PolicyEntry.scalar(value)));
        return new LinkSettings(
                new PolicyEntry(PolicyEntry.printable(stated.getPolicy()), options),
                !stated.getOptionsOmitted(),
                stated.getBothWays(),
                stated.getK(),
                PolicyEntry.printable(stated.getMetric()));
    }

    public StatedLinks encode() {
        StatedLinks.Builder stated = StatedLinks.newBuilder()
                .setPolicy(policy.name())
                .setOptionsOmitted(!hasOptions)
                .setBothWays(bothWays)
                .setK(degree)
                .setMetric(metric);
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
                : new LinkSettings(new PolicyEntry(policy.name(), Map.of()), false, bothWays, degree, metric);
    }

    /** Returns the direction of links in the words of the option {@code links}. */
    public static String direction(boolean bothWays) {
        return bothWays ? "both-ways" : "one-way";
    }

    /** Returns a text such as {@code k-closest on delay, k 5, links one-way}. */
    public String text() {
        return policy.yaml() + " on " + metric + ", k " + degree + ", links " + direction(bothWays);
    }
}
