package egoist.protocol;

import egoist.protocol.message.Limits;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This peer's links to others and their links to it, and the partners to flood to. A linear search is enough, because there are
 * few.
 */
final class Links {
    /** The state of this peer's own link to a partner. */
    enum Own {
        NONE,
        OPENING,
        OPEN
    }

    /** The links between this peer and one partner, in both directions. */
    static final class Link {
        final int partner;
        Own own = Own.NONE;
        boolean ownDonated;
        boolean incoming;
        boolean incomingDonated;
        /** Number of requests for the own link, and the time of the last. */
        byte asked;

        long askedMicros;
        /**
         * The partner's epoch when it accepted the link. A greater one shows that the partner restarted. 0 if not known.
         */
        long partnerEpoch;
        /**
         * Epochs for which this link is kept although it is not chosen any more. The partner leaves soon and closes the link
         * itself.
         */
        byte kept;
        /** Keep-alives missed since the last one. */
        int misses;
        /** Consecutive keep-alives with a different database digest. */
        int differing;

        Link(int partner) {
            this.partner = partner;
        }

        boolean donated() {
            return ownDonated || incomingDonated;
        }
    }

    private final Environment environment;
    private final PeerConfig.Flooding flooding;
    private final boolean usedBothWays;
    private final List<Link> links = new ArrayList<>();
    /** Replaced when it changes, so that others may keep it. */
    private int[] floodTargets = {};

    Links(PeerConfig config, Environment environment) {
        this.environment = environment;
        this.flooding = config.announcing().flooding();
        this.usedBothWays = config.policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /** The links with that peer, or null. */
    @Nullable
    Link find(int partner) {
        for (int i = 0; i < links.size(); i++) {
            if (links.get(i).partner == partner) {
                return links.get(i);
            }
        }
        return null;
    }

    Link findOrAdd(int partner) {
        Link link = find(partner);
        if (link == null) {
            link = new Link(partner);
            links.add(link);
        }
        return link;
    }

    /** All partners. The list must not be changed during iteration. */
    List<Link> all() {
        return links;
    }

    /** A copy for iterations that change links. */
    List<Link> copy() {
        return List.copyOf(links);
    }

    /** Must be called after any change of a link: drops partners without links, and updates the flood targets. */
    void changed() {
        links.removeIf(link -> link.own == Own.NONE && !link.incoming);
        int[] targets = new int[links.size()];
        int count = 0;
        for (Link link : links) {
            boolean along = link.own == Own.OPEN || (link.incoming && flooding == PeerConfig.Flooding.BOTH);
            if (along) {
                targets[count++] = link.partner;
            }
        }
        if (!Arrays.equals(targets, 0, count, floodTargets, 0, floodTargets.length)) {
            floodTargets = Arrays.copyOf(targets, count);
            environment.floodTargetsChanged();
        }
    }

    /** Peers to flood to. The array never changes, and is the same one until they do. */
    int[] floodTargets() {
        return floodTargets;
    }

    /** How many links of this peer are open or being opened. */
    int own() {
        int count = 0;
        for (Link link : links) {
            count += link.own == Own.NONE ? 0 : 1;
        }
        return count;
    }

    int count(Own own) {
        int count = 0;
        for (Link link : links) {
            count += link.own == own ? 1 : 0;
        }
        return count;
    }

    int incoming() {
        int count = 0;
        for (Link link : links) {
            count += link.incoming ? 1 : 0;
        }
        return count;
    }

    /** Ids of the peers that link to this one, ascending. */
    int[] incomingIds() {
        return links.stream()
                .filter(link -> link.incoming)
                .mapToInt(link -> link.partner)
                .sorted()
                .toArray();
    }

    /** The open links of this peer. */
    Wiring wiring() {
        return wiring(false);
    }

    /**
     * The links that carry this peer's traffic: its open ones, and under a policy that uses links both ways also those of others
     * to it, up to the limit of an announcement.
     */
    Wiring carrying() {
        return wiring(usedBothWays);
    }

    private Wiring wiring(boolean incoming) {
        int[] chosen = new int[links.size()];
        int[] donated = new int[links.size()];
        int chosenCount = 0;
        int donatedCount = 0;
        for (Link link : links) {
            if (link.own == Own.OPEN) {
                if (link.ownDonated) {
                    donated[donatedCount++] = link.partner;
                } else {
                    chosen[chosenCount++] = link.partner;
                }
            } else if (incoming && link.incoming && chosenCount + donatedCount < Limits.LINKS) {
                chosen[chosenCount++] = link.partner;
            }
        }
        return Wiring.of(Arrays.copyOf(chosen, chosenCount), Arrays.copyOf(donated, donatedCount));
    }
}
