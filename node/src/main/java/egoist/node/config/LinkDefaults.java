package egoist.node.config;

import egoist.config.Section;
import egoist.node.PartialViewSettings;
import egoist.protocol.policy.WiringPolicy;
import java.util.HashMap;
import java.util.Map;

/**
 * The policy and the number of links, k, of a node whose settings omit them. Every command gets them from the node's
 * configuration, so a hand-written file and {@code invite} agree.
 */
public final class LinkDefaults {
    public static final String POLICY = "balanced-best-response";

    /** Even, because a link that is used both ways counts twice. */
    public static final int DEGREE = 6;

    /** Replaces {@link #POLICY} where two-way links do not suit the other settings. */
    public static final String ONE_WAY_POLICY = "best-response";

    static final int ONE_WAY_DEGREE = 5;

    /** With a smaller k, a node that uses its links both ways would open only one. */
    public static final int MIN_TWO_WAY_DEGREE = 4;

    private LinkDefaults() {}

    /** Returns the defaults that replace {@link #POLICY} and {@link #DEGREE}, because of the other settings. */
    static Map<String, Object> fitted(Section root) {
        Map<String, Object> fitted = new HashMap<>();
        boolean isPolicyGiven = !root.origin("policy").isDefault();
        if (PartialViewChecks.isPartial(root)) {
            return isPolicyGiven ? fitted : Map.of("policy", PartialViewSettings.POLICY);
        }
        boolean oneWay = isPolicyGiven ? hasOneWayPolicy(root) : rulesOutTwoWayLinks(root);
        if (oneWay && !isPolicyGiven) {
            fitted.put("policy", ONE_WAY_POLICY);
        }
        if (oneWay && root.origin("k").isDefault()) {
            fitted.put("k", (long) ONE_WAY_DEGREE);
        }
        return fitted;
    }

    private static boolean hasOneWayPolicy(Section root) {
        return root.sound("policy")
                && root.made("policy", NodeFormat.POLICIES, WiringPolicy.class).linkUse()
                        != WiringPolicy.LinkUse.BOTH_WAYS;
    }

    private static boolean rulesOutTwoWayLinks(Section root) {
        return (root.sound("metric") && !root.selection("metric").name().equals("delay"))
                || (root.sound("k") && root.parameters().integer("k") < MIN_TWO_WAY_DEGREE);
    }
}
