package egoist.sim.report.internal;

import java.util.Map;
import java.util.Optional;

/**
 * The background that a reader needs to judge a comparison with a built-in policy.
 *
 * @param source the publication or program that the policy comes from
 * @param knows the information that a peer decides with
 * @param differences how this implementation differs from the source
 */
public record PolicyProfile(String source, Knowledge knows, String differences) {
    /** The information that a peer uses to choose its links. */
    public enum Knowledge {
        MEMBERS("only the list of members"),
        SAMPLED_COSTS("its own link costs to a few peers at a time"),
        OWN_COSTS("its own link costs to all peers"),
        DELIVERIES("when each neighbour delivers a message"),
        DELIVERIES_AND_OWN_COSTS("its own link costs to all peers, and when each neighbour delivers a message"),
        LINK_STATE("its own link costs to all peers, and all links of the overlay with their costs"),
        ALL_COSTS("the link costs of all pairs of peers"),
        MESH("the cost of every link, as it links to all peers"),
        FILE("its links from a file");

        private final String text;

        Knowledge(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private static final String EGOIST = "EGOIST (Smaragdakis et al., CoNEXT 2008)";
    private static final String JOURNAL = "EGOIST (ToN 2011)";
    private static final String REPORT = "EGOIST (technical report BUCS-TR-2007-013, section 5)";
    private static final String BROADCAST = "Smaragdakis et al. on n-way broadcast (INFOCOM 2008)";
    private static final String PERIGEE = "Perigee (Mao et al., PODC 2020, arXiv 2006.14186)";
    private static final String RING = " If the overlay is not connected, every peer gives one link to a ring.";
    private static final String ROUNDS =
            "A round is an epoch. Sources of blocks are uniformly random, and in-links are limited only with"
                    + " in-links or most-links.";

    private static final Map<String, PolicyProfile> PROFILES = Map.ofEntries(
            entry(
                    "k-random",
                    EGOIST,
                    Knowledge.MEMBERS,
                    "The paper does not specify which link a peer gives to the ring that keeps the overlay connected;"
                            + " here it is the costliest."),
            entry(
                    "k-closest",
                    EGOIST,
                    Knowledge.OWN_COSTS,
                    "The paper does not specify which link a peer gives to the ring that keeps the overlay connected;"
                            + " here it is the costliest."),
            entry("k-regular", EGOIST, Knowledge.MEMBERS, "None known."),
            entry(
                    "best-response",
                    EGOIST,
                    Knowledge.LINK_STATE,
                    "The search swaps one link at a time and ends at a local optimum. Links used both ways and their"
                            + " limits are additions."),
            entry("best-response-one-swap", "the EGOIST client of 2009", Knowledge.LINK_STATE, "None known."),
            entry("epsilon-best-response", EGOIST, Knowledge.LINK_STATE, "The search is that of best-response."),
            entry("hybrid-best-response", EGOIST, Knowledge.LINK_STATE, "The search is that of best-response."),
            entry(
                    "optimal",
                    "the definition of a best response in EGOIST (Smaragdakis et al., CoNEXT 2008)",
                    Knowledge.LINK_STATE,
                    "Exhaustive search, which the paper replaces by local search."),
            entry("full-mesh", EGOIST, Knowledge.MESH, "None known. It ignores k and is a bound, not a competitor."),
            entry(
                    "one-relay",
                    "RON (Andersen et al., SOSP 2001)",
                    Knowledge.MESH,
                    "Only the paths are modelled; in a game the traffic comes from a formula. It ignores k."),
            entry(
                    "quorum-mesh",
                    "the quorum system of Sontag et al. (CoNEXT 2009)",
                    Knowledge.MESH,
                    "Only the paths are modelled; in a game the traffic comes from a formula. It ignores k."),
            entry(
                    "direct",
                    "no overlay: the underlying network",
                    Knowledge.MESH,
                    "There is no original. It ignores k."),
            entry(
                    "sampled-best-response",
                    REPORT,
                    Knowledge.LINK_STATE,
                    "The report samples once, for a newcomer; here every peer draws a new sample in every epoch."),
            entry(
                    "topology-biased-best-response",
                    REPORT,
                    Knowledge.LINK_STATE,
                    "The report samples once, for a newcomer; here every peer draws a new sample in every epoch."),
            entry("min-max-best-response", JOURNAL, Knowledge.LINK_STATE, "The search ends at a local optimum."),
            entry(
                    "social-best-response",
                    "this project",
                    Knowledge.LINK_STATE,
                    "There is no original. It ends at a local optimum, not at the best overlay."),
            entry(
                    "variable-degree",
                    "Smaragdakis's PhD thesis, section 2.7",
                    Knowledge.LINK_STATE,
                    "A peer never opens more than k links."),
            entry(
                    "capped-best-response",
                    JOURNAL,
                    Knowledge.LINK_STATE,
                    "Peers at the cap are not candidates; the paper adds a penalty for links to them."),
            entry(
                    "close-random",
                    "CougaR (Kolyvas and Voulgaris, DEBS 2022, arXiv 2207.04911)",
                    Knowledge.OWN_COSTS,
                    "Written from the abstract and later descriptions. A peer knows the closest of all members at"
                            + " once, not of a sample."
                            + RING),
            entry(
                    "x-bot",
                    "X-BOT (Leitao et al., SRDS 2009) over HyParView (DSN 2007)",
                    Knowledge.SAMPLED_COSTS,
                    "A peer changes only links that it opened; the original exchanges links among four peers and"
                            + " keeps all degrees."
                            + RING),
            entry(
                    "t-man",
                    "T-Man (Jelasity et al., Computer Networks 2009)",
                    Knowledge.SAMPLED_COSTS,
                    "Ranks by delay, so it ends as k-closest. A peer hears its partner's links, not its whole view."
                            + RING),
            entry(
                    "short-random-rings",
                    "the baseline of DGRO (Wu et al., 2024, arXiv 2410.11142)",
                    Knowledge.ALL_COSTS,
                    "Written from the abstract. It is not DGRO, which learns its rings. Rings follow the costs at"
                            + " the start of a run. A real node does not know all delays and builds a longer ring from the"
                            + " announced links."),
            entry("perigee-vanilla", PERIGEE, Knowledge.DELIVERIES, ROUNDS + RING),
            entry("perigee-subset", PERIGEE, Knowledge.DELIVERIES, ROUNDS + RING),
            entry(
                    "perigee-ucb",
                    PERIGEE,
                    Knowledge.DELIVERIES,
                    ROUNDS
                            + " It decides after a round of blocks; the authors' code decides after every block (blocks: 1)."
                            + RING),
            entry(
                    "scramble",
                    "SCRamble (Kolyvas et al., ICDCN 2026, arXiv 2601.10277)",
                    Knowledge.DELIVERIES_AND_OWN_COSTS,
                    "Written from descriptions of the paper. A peer knows the closest of all members at once; the"
                            + " original starts from random neighbours. A round is an epoch."
                            + RING),
            entry(
                    "gossipsub",
                    "GossipSub 1.1 (libp2p specifications) with first-delivery scores",
                    Knowledge.DELIVERIES,
                    "A tuned variant: deployed routers score deliveries only if configured, graft only peers above"
                            + " the median score, and prune only above D_hi. This one always scores, grafts random peers and"
                            + " prunes at once. It has no gossip and no flood publishing. For the default see"
                            + " gossipsub-unscored."),
            entry(
                    "gossipsub-unscored",
                    "GossipSub 1.1 (libp2p specifications) without topic scores, the default of deployed routers",
                    Knowledge.MEMBERS,
                    "A peer opens k / 2 links and has at most 1.5 k. A deployed mesh with D = k grafts below D_lo"
                            + " and ends with more links: 9.3 for D = 8 in the JavaScript router. It has no gossip and no flood"
                            + " publishing."),
            entry("max-min-broadcast", BROADCAST, Knowledge.LINK_STATE, "The search ends at a local optimum."),
            entry("max-sum-broadcast", BROADCAST, Knowledge.LINK_STATE, "The search ends at a local optimum."),
            entry(
                    "widest-of-random",
                    BROADCAST,
                    Knowledge.SAMPLED_COSTS,
                    "The subset has twice as many peers as a peer opens links." + RING),
            entry("wirings", "your file", Knowledge.FILE, "There is no original. The links never change."));

    private static Map.Entry<String, PolicyProfile> entry(
            String name, String source, Knowledge knows, String differences) {
        return Map.entry(name, new PolicyProfile(source, knows, differences));
    }

    /** Returns the profile of a built-in policy, or empty for any other name. */
    public static Optional<PolicyProfile> of(String policy) {
        return Optional.ofNullable(PROFILES.get(policy));
    }
}
