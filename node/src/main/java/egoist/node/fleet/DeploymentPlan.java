package egoist.node.fleet;

import egoist.cli.UserError;
import egoist.config.ErrorWording;
import egoist.config.GivenSetting;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfigReader;
import egoist.node.config.NodeFormat;
import egoist.node.doctor.DegreeNotes;
import egoist.node.identity.Deployment;
import egoist.node.identity.LinkSettings;
import egoist.node.wire.DeployedLinks;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.runtime.HiddenMembers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Prepares the instruction that {@code egoist node deploy} sends to all members of an overlay: which neighbour
 * selection policy to run, and with how many links ({@code k}). If the operator gives only one of the two values, the
 * plan keeps the overlay's current value for the other. The plan also warns if, with the new values, some members that
 * are behind a NAT or firewall might get no links.
 */
public final class DeploymentPlan {
    private final JsonNode overlay;
    private final List<JsonNode> running;
    private final @Nullable PeerRecipe before;
    private final PeerRecipe recipe;

    /**
     * @param flags the settings {@code policy} and {@code k}; a missing one stays as it is
     * @param overlay the API's document {@code /v1/deployment}
     * @throws UserError if the choice is invalid
     */
    public DeploymentPlan(Map<String, String> flags, @Nullable Deployment previous, JsonNode overlay) {
        this.overlay = overlay;
        this.running = overlay.path("members")
                .valueStream()
                .filter(member -> member.path("alive").asBoolean())
                .toList();
        Map<String, String> present =
                previous == null || isRuledOut(previous) ? commonest() : flagsOf(previous.links());
        Map<String, String> chosen = new TreeMap<>(present);
        chosen.putAll(flags);
        if (!chosen.containsKey("policy") || !chosen.containsKey("k")) {
            throw new UserError("no member reports a built-in policy, so give both --policy and --k");
        }
        this.recipe = read(withView(chosen));
        this.before = readIfKnown(previous == null || isFollowed(previous) ? present : commonest());
    }

    private boolean isRuledOut(Deployment deployment) {
        return overlay.path("view").asString("").equals("partial") && DeployedConfig.needsFullView(deployment.links());
    }

    /** Returns whether a deployment has taken effect, rather than being under way or having failed. */
    private boolean isFollowed(Deployment deployment) {
        return running.stream()
                .allMatch(member -> member.path("number").asLong(0) == deployment.number()
                        && member.path("stage").asString("").matches("switched|own-settings"));
    }

    static Map<String, String> flagsOf(LinkSettings links) {
        return Map.of("policy", links.policy().yaml(), "k", String.valueOf(links.degree()));
    }

    /** Returns the built-in policy and k that most running members have; empty if there is none. */
    private Map<String, String> commonest() {
        return running.stream()
                .filter(member -> member.has("policyEntry")
                        && BuiltInPolicies.registry()
                                .names()
                                .contains(member.path("policy").asString()))
                .map(member -> Map.of(
                        "policy",
                        member.path("policyEntry").asString(),
                        "k",
                        member.path("k").asString()))
                .collect(Collectors.groupingBy(flags -> flags, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Map.of());
    }

    /**
     * Reads a policy and k as a member would.
     *
     * @throws UserError if they are invalid, or the policy is a program
     */
    public static PeerRecipe read(Map<String, String> flags) {
        List<GivenSetting> given = flags.entrySet().stream()
                .map(flag -> GivenSetting.flag("--" + flag.getKey(), flag.getKey(), flag.getValue()))
                .toList();
        PeerRecipe read = ConfigSource.valid(
                        NodeConfigReader.withoutPrograms(Map.of()).read(null, given))
                .recipe();
        if (read.own() != null) {
            throw new UserError("a deployment carries only a built-in policy, and never makes a program run. Copy "
                    + read.policy() + " to each member, name it in node.yaml, and run 'egoist node reload' there");
        }
        return read;
    }

    /**
     * Checks a policy and k before the overlay's view is known.
     *
     * @throws UserError if they are invalid with either view
     */
    public static void check(Map<String, String> flags) {
        try {
            read(flags);
        } catch (UserError withFullView) {
            try {
                read(withView(flags, "partial"));
            } catch (UserError withPartialView) {
                throw withFullView;
            }
        }
    }

    private Map<String, String> withView(Map<String, String> flags) {
        return withView(flags, overlay.path("view").asString("full"));
    }

    private static Map<String, String> withView(Map<String, String> flags, String view) {
        Map<String, String> all = new TreeMap<>(flags);
        all.put(NodeFormat.VIEW, view);
        return all;
    }

    /** Members of a later version may have options that this one lacks. */
    private @Nullable PeerRecipe readIfKnown(Map<String, String> flags) {
        try {
            return flags.isEmpty() ? null : read(withView(flags));
        } catch (UserError e) {
            return null;
        }
    }

    public PeerRecipe recipe() {
        return recipe;
    }

    /** Returns whether a deployment already has the chosen policy and k, and no member reports a later deployment. */
    public boolean repeats(Deployment deployment) {
        return flagsOf(deployment.links()).equals(flagsOf(LinkSettings.of(recipe)))
                && highestReported() <= deployment.number();
    }

    /**
     * Returns the highest deployment number that a member reports. That deployment may come from an authority that this
     * machine no longer trusts.
     */
    long highestReported() {
        return overlay.path("members")
                .valueStream()
                .mapToLong(member -> member.path("number").asLong(0))
                .filter(number -> number <= Deployment.MAX_REPORTED)
                .reduce(0, Math::max);
    }

    /**
     * Returns a warning if members behind a NAT or firewall may be left without links. They can link only with
     * reachable members, which have a limited number of links.
     */
    public Optional<String> danger() {
        int hidden = (int) running.stream()
                .filter(member -> member.path("hidden").asBoolean())
                .count();
        int open = running.size() - hidden;
        PeerConfig config = recipe.config();
        int accepted = DegreeNotes.inLinkLimit(config);
        String members = "the overlay has " + ErrorWording.count(hidden, "member") + " behind a NAT or firewall and "
                + open + " reachable, and ";
        HiddenMembers reach = new HiddenMembers(hidden, open);
        if (reach.exceedOneWayLinks(config.policy(), config.degree())) {
            return Optional.of(members + "with one-way links a reachable member leads to only " + config.degree());
        }
        return reach.exceedInLinks(config.policy(), config.degree())
                ? Optional.of(members + "a reachable member accepts only " + ErrorWording.count(accepted, "link"))
                : Optional.empty();
    }

    DeployedLinks deployedLinks(long number) {
        DeployedLinks.Builder builder = DeployedLinks.newBuilder()
                .setNumber(number)
                .setLinks(LinkSettings.of(recipe).encode());
        if (before != null) {
            builder.setBefore(LinkSettings.of(before).encode());
        }
        // A mean over only some of the paths could not be compared with a later one.
        if (overlay.has("meanCost") && overlay.path("missingPaths").asLong() == 0) {
            builder.setCostBefore(overlay.path("meanCost").asLong());
        }
        return builder.build();
    }
}
