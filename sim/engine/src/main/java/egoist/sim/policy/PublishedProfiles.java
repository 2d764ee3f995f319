package egoist.sim.policy;

import static egoist.sim.policy.EgoistProfiles.RING;
import static egoist.sim.policy.PolicyProfile.profile;

import egoist.sim.policy.PolicyProfile.Decision;
import egoist.sim.policy.PolicyProfile.Trait;
import java.util.List;

/**
 * Lists descriptive facts about the neighbour selection policies that Egoist adopts from other systems, such as Chord,
 * GossipSub and Bitcoin. For each policy, it names the original and says how this implementation differs. The simulator
 * models only how these systems choose links, and runs that choice within Egoist's own protocol.
 */
final class PublishedProfiles {
    private static final String PERIGEE = "Perigee (Mao et al., PODC 2020, arXiv 2006.14186)";
    private static final String ROUNDS =
            "A round is one epoch. The source of each block is drawn uniformly, or by stake if peers have stakes. In-links "
                    + "are limited only by in-links or most-links.";
    private static final String BY_KEYS =
            "The original routes by keys, whereas Egoist measures shortest paths and floods over the same links, so a "
                    + "real lookup takes longer than Egoist's path cost. Each seed draws new keys. A peer knows all members, so "
                    + "there is no protocol for joining or repair. The policy runs only in the simulator.";
    private static final String FINGERS =
            " The original has about log2 n distinct fingers. Here, a peer has k links: if k is smaller, it keeps the "
                    + "successor and evenly spaced fingers; if k is larger, the rest is its successor list. There is no link to the "
                    + "predecessor.";
    private static final String BUCKETS =
            " The original keeps up to 20 contacts in each of about log2 n buckets. Here, the k links are dealt out to the "
                    + "buckets in turn. With fewer links than buckets, evenly spaced buckets get one each.";

    private PublishedProfiles() {}

