package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.message.Limits;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table of one peer's current links, both those that it opened and those that other peers opened to it. The table
 * has one entry for each neighbour. It also lists the neighbours to which link-state announcements are flooded. A peer
 * has few neighbours, so lookups are linear searches.
 */
final class Links {
    /** The state of this peer's own link to a neighbour. */
    enum Own {
        NONE,
        OPENING,
        OPEN
    }

    /** The links between this peer and one neighbour, in both directions. */
    static final class Link {
        final int neighbour;
        Own own = Own.NONE;
        boolean ownDonated;

        /** Whether this peer's own link was drawn at random, and not chosen by the policy. */
        boolean drawn;

        boolean incoming;
        boolean incomingDonated;
        /**
         * Number of times that this peer has asked the other peer to accept its link, and the time of the latest
         * request.
         */
        byte asked;

        long askedMicros;
        /**
         * The epoch in the neighbour's announcements, which identifies a run of that peer, at the time it accepted the
         * link. A greater epoch shows that the neighbour restarted. 0 if not known.
         */
        long neighbourEpoch;
        /**
         * 0 for a normal link. For a link that is kept only because the peer at its other end is about to leave, one
         * more than the number of rewiring epochs since the policy last chose the link. The leaving peer normally
         * closes such a link itself.
         */
        byte kept;
        /**
         * Number of keep-alives from the neighbour that have been missed since the last one arrived; negative in a
         * grace period.
         */
        int misses;

        /** When the neighbour last sent a keep-alive, or opened or accepted a link. */
        long heardMicros;
        /**
         * Number of consecutive keep-alives from the neighbour whose digest of the link-state database differed from
         * this peer's.
         */
        int differing;

        /**
         * Number of consecutive keep-alives in which the neighbour denied having the link that this peer holds as an
         * in-link.
         */
        byte denied;

        /** Since when a link in either direction has been open without interruption. */
        long sinceMicros;

        Link(int neighbour) {
            this.neighbour = neighbour;
        }

        /** Must be called before a link in either direction becomes open. */
        void opening(long nowMicros) {
            sinceMicros = incoming || own == Own.OPEN ? sinceMicros : nowMicros;
        }

        boolean donated() {
            return ownDonated || incomingDonated;
        }
    }

    private final Environment environment;
    private final PeerConfig.Flooding flooding;
    private boolean usedBothWays;
    private final List<Link> links = new ArrayList<>();
    /**
     * The peers to which announcements are forwarded. The array is replaced on change and never modified, so callers
     * may keep a reference.
     */
    private int[] floodTargets = {};

    Links(PeerConfig config, Environment environment) {
        this.environment = environment;
        this.flooding = config.announcing().flooding();
        this.usedBothWays = config.policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /**
     * Returns the state of the links in both directions between this peer and the given one, or null if there are
     * none.
     */
    @Nullable
    Link find(int neighbour) {
        for (int i = 0; i < links.size(); i++) {
            if (links.get(i).neighbour == neighbour) {
                return links.get(i);
            }
        }
        return null;
    }

    boolean usedBothWays() {
        return usedBothWays;
    }

    void useBothWays(boolean bothWays) {
        usedBothWays = bothWays;
        changed();
    }

    Link findOrAdd(int neighbour) {
        Link link = find(neighbour);
        if (link == null) {
            link = new Link(neighbour);
            links.add(link);
        }
        return link;
    }

    /** Returns the links of all neighbours. Neighbours must not be added or removed during iteration. */
    List<Link> all() {
        return links;
    }

    /** Returns a copy of {@link #all}, for loops that add or remove neighbours. */
    List<Link> copy() {
        return List.copyOf(links);
    }

    /**
     * Must be called after any change of a link. Forgets the peers that no longer have a link to or from this peer,
     * and updates the list of peers to which announcements are forwarded.
     */
    void changed() {
        links.removeIf(link -> link.own == Own.NONE && !link.incoming);
        int[] targets = new int[links.size()];
        int count = 0;
        for (Link link : links) {
            boolean along = link.own == Own.OPEN || (link.incoming && flooding == PeerConfig.Flooding.BOTH);
            if (along) {
                targets[count++] = link.neighbour;
            }
        }
        if (!Arrays.equals(targets, 0, count, floodTargets, 0, floodTargets.length)) {
            floodTargets = Arrays.copyOf(targets, count);
            environment.listener().floodTargetsChanged();
        }
        environment.listener().carryingChanged();
    }

    /**
     * Returns the peers to which announcements are forwarded. The array is never modified, and the same array is
     * returned until that list changes.
     */
    int[] floodTargets() {
        return floodTargets;
    }

    /** Returns the number of this peer's out-links that are open or opening. */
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

    /** Returns the ids of the peers that link to this one, in ascending order. */
    int[] incomingIds() {
        return links.stream()
                .filter(link -> link.incoming)
                .mapToInt(link -> link.neighbour)
                .sorted()
                .toArray();
    }

    /** Returns the open links of this peer. */
    Wiring wiring() {
        return wiring(false);
    }

    /**
     * Returns the links that carry this peer's traffic. These are its open out-links and those of its in-links
     * that are used in both directions, up to the maximum number of links that one announcement can list.
     */
    Wiring carrying() {
        return wiring(true);
    }

    private Wiring wiring(boolean incoming) {
        int[] chosen = new int[links.size()];
        int[] donated = new int[links.size()];
        int chosenCount = 0;
        int donatedCount = 0;
        int room = incoming ? Limits.LINKS - count(Own.OPEN) : 0;
        for (Link link : links) {
            if (link.own == Own.OPEN) {
                if (link.ownDonated) {
                    donated[donatedCount++] = link.neighbour;
                } else {
                    chosen[chosenCount++] = link.neighbour;
                }
            } else if (room > 0 && link.incoming && environment.facts().carriesBack(link.neighbour, usedBothWays)) {
                room--;
                chosen[chosenCount++] = link.neighbour;
            }
        }
        return Wiring.of(Arrays.copyOf(chosen, chosenCount), Arrays.copyOf(donated, donatedCount));
    }
}
