package egoist.protocol;

import static egoist.protocol.metric.PathAlgebra.NO_LINK;

import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.AnnouncementColumns;
import egoist.protocol.overlay.IdSet;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.CandidateFilter;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * This peer's view of the overlay at one moment. It is a copy, so a policy can work on it in another thread while the peer goes
 * on.
 */
final class View {
    private final int self;
    private final PeerConfig config;
    private final LinkStateDatabase database;
    private final Membership membership;
    private final LinkProber prober;
    private final OwnCoordinate coordinate;
    private final Orphans orphans;
    private final SuspectLinks suspects;
    private final LinkCheck check;

    View(
            PeerContext context,
            LinkStateDatabase database,
            Membership membership,
            LinkProber prober,
            OwnCoordinate coordinate,
            Orphans orphans,
            SuspectLinks suspects) {
        this.self = context.id();
        this.config = context.config();
        this.database = database;
        this.membership = membership;
        this.prober = prober;
        this.coordinate = coordinate;
        this.orphans = orphans;
        this.suspects = suspects;
        this.check = new LinkCheck(config);
    }

    /**
     * The present view as a problem for the policy.
     *
     * @param refused peers that refused a link
     * @param chosen the wiring chosen last
     * @param memory what the policy remembered of earlier decisions
     */
    WiringProblem freeze(IdSet refused, Wiring chosen, Memory memory, long seed) {
        // A neighbour that just left may have had the greatest id of all.
        int ids = Arrays.stream(chosen.toArray()).map(id -> id + 1).reduce(membership.ids(), Math::max);
        AnnouncementColumns announcements = database.columns();
        int[] members = staying(announcements);
        int[] linkCosts = new int[ids];
        Arrays.fill(linkCosts, NO_LINK);
        for (int member : members) {
            if (!membership.suspected(member) && !refused.get(member) && member != self) {
                linkCosts[member] = config.bias().to(member).counted(linkCost(member));
            }
        }
        Overlay overlay = overlay(members, announcements, ids);
        int[] weights = config.preference().weights(self, members, ids);
        return new WiringProblem(
                self,
                config.degree(),
                config.metric().algebra(),
                overlay,
                linkCosts,
                members,
                config.ring().sorted(members),
                orphans.weights(overlay, members, chosen, weights),
                candidates(members, chosen, ids, seed),
                chosen,
                seed,
                memory,
                config.ring().ties(self));
    }

    /**
     * Ids of members that are not dead and were measured or announce themselves, this peer included, ascending. Peers known by
     * their id alone do not count.
     */
    int[] members() {
        return members(database.columns());
    }

    private int[] members(AnnouncementColumns announcements) {
        int[] members = membership.alive();
        int count = 0;
        for (int id : members) {
            if (id == self || announcements.isLive(id) || prober.cost(id) >= 0) {
                members[count++] = id;
            }
        }
        return count == members.length ? members : Arrays.copyOf(members, count);
    }

    /** Members that do not leave soon, because the chosen wiring must be good without the leaving ones. */
    private int[] staying(AnnouncementColumns announcements) {
        int[] members = members(announcements);
        int count = 0;
        for (int member : members) {
            if (member == self || !announcements.draining(member)) {
                members[count++] = member;
            }
        }
        return count == members.length ? members : Arrays.copyOf(members, count);
    }

    /**
     * The measured cost, or the predicted one if there is none; with {@code source: coordinates} the other way round.
     */
    private int linkCost(int member) {
        PeerConfig.Coordinates coordinates = config.coordinates();
        int measured = prober.cost(member);
        boolean foretells = coordinates.decides() || coordinates.filter() > 0;
        if (!foretells || (measured != NO_LINK && !coordinates.decides())) {
            return measured;
        }
        int foretold = coordinate.foretold(member);
        return foretold == NO_LINK ? measured : foretold;
    }

    private int @Nullable [] candidates(int[] members, Wiring chosen, int ids, long seed) {
        int filter = config.coordinates().filter();
        if (filter == 0) {
            return null;
        }
        int[] foretold = new int[ids];
        for (int member : members) {
            foretold[member] = member == self ? NO_LINK : coordinate.foretold(member);
        }
        return CandidateFilter.candidates(self, foretold, filter, members, chosen.toArray(), seed);
    }

    /** The announced links between members at the costs that count. */
    Overlay countedLinks() {
        AnnouncementColumns announcements = database.columns();
        return overlay(members(announcements), announcements, membership.ids());
    }

    private Overlay overlay(int[] members, AnnouncementColumns announcements, int ids) {
        boolean[] there = new boolean[ids];
        int stride = config.degree();
        for (int member : members) {
            there[member] = true;
            stride = Math.max(stride, announcements.degree(member));
        }
        Overlay overlay = new Overlay(ids, Math.min(stride, ids));
        int most = config.metric().algebra().mostOfLink();
        for (int member : members) {
            if (member == self || !config.bias().to(member).excluded()) {
                announcements.putLinks(member, there, most, overlay);
            }
        }
        Overlay counted = check.counted(overlay, announcements, prober::cost, coordinate);
        return suspects.applied(counted);
    }

    /**
     * The links that members chose for themselves, as announced. Objections of far ends are ignored here, because an objection
     * that is merely out of date must not trigger the ring rule.
     */
    Overlay selfish(int[] members, int ids) {
        BitSet there = new BitSet(ids);
        Arrays.stream(members).forEach(there::set);
        Overlay overlay = new Overlay(ids, config.degree());
        int most = config.metric().algebra().mostOfLink();
        for (int member : members) {
            Announcement announcement = database.live(member);
            for (int i = 0; announcement != null && i < announcement.degree(); i++) {
                if (there.get(announcement.neighbour(i)) && !announcement.donated(i)) {
                    overlay.add(member, announcement.neighbour(i), Math.min(announcement.cost(i), most));
                }
            }
        }
        return overlay;
    }

    /** Members that this peer may link to; with {@code measured} only those with a known link cost. */
    int[] linkable(IdSet refused, boolean measured) {
        int[] linkable = new int[membership.ids()];
        int count = 0;
        for (int id = 0; id < linkable.length; id++) {
            boolean fit = id != self && membership.trusted(id) && !refused.get(id);
            fit = fit && !config.bias().to(id).excluded() && !database.draining(id);
            if (fit && (!measured || prober.cost(id) != NO_LINK)) {
                linkable[count++] = id;
            }
        }
        return Arrays.copyOf(linkable, count);
    }

    /** Whether every member has announced its links. */
    boolean isComplete(WiringProblem problem) {
        for (int member : problem.members()) {
            if (member != self && database.live(member) == null) {
                return false;
            }
        }
        return true;
    }
}
