package egoist.sim.report.text;

import egoist.protocol.policy.Discovery;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.policy.Knowledge;
import java.util.EnumSet;
import java.util.Set;

/**
 * What a peer knows under one neighbour selection policy, in words and as a set of facts. A policy knows more than
 * another only if it has all of the other's facts, so two policies may just know different things.
 */
record PeerKnowledge(String text, Set<Fact> facts) {
    /** Up to {@link #COSTS_OF_ALL_PAIRS}, the order is that in which wider knowledge of costs and links includes them. */
    enum Fact {
        COSTS_OF_LINKS,
        COSTS_TO_A_FEW,
        COSTS_TO_THE_NEAREST,
        COSTS_TO_ALL,
        LANDMARKS,
        LINK_COUNTS,
        NEIGHBOURS_OF_A_FEW,
        LINKS_OF_A_FEW,
        ALL_LINKS,
        COORDINATES,
        COSTS_OF_ALL_PAIRS,
        DELIVERIES,
        UPTIME,
        GROUPS
    }

    /** Returns the knowledge of a peer that has a full view, or takes turns in mode {@code game}. */
    static PeerKnowledge withFullView(Knowledge knows, WiringPolicy policy, int degree) {
        Set<Fact> facts = switch (knows) {
            case MEMBERS, FILE -> EnumSet.noneOf(Fact.class);
            case DELIVERIES -> EnumSet.of(Fact.DELIVERIES);
            case COORDINATES -> EnumSet.of(Fact.COORDINATES);
            case SAMPLED_COSTS -> upTo(Fact.COSTS_TO_A_FEW);
            case OWN_COSTS -> upTo(Fact.COSTS_TO_ALL);
            case LANDMARKS -> upTo(Fact.COSTS_TO_A_FEW, Fact.LANDMARKS);
            case DELIVERIES_AND_OWN_COSTS -> upTo(Fact.COSTS_TO_ALL, Fact.DELIVERIES);
            case LINK_STATE -> upTo(Fact.ALL_LINKS);
            case ALL_COSTS, MESH -> upTo(Fact.COSTS_OF_ALL_PAIRS);
        };
        return new PeerKnowledge(knows.toString(), facts).withFurtherInputs(policy, degree);
    }

    /** Returns the knowledge of a peer with a partial view, which is what its search finds. */
    static PeerKnowledge withPartialView(WiringPolicy policy, int degree) {
        if (PolicyDecorator.unwrap(policy) instanceof LandmarkRule) {
            return withFullView(Knowledge.LANDMARKS, policy, degree);
        }
        Discovery search = Discovery.of(policy.reads(degree), degree);
        PeerKnowledge found = search.measures()
                ? new PeerKnowledge("its own link costs to a few random peers", upTo(Fact.COSTS_TO_A_FEW))
                : new PeerKnowledge("a random sample of the members", EnumSet.noneOf(Fact.class));
        return found.and(search.kept() > 0, " and to the nearest ones that it finds", Fact.COSTS_TO_THE_NEAREST)
                .and(
                        search.links(),
                        ", and their links",
                        Fact.LINKS_OF_A_FEW,
                        Fact.NEIGHBOURS_OF_A_FEW,
                        Fact.LINK_COUNTS)
                .withFurtherInputs(policy, degree);
    }

    private PeerKnowledge withFurtherInputs(WiringPolicy policy, int degree) {
        WiringPolicy own = PolicyDecorator.unwrap(policy);
        Reads reads = own.reads(degree);
        return and(
                        own instanceof LandmarkRule,
                        ", and some of their neighbours",
                        Fact.NEIGHBOURS_OF_A_FEW,
                        Fact.LINK_COUNTS)
                .and(reads.has(Input.LANDMARKS), ", and their distances to a few landmarks", Fact.LANDMARKS)
                .and(reads.has(Input.LINK_COUNTS), ", and their numbers of links", Fact.LINK_COUNTS)
                .and(reads.has(Input.UPTIME), ", and how long they have been running", Fact.UPTIME)
                .and(reads.scoresDeliveries(), ", and " + Knowledge.DELIVERIES, Fact.DELIVERIES)
                .and(reads.has(Input.GROUPS), ", and each member's group", Fact.GROUPS)
                .and(reads.has(Input.PARTNER_COSTS), ", and the costs of its present links", Fact.COSTS_OF_LINKS);
    }

    /** Adds a fact with its words and the facts that it implies, if the policy has it and it is new. */
    private PeerKnowledge and(boolean known, String words, Fact fact, Fact... implied) {
        if (!known || facts.contains(fact)) {
            return this;
        }
        Set<Fact> more = EnumSet.of(fact, implied);
        more.addAll(facts);
        return new PeerKnowledge(text + words, more);
    }

    /** Returns a fact, all that are declared before it, and further ones. */
    private static Set<Fact> upTo(Fact last, Fact... further) {
        Set<Fact> facts = EnumSet.of(last, further);
        facts.addAll(EnumSet.range(Fact.COSTS_OF_LINKS, last));
        return facts;
    }
}
