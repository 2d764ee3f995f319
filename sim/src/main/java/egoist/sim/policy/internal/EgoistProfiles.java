package egoist.sim.policy.internal;

import static egoist.sim.policy.internal.PolicyProfile.profile;

import egoist.sim.policy.internal.PolicyProfile.Decision;
import egoist.sim.policy.internal.PolicyProfile.Traffic;
import egoist.sim.policy.internal.PolicyProfile.Trait;
import java.util.List;

/** The profiles of the policies of the EGOIST papers and of this project, and of the full meshes. */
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
                                "If the overlay is disconnected, each peer gives one link to a ring."
                                        + " The paper does not say which; Egoist takes the costliest.")
                        .style(1)
                        .has(Trait.FLOOD_WORKLOAD),
                profile(
                                "k-closest",
                                EGOIST,
                                Knowledge.OWN_COSTS,
                                "If the overlay is disconnected, each peer gives one link to a ring."
                                        + " The paper does not say which; Egoist takes the costliest.")
                        .style(2),
                profile("k-regular", EGOIST, Knowledge.MEMBERS, "None known.").style(3),
                profile(
                                "best-response",
                                EGOIST,
                                Knowledge.LINK_STATE,
                                "Egoist's version swaps one link at a time and stops at a local optimum, where no single swap lowers the "
                                        + "peer's cost. It adds options that the original does not have: links can carry traffic in both directions,"
                                        + " and the number of such links at a peer can be limited.")
                        .style(0)
                        .decision(Decision.EXACT)
                        .referenceRank(1)
                        .fasterVariant(
                                "'sampled-best-response' with 'sample: 300' takes about half the time for 0 to 1 % more path cost,"
                                        + " see three-thousand.yaml"),
                profile("best-response-one-swap", "the EGOIST client of 2009", Knowledge.LINK_STATE, "None known.")
                        .style(20)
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
                                "Egoist's version finds the best set of links by exhaustive search. The paper approximates that set by "
                                        + "local search.")
                        .style(21)
                        .decision(Decision.EXACT),
                profile(
                                "full-mesh",
                                EGOIST,
                                Knowledge.MESH,
                                "None known. The policy ignores k and links to every "
                                        + "peer, so it shows the best result that an overlay can reach. Do not read it as a competitor of the "
                                        + "policies that have only k links.")
                        .has(Trait.BOUND),
                profile(
                                "one-relay",
                                "RON (Andersen et al., SOSP 2001)",
                                Knowledge.MESH,
                                "Egoist models only the paths that the original system would choose, not its protocol. In mode game, the "
                                        + "control traffic is calculated from a formula. The policy ignores k.")
                        .style(26)
                        .traffic(Traffic.RELAY_MESH),
                profile(
                                "quorum-mesh",
                                "the quorum system of Sontag et al. (CoNEXT 2009)",
                                Knowledge.MESH,
                                "Egoist models only the paths that the original system would choose, not its protocol. In mode game, the "
                                        + "control traffic is calculated from a formula. The policy ignores k.")
                        .style(27)
                        .traffic(Traffic.QUORUM_MESH),
                profile(
                                "direct",
                                "no overlay: the underlying network",
                                Knowledge.MESH,
                                "This policy is a baseline, so there is no original to differ from. The policy ignores k.")
                        .style(28)
                        .traffic(Traffic.NONE),
                profile(
                                "sampled-best-response",
                                REPORT,
                                Knowledge.LINK_STATE,
                                "In the technical report, a sample of candidates is drawn only once, for a peer that joins the overlay. In Egoist's "
                                        + "version, every peer draws a new sample in every epoch.")
                        .style(6)
                        .decision(Decision.SAMPLED),
                profile(
                                "bounded-best-response",
                                "this project",
                                Knowledge.LANDMARKS,
                                "This policy was designed for Egoist, so there is no original to differ from. A game elects the landmarks"
                                        + " and draws the random peers, for which real peers would need messages. With full views in mode protocol,"
                                        + " and on real nodes, a peer computes the distances to the landmarks from its link-state database, so it sends as "
                                        + "much as under best-response. There a peer also refuses in-links beyond most-links, so newcomers cannot "
                                        + "exceed the limit. A peer has more links only while it opens a new link before closing the old one, for "
                                        + "links of the ring, or if most-links is at most twice the links that it opens: it always accepts one "
                                        + "in-link more than it opens, so that newcomers find room. "
                                        + "The policy gives all targets the same weight. Under the metric bandwidth, "
                                        + "it minimises sums of inverse bandwidths.")
                        .style(37)
                        .decision(Decision.SAMPLED)
                        .has(Trait.IGNORES_PREFERENCES),
                profile(
                                "topology-biased-best-response",
                                REPORT,
                                Knowledge.LINK_STATE,
                                "In the technical report, a sample of candidates is drawn only once, for a peer that joins the overlay. In Egoist's "
                                        + "version, every peer draws a new sample in every epoch.")
                        .style(17)
                        .decision(Decision.SAMPLED),
                profile("min-max-best-response", JOURNAL, Knowledge.LINK_STATE, "The search stops at a local optimum.")
                        .style(18)
                        .decision(Decision.EXACT),
                profile(
                                "social-best-response",
                                "this project",
                                Knowledge.LINK_STATE,
                                "This policy was designed for Egoist, so there is no original to differ from. Its search stops at a local "
                                        + "optimum, which need not be the best possible overlay.")
                        .style(19)
                        .decision(Decision.EXACT),
                profile(
                                "variable-degree",
                                "Smaragdakis's PhD thesis, section 2.7",
                                Knowledge.LINK_STATE,
                                "In Egoist's version, k is an upper limit: a peer never opens more than k links.")
                        .style(22)
                        .decision(Decision.EXACT),
                profile(
                                "capped-best-response",
                                JOURNAL,
                                Knowledge.LINK_STATE,
                                "In Egoist's version, a peer does not consider a new link to a peer that has reached the cap on incoming "
                                        + "links, unless too few other candidates remain. The paper instead adds a penalty to the cost of such a "
                                        + "link.")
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
                                "In Egoist's version, a peer chooses its links from a random subset that holds two candidates for each "
                                        + "link that the peer opens." + RING)
                        .style(25),
                profile(
                                "eclipse-attacker",
                                "the eclipse attacks of Singh et al. (INFOCOM 2006) and Heilman et al. (USENIX Security 2015)",
                                Knowledge.LINK_STATE,
                                "It reproduces neither paper. The attackers know each other, accept all links, and open links where their"
                                        + " victims have room. They do not falsify lists of members, create identities or restart their victims."
                                        + " To let them announce false costs or drop traffic, give their group a misbehaviour.")
                        .style(38),
                profile(
                        "wirings",
                        "your file",
                        Knowledge.FILE,
                        "The links come from your file, so there is no original to differ from. They never change during a run."));
    }
}
