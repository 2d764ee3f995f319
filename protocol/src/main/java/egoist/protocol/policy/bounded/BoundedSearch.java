package egoist.protocol.policy.bounded;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds one better link for a peer without knowing the whole overlay, for the policy {@link BoundedBestResponse}. The
 * peer measures its distance to some possible new neighbours: first random peers, then peers found by short random
 * walks, and then peers near the most promising one found so far. The peer then adds or replaces the one link that most
 * reduces the sum of its distances to a few reference peers (<em>landmarks</em>).
 *
 * <p>Replacements must not partition the overlay. One peer is therefore elected as the root, and each peer's distance
 * to the root is called its <em>height</em>. The heights are recomputed periodically, and stay fixed in between. A
 * replacement is allowed only if both ends of the removed link still have a neighbour of smaller height afterwards, or
 * are the root. Following such neighbours always leads to the root.
 *
 * <p>An instance holds only working memory, and can be reused by one thread at a time.
 */
public final class BoundedSearch {
    /** Stands for the missing neighbour of an empty slot. */
    public static final int NOBODY = -1;

    /** The size of the table that recognises repeated draws; a power of two. */
    private static final int RECENT = 256;

    private static final int LEAD_ROUNDS = 2;
    private static final int SHORTEST_WALK = 2;
    private static final int LONGEST_WALK = 4;
    private static final int BITS_PER_STEP = 16;

    /**
     * A change of the deciding peer's links.
     *
     * @param closed the neighbour whose link it closes, or {@link #NOBODY} if it fills an empty slot
     * @param opened the new neighbour
     * @param length the measured length of the new link
     */
    public record Change(int closed, int opened, int length) {}

    private final int probes;
    private final double epsilon;
    private final double redundancy;
    private final Offers offers;
    private final int[] closable;
    /** For each closable link, whether only a link to a lower peer may replace it. */
    private final boolean[] mustDescend;

    private final int[] recent = new int[RECENT];
    private final int[] batch = new int[Offers.BATCH];
    private final int[] lengths = new int[Offers.BATCH];
    private final int[] costs = new int[Offers.BATCH];
    private final int[] walkers;
    /** For each walk, the random bits of all its steps. */
    private final long[] turnings;

    @SuppressWarnings("UnusedVariable") // Storing the result keeps the compiler from removing the reads.
    private long prefetched;

    private int batched;
    private int choices;
    private int self;
    /** The number of links up to which another peer counts as weakly linked. */
    private int fewLinks;
    /** What a link that such a peer gains or loses is worth to the deciding peer. */
    private int bonus;
    /** The best change so far, and the cost after it. */
    private @Nullable Change best;

    private int bestCost;
    /** The probed peer with the best offer, even if it has no room or its offer is below the threshold. */
    private int lead;

    private int leadCost;

    /**
     * Creates the working memory.
     *
     * @param words see {@link LandmarkVectors#words}
     * @param mostOpened the greatest number of links that a deciding peer opens
     */
    public BoundedSearch(LandmarkRule rule, int words, int mostOpened) {
        this.probes = rule.probes();
        this.epsilon = rule.epsilon();
        this.redundancy = rule.redundancy();
        this.walkers = new int[probes];
        this.turnings = new long[probes];
        this.offers = new Offers(words, mostOpened);
        this.closable = new int[mostOpened];
        this.mustDescend = new boolean[mostOpened];
    }

    /**
     * Returns the change that a peer makes, or null if it keeps its links.
     *
     * @param degree the number of links that the peer may open
     */
    public @Nullable Change decide(SearchContext context, int peer, int degree, long seed) {
        self = peer;
        int neighbours = Math.min(Offers.BATCH, context.links(self));
        for (int link = 0; link < neighbours; link++) {
            batch[link] = context.neighbour(self, link);
        }
        prefetched = context.prefetch(self, batch, neighbours);
        boolean fills = findChoices(context, degree);
        if (choices == 0) {
            return null;
        }
        fewLinks = degree;
        int present = offers.survey(context, self, closable, choices);
        bonus = (int) (redundancy * present);
        best = null;
        bestCost = fills ? Integer.MAX_VALUE : (int) Math.ceil(present * (1 - epsilon));
        lead = self;
        leadCost = Integer.MAX_VALUE;
        probeCandidates(context, new SplitMix64(seed));
        return best;
    }

    /** Probes peers from anywhere and from walks, and then in rounds around the lead. */
    private void probeCandidates(SearchContext context, SplitMix64 random) {
        int nearLead = 3 * probes / 10;
        int anywhere = Math.max(1, nearLead);
        for (int i = 0; i < anywhere; i++) {
            add(context, context.randomPeer(random.nextInt()));
        }
        addWalks(context, self, probes - nearLead - anywhere, LONGEST_WALK, random);
        probeBatch(context);
        int explored = self;
        for (int round = 0; round < LEAD_ROUNDS; round++) {
            int centre = lead;
            addAround(context, centre, centre != explored, (nearLead + round) / LEAD_ROUNDS, random);
            probeBatch(context);
            explored = centre;
        }
    }

