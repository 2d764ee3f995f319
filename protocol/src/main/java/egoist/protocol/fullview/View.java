package egoist.protocol.fullview;

import static egoist.protocol.metric.PathAlgebra.NO_LINK;

import egoist.protocol.PeerConfig;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.NeighbourSet;
import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.AnnouncementColumns;
import egoist.protocol.overlay.IdSet;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.bestresponse.CandidateFilter;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.protocol.policy.runtime.LinkAcceptance;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the graph of the overlay as one peer currently knows it, from the peer's link-state database, its list of live
 * members and its own measurements. The main use is the
 * {@linkplain WiringProblem input of the neighbour selection policy}. Each result is a copy, so the policy can work on
 * it in another thread while the peer continues to handle messages.
 */
final class View {
    private final int self;
    private final PeerContext context;
    private final LinkStateDatabase database;
    private final Membership membership;
    private final LinkProber prober;
    private final OwnCoordinate coordinate;
    private final Orphans orphans;
    private final SuspectLinks suspects;
    private final LinkCheck check;

    /** The only links that this peer may open; null if its policy chooses them, as every policy of a node does. */
    private final @Nullable Wiring fixedLinks;

    View(
            PeerContext context,
            LinkStateDatabase database,
            Membership membership,
            LinkProber prober,
            OwnCoordinate coordinate,
            Orphans orphans,
            SuspectLinks suspects) {
        this.self = context.id();
        this.context = context;
        this.database = database;
        this.membership = membership;
        this.prober = prober;
        this.coordinate = coordinate;
        this.orphans = orphans;
        this.suspects = suspects;
        this.check = new LinkCheck(context.config());
        this.fixedLinks = FixedLinks.of(context.policy(), self);
    }

    boolean hasFixedLinks() {
        return fixedLinks != null;
    }

    /** Returns whether this peer's links are fixed, and all belong to other peers. */
    boolean ownsNoLinks() {
        return fixedLinks != null && fixedLinks.size() == 0;
    }

    /**
     * Returns the current view as a problem for the policy.
     *
     * @param refused peers that refused a link
     * @param chosen the most recently chosen wiring
     * @param memory what the policy remembered from earlier decisions
     */
    WiringProblem freeze(IdSet refused, Wiring chosen, Memory memory, long seed) {
        // A neighbour that just left may have had the highest id, so the current links can name ids beyond those of
        // the members.
        int ids = Arrays.stream(chosen.toArray()).map(id -> id + 1).reduce(membership.ids(), Math::max);
        AnnouncementColumns announcements = database.columns();
        int[] members = staying(announcements);
        int[] linkCosts = new int[ids];
        Arrays.fill(linkCosts, NO_LINK);
        for (int member : members) {
            boolean answers = !membership.suspected(member) && !membership.distant(member);
            if (answers && !refused.get(member) && member != self) {
                linkCosts[member] = context.config().bias().to(member).counted(linkCost(member));
            }
        }
        Overlay overlay = overlay(members, announcements, ids);
        int[] weights = context.config().preference().weights(self, members, ids);
        return new WiringProblem(
                new Chooser(
                        self,
                        context.degree(),
                        context.config().metric().algebra(),
                        orphans.weights(overlay, members, chosen, weights),
                        context.config().ring().place(self)),
                new Surroundings.Given(
                        overlay,
                        linkCosts,
                        members,
                        context.config().ring().sorted(members),
                        candidates(members, chosen, ids, seed)),
                chosen,
                seed,
                memory);
    }

    /**
     * Returns, in ascending order, this peer and the live members that it has measured or has an announcement from.
     * Peers known only by id are excluded.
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

    /**
     * Returns the members that are not draining (about to leave). The new wiring must work without the draining
     * members.
     */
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
     * Returns the measured cost of a direct link, or the cost predicted by network coordinates if there is no
     * measurement. With the setting {@code source: coordinates}, prefers the predicted cost.
     */
    private int linkCost(int member) {
        PeerConfig.Coordinates coordinates = context.config().coordinates();
        int measured = prober.steadyCost(member);
        boolean predicts = coordinates.decides() || coordinates.filter() > 0;
        if (!predicts || (measured != NO_LINK && !coordinates.decides())) {
            return measured;
        }
        int predicted = coordinate.predicted(member);
        return predicted == NO_LINK ? measured : predicted;
    }

    private int @Nullable [] candidates(int[] members, Wiring chosen, int ids, long seed) {
        int filter = context.config().coordinates().filter();
        int[] accepting = LinkAcceptance.accepting(context.policy(), members);
        if (filter == 0 || hasFixedLinks()) {
            return accepting.length == members.length ? null : accepting;
        }
        int[] predicted = new int[ids];
        for (int member : members) {
            predicted[member] = member == self ? NO_LINK : coordinate.predicted(member);
        }
        return CandidateFilter.candidates(self, predicted, filter, accepting, chosen.toArray(), seed);
    }

