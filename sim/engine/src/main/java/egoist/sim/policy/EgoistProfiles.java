package egoist.sim.policy;

import static egoist.sim.policy.PolicyProfile.profile;

import egoist.sim.policy.PolicyProfile.Decision;
import egoist.sim.policy.PolicyProfile.Traffic;
import egoist.sim.policy.PolicyProfile.Trait;
import java.util.List;

/**
 * Lists descriptive facts about three groups of neighbour selection policies: those that are new in this project, those
 * from the EGOIST research papers on which the project is based, and baselines that link every peer to every other. For
 * each policy, it gives facts such as the publication, the information that a peer needs, and how this implementation
 * differs from the original.
 */
final class EgoistProfiles {
    private static final String EGOIST = "EGOIST (Smaragdakis et al., CoNEXT 2008)";
    private static final String JOURNAL = "EGOIST (ToN 2011)";
    private static final String REPORT = "EGOIST (technical report BUCS-TR-2007-013, section 5)";
    private static final String BROADCAST = "Smaragdakis et al. on n-way broadcast (INFOCOM 2008)";
    static final String RING = " If the overlay is disconnected, Egoist adds a ring,"
            + " if necessary in place of each peer's costliest link.";

    private EgoistProfiles() {}

    static List<PolicyProfile.Builder> all() {
        return List.of(
                profile(
                                "k-random",
                                EGOIST,
                                Knowledge.MEMBERS,
                                "The paper leaves open which link the ring takes; here, the costliest.")
                        .style(1)
                        .has(Trait.LISTED_FIRST)
                        .has(Trait.FLOOD_WORKLOAD),
                profile(
                                "k-closest",
                                EGOIST,
                                Knowledge.OWN_COSTS,
                                "The paper leaves open which link the ring takes; here, the costliest.")
                        .style(2),
                profile("k-regular", EGOIST, Knowledge.MEMBERS, "None known.").style(3),
                profile(
                                "best-response",
                                EGOIST,
                                Knowledge.LINK_STATE,
                                "Within its search, it swaps one link at a time and stops at a local optimum. Two-way links and limits on links are additions.")
                        .style(0)
                        .has(Trait.LISTED_FIRST)
                        .decision(Decision.EXACT)
                        .referenceRank(1)
                        .fasterVariant(
                                "'sampled-best-response' with 'sample: 300' takes about half the time for 0 to 1 % more path cost,"
                                        + " see three-thousand.yaml"),
                profile(
                                "best-response-both-ways",
                                EGOIST,
                                Knowledge.LINK_STATE,
                                "It is best-response with 'links: both-ways', which the original does not have.")
                        .decision(Decision.EXACT),
                profile(
                                "balanced-best-response",
                                "this project",
                                Knowledge.LINK_STATE,
                                "A busy peer refuses no link, so peers that choose at the same moment can take it past 'busy-at'.")
                        .has(Trait.AVOIDS_HUBS)
                        .has(Trait.RECOMMENDED)
                        .decision(Decision.EXACT),
                profile("best-response-one-swap", "the EGOIST client of 2009", Knowledge.LINK_STATE, "None known.")
                        .style(20)
                        .has(Trait.LISTED_FIRST)
                        .decision(Decision.EXACT)
                        .referenceRank(3),
                profile(
                                "epsilon-best-response",
                                EGOIST,
                                Knowledge.LINK_STATE,
                                "It swaps one link at a time, like best-response.")
                        .style(5)
                        .decision(Decision.EXACT)
                        .referenceRank(2),
                profile(
                                "hybrid-best-response",
                                EGOIST,
                                Knowledge.LINK_STATE,
                                "It swaps one link at a time, like best-response.")
                        .style(4)
                        .decision(Decision.EXACT),
                profile(
                                "optimal",
                                "the definition of a best response in EGOIST (Smaragdakis et al., CoNEXT 2008)",
                                Knowledge.LINK_STATE,
                                "The paper approximates this optimum by local search.")
                        .style(21)
                        .decision(Decision.EXACT),
                profile(
                                "full-mesh",
                                EGOIST,
                                Knowledge.MESH,
                                "None known. It ignores k, so it is a bound and not a competitor.")
                        .has(Trait.BOUND)
                        .has(Trait.LISTED_FIRST),
                profile(
                                "one-relay",
                                "RON (Andersen et al., SOSP 2001)",
                                Knowledge.MESH,
                                "Egoist models the original's paths, not its protocol. Mode game calculates the control traffic from a formula. The "
                                        + "policy ignores k.")
                        .style(26)
                        .traffic(Traffic.RELAY_MESH),
                profile(
                                "quorum-mesh",
                                "the quorum system of Sontag et al. (CoNEXT 2009)",
                                Knowledge.MESH,
                                "Egoist models the original's paths, not its protocol. Mode game calculates the control traffic from a formula. The "
                                        + "policy ignores k.")
                        .style(27)
                        .traffic(Traffic.QUORUM_MESH),
                profile(
                                "direct",
                                "no overlay: the underlying network",
                                Knowledge.MESH,
                                "It is a baseline, and ignores k.")
                        .style(28)
                        .traffic(Traffic.NONE),
                profile(
                                "sampled-best-response",
                                REPORT,
                                Knowledge.LINK_STATE,
                                "The technical report draws one sample when a peer joins. Here, a peer draws one in every epoch.")
                        .style(6)
                        .decision(Decision.SAMPLED),
                profile(
                                "bounded-best-response",
                                "this project",
                                Knowledge.LANDMARKS,
                                "Mode game elects the landmarks and draws the random peers, for which real peers need messages. With full views, a "
                                        + "peer computes the distances from its link state, so it sends as much as under best-response. All targets have "
                                        + "the same weight. Under the metric bandwidth, it minimises sums of inverse bandwidths.")
                        .style(37)
                        .color("#dd0044")
                        .has(Trait.RECOMMENDED)
                        .has(Trait.FASTEST_SUBSTITUTE)
                        .decision(Decision.SAMPLED)
                        .has(Trait.IGNORES_PREFERENCES),
                profile(
                                "topology-biased-best-response",
                                REPORT,
                                Knowledge.LINK_STATE,
                                "The technical report draws one sample when a peer joins. Here, a peer draws one in every epoch.")
                        .style(17)
                        .decision(Decision.SAMPLED),
                profile("min-max-best-response", JOURNAL, Knowledge.LINK_STATE, "The search stops at a local optimum.")
                        .style(18)
                        .decision(Decision.EXACT),
                profile(
                                "social-best-response",
                                "this project",
                                Knowledge.LINK_STATE,
                                "The search stops at a local optimum.")
                        .style(19)
                        .decision(Decision.EXACT),
                profile(
                                "best-changes",
                                "this project",
                                Knowledge.ALL_COSTS,
                                "One planner makes the changes for all peers, in mode game. Each change is the best at its step, which need not give the best set.")
                        .style(39)
                        .has(Trait.PLANS_CHANGES),
                profile(
                                "variable-degree",
                                "Smaragdakis's PhD thesis, section 2.7",
                                Knowledge.LINK_STATE,
                                "A peer never opens more than k links.")
                        .style(22)
                        .decision(Decision.EXACT),
                profile(
                                "capped-best-response",
                                JOURNAL,
                                Knowledge.LINK_STATE,
                                "The paper penalises a link to a peer that has reached the cap. Here, it is chosen only if too few other "
                                        + "candidates remain.")
                        .style(16)
                        .decision(Decision.EXACT),
                profile("max-min-broadcast", BROADCAST, Knowledge.LINK_STATE, "The search stops at a local optimum.")
                        .style(23)
                        .decision(Decision.EXACT),
                profile("max-sum-broadcast", BROADCAST, Knowledge.LINK_STATE, "The search stops at a local optimum.")
                        .style(24)
                        .decision(Decision.EXACT),
                profile(
                                "widest-of-random",
                                BROADCAST,
                                Knowledge.SAMPLED_COSTS,
                                "The random subset holds two candidates for each link that a peer opens." + RING)
                        .style(25),
                profile(
                                "eclipse-attacker",
                                "the eclipse attacks of Singh et al. (INFOCOM 2006) and Heilman et al. (USENIX Security 2015)",
                                Knowledge.LINK_STATE,
                                "It reproduces neither paper. The attackers know each other, accept all links, and open links where their"
                                        + " victims have room. They do not falsify lists of members, create identities or restart their victims."
                                        + " To let them announce false costs or drop traffic, give their group a misbehaviour.")
                        .style(38),
                profile("wirings", "your file", Knowledge.FILE, "The links never change during a run."));
    }
}
