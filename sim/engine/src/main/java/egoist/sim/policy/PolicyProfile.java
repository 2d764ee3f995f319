package egoist.sim.policy;

import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Descriptive facts about a neighbour selection policy, such as its publication, the information that it needs, and its
 * line style in charts. The code that validates scenarios, estimates running times and writes reports reads these facts
 * instead of testing for a policy's name.
 *
 * @param source the publication or program that the policy comes from
 * @param knows the information that a peer decides with
 * @param differences how this implementation differs from the source
 * @param decision the work of a decision among all peers
 * @param traffic the formula for the control traffic in the mode without simulated messages ({@code mode: game})
 * @param style the number of its line style in charts, or {@link #NO_STYLE} for a free one that is derived from its
 *     label. Numbers only keep the look that older policies have in published charts, so a new policy has none
 * @param color for a policy that is often compared, a colour as {@code #rrggbb} that differs from the other such
 *     policies' and from those of the first styles; otherwise empty
 * @param referenceRank ratios refer to the policy of a run that has the least positive rank; 0 for never
 * @param fasterVariant what to simulate instead with thousands of peers; may be empty
 * @param onlyMembers whether given parameters make a peer decide by the list of members alone
 * @param note maps given parameters to a sentence that continues the policy's label in a run's notes; may return ""
 */
public record PolicyProfile(
        String name,
        String source,
        Knowledge knows,
        String differences,
        Decision decision,
        Traffic traffic,
        int style,
        String color,
        int referenceRank,
        String fasterVariant,
        Predicate<Map<String, Object>> onlyMembers,
        Function<Map<String, Object>, String> note,
        Set<Trait> traits) {
    /** The style of a policy whose profile sets none. */
    public static final int NO_STYLE = -1;

    private static final Map<String, PolicyProfile> BUILT_IN = builtIn();

    /**
     * The work of a decision among all peers. In a large simulation in mode {@code game}, a decision takes constant
     * time instead if the policy accepts shortlists or shares landmark vectors.
     */
    public enum Decision {
        /** It reads a row of link costs, but searches no paths. */
        ROW,
        /** It searches the whole overlay a bounded number of times. */
        SAMPLED,
        /** It searches the whole overlay for up to every candidate. */
        EXACT
    }

    /** The formula for the control traffic in mode {@code game}, where peers send no messages. */
    public enum Traffic {
        /** Link state and pings, as in the EGOIST papers. */
        LINK_STATE,
        /** Every peer sends its link costs to all others, as in RON. */
        RELAY_MESH,
        /** Every peer sends its link costs to a quorum. */
        QUORUM_MESH,
        /** There is no overlay. */
        NONE
    }

    /** A property that some policies have. */
    public enum Trait {
        /** It stands for another system, whose own protocol Egoist does not simulate. */
        OTHER_SYSTEM,
        /** The real system routes by keys, and not along the shortest paths that Egoist measures. */
        ROUTES_BY_KEYS,
        /** It gives all targets the same weight, although it evaluates paths. */
        IGNORES_PREFERENCES,
        /** No overlay is better, so reports show it as the bound. */
        BOUND,
        /**
         * The simulator suggests it as the fastest substitute if exact best response would take long in mode {@code
         * game}.
         */
        FASTEST_SUBSTITUTE,
        /** Lists of policies show it first, because new users are likely to look for it. */
        LISTED_FIRST,
        /** The manual recommends it, so lists of policies show it even before those. */
        RECOMMENDED,
        /** It avoids busy peers, so it builds no hubs although it refuses no link. */
        AVOIDS_HUBS,
        /** It changes a few links of an existing overlay, which one planner chooses for all peers. */
        PLANS_CHANGES,
        /** Its links are those of the flood workload. */
        FLOOD_WORKLOAD
    }

    public PolicyProfile {
        traits = Set.copyOf(traits);
    }

    private static Map<String, PolicyProfile> builtIn() {
        Map<String, PolicyProfile> profiles = new HashMap<>();
        EgoistProfiles.all().forEach(each -> profiles.put(each.name, each.build()));
        PublishedProfiles.all()
                .forEach(each ->
                        profiles.put(each.name, each.has(Trait.OTHER_SYSTEM).build()));
        BuiltInPolicies.registry()
                .entries()
                .forEach(entry -> profiles.computeIfAbsent(entry.name(), name -> derived(entry)));
        return Map.copyOf(profiles);
    }

    /** Returns the profile of a built-in policy for which none is listed. */
    static PolicyProfile derived(Registry.Entry<WiringPolicy> entry) {
        Reads reads = entry.create(Map.of()).reads(DeclaredPolicy.ANY_DEGREE);
        return profile(entry.name(), "this project", Knowledge.of(reads), "None.")
                .build();
    }

    /** Returns the profile of a built-in policy, or empty for any other name. */
    public static Optional<PolicyProfile> of(String policy) {
        return Optional.ofNullable(BUILT_IN.get(policy));
    }

    /** Returns the profile of a built-in policy, or else that of a user's own, which receives all links and costs. */
    public static PolicyProfile orOwn(String policy) {
        return of(policy)
                .orElseGet(() -> profile(policy, "", Knowledge.LINK_STATE, "").build());
    }

    /** Returns the name of the policy with a trait that exactly one policy has. */
    public static String nameOfOnly(Trait trait) {
        return BUILT_IN.values().stream()
                .filter(profile -> profile.has(trait))
                .findAny()
                .orElseThrow()
                .name();
    }

    /** Returns whether the policy has a trait. */
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns the information that a peer decides with, given the parameters that a scenario sets. */
    public Knowledge knows(Map<String, Object> values) {
        return onlyMembers.test(values) ? Knowledge.MEMBERS : knows;
    }

    /** Returns whether the policy links to all peers, regardless of k. */
    public boolean isMesh() {
        return knows == Knowledge.MESH;
    }

    /** Returns whether the policy reads delays under every metric. */
    public boolean readsDelays() {
        return knows == Knowledge.COORDINATES;
    }

    /** Returns why real nodes cannot follow the policy, or an empty string if they can. */
    public String whyNotLive() {
        return switch (knows) {
            case ALL_COSTS -> "it needs the link costs of all pairs of peers, and a node measures only its own";
            case COORDINATES -> "its clusters are computed from the true delays between all peers, which no node knows";
            default -> "";
        };
    }

    /** Returns whether reports show this policy first, because ratios refer to it in every run that has it. */
    public boolean isMainReference() {
        return referenceRank == 1;
    }

    static Builder profile(String name, String source, Knowledge knows, String differences) {
        return new Builder(name, source, knows, differences);
    }

    /** Collects the components of a profile. The defaults are those of a simple policy. */
    static final class Builder {
        private final String name;
        private final String source;
        private final Knowledge knows;
        private final String differences;
        private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
        private Decision decision = Decision.ROW;
        private Traffic traffic = Traffic.LINK_STATE;
        private int style = NO_STYLE;
        private String color = "";
        private int referenceRank;
        private String fasterVariant = "";
        private Predicate<Map<String, Object>> onlyMembers = values -> false;
        private Function<Map<String, Object>, String> note = values -> "";

        private Builder(String name, String source, Knowledge knows, String differences) {
            this.name = name;
            this.source = source;
            this.knows = knows;
            this.differences = differences;
        }

        Builder decision(Decision value) {
            decision = value;
            return this;
        }

        Builder traffic(Traffic value) {
            traffic = value;
            return this;
        }

        Builder style(int value) {
            style = value;
            return this;
        }

        Builder color(String value) {
            color = value;
            return this;
        }

        Builder referenceRank(int value) {
            referenceRank = value;
            return this;
        }

        Builder fasterVariant(String value) {
            fasterVariant = value;
            return this;
        }

        Builder knowsOnlyMembersIf(Predicate<Map<String, Object>> value) {
            onlyMembers = value;
            return this;
        }

        Builder note(Function<Map<String, Object>, String> value) {
            note = value;
            return this;
        }

        Builder has(Trait trait) {
            traits.add(trait);
            return this;
        }

        PolicyProfile build() {
            return new PolicyProfile(
                    name,
                    source,
                    knows,
                    differences,
                    decision,
                    traffic,
                    style,
                    color,
                    referenceRank,
                    fasterVariant,
                    onlyMembers,
                    note,
                    traits);
        }
    }
}