    static List<PolicyProfile.Builder> all() {
        return List.of(
                profile(
                                "close-random",
                                "CougaR (Kolyvas and Voulgaris, DEBS 2022, arXiv 2207.04911)",
                                Knowledge.OWN_COSTS,
                                "It is based on the paper's abstract and on later descriptions. Here, a peer knows the closest of all members; "
                                        + "the original finds them in a sample.")
                        .style(10)
                        .color("#99aa00")
                        .has(Trait.LISTED_FIRST)
                        .knowsOnlyMembersIf(
                                values -> values.get("close") instanceof Number close && close.doubleValue() == 0),
                profile(
                                "x-bot",
                                "X-BOT (Leitao et al., SRDS 2009) over HyParView (DSN 2007)",
                                Knowledge.SAMPLED_COSTS,
                                "Here, a peer changes only the links that it opened. In the original, four peers exchange links at once, so each "
                                        + "keeps its number of links.")
                        .style(7),
                profile(
                                "t-man",
                                "T-Man (Jelasity et al., Computer Networks 2009)",
                                Knowledge.SAMPLED_COSTS,
                                "The original learns a partner's whole view, and this model only the partner's links."
                                        + " It ranks peers by delay, so in time it chooses the links of k-closest."
                                        + RING)
                        .style(8),
                profile(
                                "short-random-rings",
                                "the baseline of DGRO (Wu et al., 2024, arXiv 2410.11142)",
                                Knowledge.ALL_COSTS,
                                "It is based on the paper's abstract; DGRO itself builds its rings by machine learning. The simulator builds"
                                        + " the short rings from the link costs at the start."
                                        + " A node knows only the announced links and numbers the members in its own order, so its links form no common rings."
                                        + " It accepts the policy with a warning, and mode `live` refuses it.")
                        .style(13),
                profile("perigee-vanilla", PERIGEE, Knowledge.DELIVERIES, ROUNDS)
                        .style(15)
                        .decision(Decision.SAMPLED),
                profile("perigee-subset", PERIGEE, Knowledge.DELIVERIES, ROUNDS)
                        .style(9)
                        .color("#885511")
                        .has(Trait.LISTED_FIRST)
                        .decision(Decision.SAMPLED),
                profile(
                                "perigee-ucb",
                                PERIGEE,
                                Knowledge.DELIVERIES,
                                ROUNDS
                                        + " The authors' code chooses links after every block, as this model does with blocks: 1.")
                        .style(14)
                        .decision(Decision.SAMPLED),
                profile(
                                "scramble",
                                "SCRamble (Kolyvas et al., ICDCN 2026, arXiv 2601.10277)",
                                Knowledge.DELIVERIES_AND_OWN_COSTS,
                                "It is based on descriptions of the paper. Here, a peer knows the closest members from the start; the original "
                                        + "starts with random neighbours. A round is one epoch.")
                        .style(12)
                        .color("#44aabb")
                        .has(Trait.LISTED_FIRST)
                        .decision(Decision.SAMPLED),
                profile(
                                "gossipsub",
                                "GossipSub 1.1 (libp2p specifications) with first-delivery scores",
                                Knowledge.DELIVERIES,
                                "Deployed routers score deliveries only if configured to; gossipsub-unscored is their default. They add only"
                                        + " peers whose score is above the median, and remove neighbours only above the maximum mesh size D_hi. This"
                                        + " model adds random peers, removes surplus neighbours at once, and has neither gossip nor flood publishing.")
                        .style(11)
                        .color("#33bb77")
                        .decision(Decision.SAMPLED)
                        .note(values ->
                                "is a tuned GossipSub with scores (threshold " + values.getOrDefault("threshold", 0.1)
                                        + "); the deployed default is gossipsub-unscored."),
                profile(
                        "gossipsub-unscored",
                        "GossipSub 1.1 (libp2p specifications) without topic scores, the default of deployed routers",
                        Knowledge.MEMBERS,
                        "Here, a peer opens k / 2 links and has at most 1.5 k, including in-links. A deployed router with mesh size D = k"
                                + " adds neighbours whenever it has fewer than D_lo, and ends up with more: 9.3 on average in the JavaScript router"
                                + " for D = 8. The model has neither gossip nor flood publishing."),
                profile(
                                "bitcoin",
                                "Bitcoin Core (src/net.h), the random baseline of Perigee and later papers",
                                Knowledge.MEMBERS,
                                "A peer opens k / 2 links, so k = 16 gives Bitcoin's 8 full-relay connections, and k = 20 adds its 2 block-relay "
                                        + "connections. Neighbours are drawn uniformly from all members, without address tables, limits for network groups,"
                                        + " feeler connections or periodic replacement of a block-relay peer. A peer with 125 links gets no new ones unless"
                                        + " all others are full too, whereas Bitcoin Core evicts an inbound peer. Two peers may draw each other as initial "
                                        + "neighbours, and then share one link.")
                        .style(29)
                        .has(Trait.LISTED_FIRST)
                        .color("#5533ff"),
                profile(
                                "cardano",
                                "the peer selection governor of Cardano (ouroboros-network)",
                                Knowledge.DELIVERIES,
                                "One churn interval of about an hour is one epoch. A peer opens k / 2 links to its hot peers, so k = 40 gives 20 "
                                        + "of them. In the original, blocks flow only from a hot peer to the peer that chose it; here they flow both ways, "
                                        + "unless the scenario sets `links: pull`, with which a peer opens k links. "
                                        + "The original adds the points for first headers and for first block bodies, and lets the newer of two peers with "
                                        + "equal scores stay. The model counts first arrivals and breaks ties at random. It draws new neighbours uniformly,"
                                        + " without warm or cold peers, local roots or ledger peers drawn by stake. In mode protocol, "
                                        + "each decision draws its own blocks on the current links. In mode game, all peers score the same blocks, "
                                        + "flooded at the start of the epoch.")
                        .style(30)
                        .decision(Decision.SAMPLED),
                profile(
                                "random-regular",
                                "the union of random Hamilton cycles (Law and Siu, INFOCOM 2003)",
                                Knowledge.MEMBERS,
                                "Each seed draws the cycles, whereas the original inserts each newcomer by random walks. The model exchanges "
                                        + "links that two cycles share, and adds a random matching for an odd k. The graph is close to a uniformly random "
                                        + "regular graph, but always connected. Degrees can differ from k if k is above n / 2, if n and k are both odd, "
                                        + "while peers are absent, and in runs whose groups differ. The policy runs only in the simulator.")
                        .style(31),
                profile("chord", "Chord (Stoica et al., ToN 2003)", Knowledge.MEMBERS, BY_KEYS + FINGERS)
                        .style(32)
                        .has(Trait.ROUTES_BY_KEYS),
                profile(
                                "chord-pns",
                                "Chord with proximity neighbour selection (Gummadi et al., SIGCOMM 2003), as in MIT's simulator p2psim",
                                Knowledge.SAMPLED_COSTS,
                                BY_KEYS + FINGERS
                                        + " Each finger but the successor is the cheapest of the first 16 peers in its interval, by the metric of "
                                        + "the run.")
                        .style(33)
                        .has(Trait.ROUTES_BY_KEYS),
                profile(
                                "kademlia",
                                "Kademlia (Maymounkov and Mazieres, IPTPS 2002)",
                                Knowledge.MEMBERS,
                                BY_KEYS + BUCKETS
                                        + " Contacts are drawn uniformly instead of being learned from lookups, and stay until they leave."
                                        + RING)
                        .style(34)
                        .has(Trait.ROUTES_BY_KEYS),
                profile(
                                "kademlia-pns",
                                "Kademlia with proximity neighbour selection (Gummadi et al., SIGCOMM 2003)",
                                Knowledge.SAMPLED_COSTS,
                                BY_KEYS + BUCKETS
                                        + " Each contact is the cheapest of 16 random peers in the range of its bucket, by the metric of the run."
                                        + RING)
                        .style(35)
                        .has(Trait.ROUTES_BY_KEYS),
                profile(
                                "mercury",
                                "Mercury (Zhou et al., INFOCOM 2023), after the authors' simulator (github.com/wuwuz/P2PNetwork)",
                                Knowledge.COORDINATES,
                                "The original picks the random receivers anew for each message. Within the cluster, it sends to the nearest peers"
                                        + " if the message came from outside, and otherwise to the nearer of two random peers. Here, links are fixed, half "
                                        + "of those within the cluster follow each rule, and the nearest are sought among at most 256 peers. Coordinates "
                                        + "are computed once from the true delays, in two dimensions with heights instead of three, so Mercury's defences "
                                        + "against false coordinates are absent. The early outburst applies only to messages that spread without repair, "
                                        + "not to path costs. The policy runs only in the simulator." + RING)
                        .style(36));
    }
}