    /**
     * Returns the announced links between members, after correcting or removing the links that their receiving ends
     * dispute; see {@link LinkCheck}.
     */
    Overlay countedLinks() {
        AnnouncementColumns announcements = database.columns();
        return overlay(members(announcements), announcements, membership.ids());
    }

    /** Like {@link #countedLinks()}, between the given members. */
    Overlay countedLinks(int[] members) {
        return overlay(members, database.columns(), membership.ids());
    }

    /**
     * Returns a digest of all that {@link #countedLinks} reads apart from the settings, and of this peer's measured costs.
     * An announcement that only repeats its links does not change it. It is empty if the links depend on network coordinates,
     * which move with each ping.
     */
    OptionalLong digest() {
        if (context.config().auditing().audit() == PeerConfig.Audit.COORDINATES) {
            return OptionalLong.empty();
        }
        long sum = suspects.digest();
        for (int id = 0, ids = Math.max(database.ids(), membership.ids()); id < ids; id++) {
            long digest = SplitMix64.mix(((long) id << Integer.SIZE) + prober.cost(id));
            if (membership.alive(id)) {
                Announcement announcement = database.live(id);
                digest = SplitMix64.mix(digest + (announcement == null ? 1 : announcement.linksDigest()));
            }
            sum += digest;
        }
        return OptionalLong.of(sum);
    }

    private Overlay overlay(int[] members, AnnouncementColumns announcements, int ids) {
        boolean[] included = new boolean[ids];
        int stride = context.degree();
        for (int member : members) {
            included[member] = true;
            stride = Math.max(stride, announcements.degree(member));
        }
        Overlay overlay = new Overlay(ids, Math.min(stride, ids));
        int most = context.config().metric().algebra().mostOfLink();
        for (int member : members) {
            if (member == self || !context.config().bias().to(member).excluded()) {
                announcements.putLinks(member, included, most, overlay);
            }
        }
        Overlay counted = check.counted(overlay, announcements, prober::cost, coordinate);
        return suspects.applied(counted);
    }

    /**
     * Returns the announced links except those donated to keep the overlay connected. Objections by the receiving ends
     * of links are ignored here, because an outdated objection could make the overlay look disconnected and cause
     * peers to donate links.
     */
    Overlay selfish(int[] members, int ids) {
        BitSet included = new BitSet(ids);
        Arrays.stream(members).forEach(included::set);
        Overlay overlay = new Overlay(ids, context.degree());
        int most = context.config().metric().algebra().mostOfLink();
        for (int member : members) {
            Announcement announcement = database.live(member);
            for (int i = 0; announcement != null && i < announcement.degree(); i++) {
                if (included.get(announcement.neighbour(i)) && !announcement.donated(i)) {
                    overlay.add(member, announcement.neighbour(i), Math.min(announcement.cost(i), most));
                }
            }
        }
        return overlay;
    }

    /** Returns the members that this peer may link to; if {@code measured}, only those with a known link cost. */
    int[] linkable(IdSet refused, boolean measured) {
        int[] linkable = new int[membership.ids()];
        int count = 0;
        for (int id = 0; id < linkable.length; id++) {
            boolean fit = id != self && membership.trusted(id) && !refused.get(id);
            fit = fit && !context.config().bias().to(id).excluded() && !database.draining(id);
            fit = fit
                    && PolicyHooks.acceptsLinks(context.policy(), id)
                    && (fixedLinks == null || fixedLinks.contains(id));
            if (fit && (!measured || prober.cost(id) != NO_LINK)) {
                linkable[count++] = id;
            }
        }
        return Arrays.copyOf(linkable, count);
    }

    /** Returns the neighbours that forward messages, first those to which a link carries this peer's traffic. */
    NeighbourSet neighbourSet(Links links, IntPredicate forwards) {
        return NeighbourSet.of(
                self,
                links.carrying(),
                links.incomingIds(),
                forwards,
                context.config().ring()::place,
                id -> Topology.additiveCost(context.config().metric().algebra(), prober.cost(id)));
    }

    /** Returns the links as they were announced. This peer's own checks would make its trees differ from the others'. */
    Topology topology(int ids, IntPredicate forwards) {
        AnnouncementColumns announcements = database.columns();
        boolean[] included = new boolean[ids];
        int stride = 1;
        int stored = Math.min(ids, database.ids());
        for (int id = 0; id < stored; id++) {
            included[id] = announcements.isLive(id);
            stride = included[id] ? Math.max(stride, announcements.degree(id)) : stride;
        }
        Overlay overlay = new Overlay(ids, stride);
        for (int id = 0; id < stored; id++) {
            announcements.putLinks(
                    id, included, context.config().metric().algebra().mostOfLink(), overlay);
        }
        return Topology.of(
                overlay,
                context.config().metric().algebra(),
                forwards,
                context.config().ring()::place);
    }

    /** Returns whether every member has announced its links. */
    boolean isComplete(WiringProblem problem) {
        for (int member : problem.members()) {
            if (member != self && database.live(member) == null) {
                return false;
            }
        }
        return true;
    }
}
