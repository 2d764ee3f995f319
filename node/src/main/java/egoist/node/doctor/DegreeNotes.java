package egoist.node.doctor;

import egoist.node.PartialViewSettings;
import egoist.node.config.LinkDefaults;
import egoist.node.identity.PolicyEntry;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.published.ShortAndRandomRings;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.RingSetting;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Produces warnings for the operator about a node's neighbour selection policy and its number of links, k. For example,
 * it warns that an odd k is rounded down if the policy uses links in both directions, because each such link counts as
 * two.
 */
public final class DegreeNotes {
    /** The policy that stored tokens and configurations of versions 0.7 to 0.12 name, or imply, for two-way links. */
    public static final String BOTH_WAYS_POLICY = "{policy: best-response, links: both-ways}";

    private DegreeNotes() {}

    public static boolean isBothWays(PeerRecipe recipe) {
        return recipe.config().policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /** Returns the policy to suggest to an overlay with the view of this recipe. */
    public static String recommendedPolicy(PeerRecipe recipe) {
        return recipe.hasPartialView() ? PartialViewSettings.POLICY : LinkDefaults.POLICY;
    }

    /** Returns how many links the policy lets a node accept. */
    public static int inLinkLimit(PeerConfig config) {
        return config.viewing().partial()
                ? InLinkLimit.withPartialView(config.policy(), config.degree())
                : InLinkLimit.withFullView(config.policy(), config.degree());
    }

    /** Returns advice if a running node's status shows that the overlay's links do not reach all members. */
    static List<String> unreached(PeerRecipe recipe, JsonNode status) {
        int others = Math.max(
                0,
                status.path("cost").path("unreachable").asInt(0)
                        - ReachNotes.withoutTcp(status).size());
        int leadingHere = status.path("inLinks").asInt(0)
                + (isBothWays(recipe) ? status.path("outLinks").asInt(0) : 0);
        boolean self = status.path("cost").path("reachable").asInt(0) > 0 && leadingHere == 0;
        if ((others == 0 && !self) || ReachNotes.isCutOff(status)) {
            return List.of();
        }
        String missing =
                "no links lead to " + (others == 0 ? "this node" : others == 1 ? "1 member" : others + " members");
        PeerConfig config = recipe.config();
        int byPolicy = inLinkLimit(config);
        int limit = Math.min(byPolicy, config.partnership().maxInLinks());
        if (others > 0 && status.path("inLinks").asInt(0) >= limit) {
            String setting =
                    limit == byPolicy ? "policy: " + PolicyEntry.of(recipe).yaml() : "protocol.max-in-links: " + limit;
            return List.of(missing + ", and this node is full under '" + setting + "'. Raise or remove that limit and "
                    + (limit == byPolicy ? "reload" : "restart") + " the node, or add a reachable member");
        }
        return List.of(
                missing + ", so messages arrive late there. If that lasts, set 'policy: " + recommendedPolicy(recipe)
                        + "' and 'k: "
                        + LinkDefaults.DEGREE + "' on " + (isBothWays(recipe) ? "the other members" : "all members")
                        + ", with 'egoist node deploy' or with 'egoist node reload' on each");
    }

    public static List<String> of(PeerRecipe recipe) {
        List<String> notes = new ArrayList<>(oddDegree(recipe));
        PeerConfig config = recipe.config();
        notes.addAll(exceededLimit(config));
        // Only a warning, so that a stored configuration with this policy still opens.
        if (PolicyDecorator.unwrap(config.policy()) instanceof ShortAndRandomRings) {
            notes.add(
                    recipe.policy() + " needs the link costs of all pairs, and a node measures only its own,"
                            + " so its links will not form the rings of a simulation; choose another policy, such as close-random");
        }
        if (!recipe.hasPartialView()
                && PolicyEntry.of(recipe).isPublished()
                && RingSetting.isDispensable(config.policy(), config.degree())) {
            notes.add("by default, a node runs " + recipe.policy() + " with the ring that repairs a split overlay, and"
                    + " a scenario runs it without; set 'ring: true' or 'ring: false' in both entries");
        }
        return notes;
    }

    private static List<String> exceededLimit(PeerConfig config) {
        int limit = config.policy().mostLinks(config.degree());
        int accepted = inLinkLimit(config);
        if (limit == TwoWayLinks.ANY_LINKS || accepted == InLinkLimit.NONE || config.degree() + accepted <= limit) {
            return List.of();
        }
        return List.of("this node can have " + (config.degree() + accepted) + " links, although its policy's limit is "
                + limit + "; with fewer, no newcomer would find room. Lower k, or raise the limit");
    }

    private static List<String> oddDegree(PeerRecipe recipe) {
        PeerConfig config = recipe.config();
        int k = recipe.degree();
        if (!isBothWays(recipe) || k % 2 == 0) {
            return List.of();
        }
        return List.of("k is " + k + ", but the links of " + recipe.policy()
                + " carry traffic in both directions and count twice, so this node opens " + config.degree()
                + ", as with k " + 2 * config.degree() + "; set an even k");
    }
}