    /** Lists the links that the peer may give up; returns true if it has an empty slot, which is then the only choice. */
    private boolean findChoices(SearchContext context, int degree) {
        Arrays.fill(recent, self);
        choices = 0;
        int opened = 0;
        for (int link = 0; link < context.links(self); link++) {
            int neighbour = context.neighbour(self, link);
            recent[neighbour & (RECENT - 1)] = neighbour;
            if (context.has(self, link, LinkTable.OPENED)) {
                opened++;
                boolean stays = context.has(self, link, LinkTable.ACCEPTED);
                long rise = stays ? 0 : context.height(neighbour) - context.height(self);
                if (rise <= 0 || context.descendsWithout(neighbour, self)) {
                    mustDescend[choices] = rise < 0 && !context.descendsWithout(self, neighbour);
                    closable[choices++] = neighbour;
                }
            }
        }
        if (opened < degree) {
            closable[0] = NOBODY;
            mustDescend[0] = false;
            choices = 1;
        }
        return opened < degree;
    }

    /** Draws peers near another one: its neighbours if they have not been tried yet, and peers two steps away. */
    private void addAround(SearchContext context, int centre, boolean untried, int draws, SplitMix64 random) {
        int links = untried ? context.links(centre) : 0;
        int first = pick(links, random.nextLong());
        for (int i = 0; i < Math.min(draws, links); i++) {
            add(context, context.neighbour(centre, first + i < links ? first + i : first + i - links));
        }
        addWalks(context, centre, draws - links, SHORTEST_WALK, random);
    }

    /** Draws the ends of random walks. The walks advance together, so that their reads from memory overlap. */
    private void addWalks(SearchContext context, int from, int walks, int longest, SplitMix64 random) {
        if (walks <= 0 || context.links(from) == 0) {
            return;
        }
        for (int i = 0; i < walks; i++) {
            walkers[i] = from;
            turnings[i] = random.nextLong();
        }
        int lengthsOfWalks = longest - SHORTEST_WALK + 1;
        for (int step = 0; step < longest; step++) {
            int moving = walks * Math.min(lengthsOfWalks, longest - step) / lengthsOfWalks;
            for (int i = 0; i < moving; i++) {
                int links = context.links(walkers[i]);
                if (links > 0) {
                    walkers[i] = context.neighbour(walkers[i], pick(links, turnings[i] >>> (BITS_PER_STEP * step)));
                }
            }
        }
        for (int i = 0; i < walks; i++) {
            add(context, walkers[i]);
        }
    }

    private static int pick(int bound, long bits) {
        return (int) (((bits & 0xFFFF) * bound) >>> BITS_PER_STEP);
    }

    private void add(SearchContext context, int other) {
        int place = other & (RECENT - 1);
        batch[batched] = other;
        batched += recent[place] == other ? 0 : 1;
        recent[place] = other;
        if (batched == Offers.BATCH) {
            probeBatch(context);
        }
    }

    private void probeBatch(SearchContext context) {
        prefetched = context.prefetch(self, batch, batched);
        int count = 0;
        for (int i = 0; i < batched; i++) {
            batch[count] = batch[i];
            lengths[count] = context.ping(self, batch[i]);
            count += lengths[count] == PathAlgebra.NO_LINK ? 0 : 1;
        }
        batched = 0;
        offers.load(context, batch, lengths, count);
        for (int choice = 0; choice < choices; choice++) {
            offers.price(choice, costs);
            if (bonus > 0) {
                favourTheWeaklyLinked(context, closable[choice], count);
            }
            for (int i = 0; i < count; i++) {
                if (costs[i] < Math.max(leadCost, bestCost)) {
                    consider(context, choice, i);
                }
            }
        }
    }

    private void favourTheWeaklyLinked(SearchContext context, int closed, int count) {
        int penalty = closed != NOBODY && context.links(closed) - 1 <= fewLinks ? bonus : 0;
        for (int i = 0; i < count; i++) {
            costs[i] += penalty - (context.links(batch[i]) <= fewLinks ? bonus : 0);
        }
    }

    private void consider(SearchContext context, int choice, int index) {
        int other = batch[index];
        if ((mustDescend[choice] && context.height(other) >= context.height(self)) || isNeighbour(context, other)) {
            return;
        }
        if (costs[index] < leadCost) {
            lead = other;
            leadCost = costs[index];
        }
        if (costs[index] < bestCost && context.hasRoom(other)) {
            best = new Change(closable[choice], other, lengths[index]);
            bestCost = costs[index];
        }
    }

    private boolean isNeighbour(SearchContext context, int other) {
        for (int link = 0; link < context.links(self); link++) {
            if (context.neighbour(self, link) == other) {
                return true;
            }
        }
        return false;
    }
}
