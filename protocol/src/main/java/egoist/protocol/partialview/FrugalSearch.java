package egoist.protocol.partialview;

import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the links of a peer with a partial view under the policy {@code bounded-best-response}. To evaluate a possible
 * neighbour, the peer queries it for its distances to a few reference peers, called <em>landmarks</em>. The peer's
 * {@link Budget} allows only a fixed number of these queries.
 *
 * <p>The peer first queries its current neighbours, some of their neighbours, and some random peers. It then asks the
 * most promising peer so far, called the <em>lead</em>, to name some of the lead's own neighbours, and queries those
 * too. It repeats that step until the allowed number of queries is used up. A random walk through the overlay would
 * instead spend queries on peers that are merely steps on its way.
 *
 * <p>The constructor sends the first round of queries, and {@link #resume} continues after each round. Unlike the search
 * of mode {@code game}, whose queries are free, this one may replace several links at once (see {@link LinkPlan}).
 *
 * <p>To keep the overlay connected, each peer needs a neighbour that is closer than itself to one elected landmark, the
 * <em>root</em>. A peer that loses its last such neighbour searches for another at once, up to three times.
 */
final class FrugalSearch {
    /** Links that change during a decision add probes, so the number of rounds needs a bound. */
    private static final int MAX_ROUNDS = 16;

    private static final int NAMED_BY_NEIGHBOUR = 3;
    private static final int NAMED_BY_LEAD = 6;
    /** A larger search follows several leads at once, one for each so many probes. */
    private static final int PROBES_PER_LEAD = 64;
    /** An urgent search follows no leads if less than this share of the probed peers answer. */
    private static final double ANSWERING = 0.8;

    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final DistanceVector own;
    private final Inquiry inquiry;
    private final LandmarkChoice vectors;
    private final int leads;
    /** Whether the peer lacks a link, or a path down to the root. */
    private final boolean urgent;
    /** The slots of the inquiry whose peers are in the plan. */
    private final BitSet planned = new BitSet();
    /** The slots whose peers have been asked to name neighbours, which have not been probed yet. */
    private final BitSet naming = new BitSet();

    private @Nullable LinkPlan plan;
    /** The neighbours and the landmarks for which the plan was made. */
    private int[] neighbours = PartialPeerContext.NO_PEERS;

    private long[] landmarks = PartialPeerContext.NO_ENTRIES;
    private int probesLeft;
    private int rounds;

    FrugalSearch(
            PartialPeerContext self,
            NeighbourLinks table,
            DistanceVector own,
            Inquiry inquiry,
            int probes,
            boolean urgent) {
        this.urgent = urgent;
        this.self = self;
        this.table = table;
        this.own = own;
        this.inquiry = inquiry;
        this.probesLeft = probes;
        this.leads = (probes + PROBES_PER_LEAD - 1) / PROBES_PER_LEAD;
        this.vectors = new LandmarkChoice(own.landmarks(), own.frozen(), own.frozenGeneration());
        inquiry.expect(own.frozen());
        for (int peer : table.carrying()) {
            askForNames(peer, true, NAMED_BY_NEIGHBOUR);
        }
        probe(inquiry.sample);
    }

    private void askForNames(int peer, boolean vector, int count) {
        inquiry.askBriefly(peer, vector, count);
        naming.set(inquiry.slot(peer));
    }

    private void probe(int[] peers) {
        for (int peer : peers) {
            if (probesLeft > 0 && peer != self.id && inquiry.slot(peer) < 0) {
                probesLeft--;
                inquiry.askBriefly(peer, true, 0);
            }
        }
    }

    /** Returns the landmarks of this search, to which the caller adds the vectors of all replies. */
    LandmarkChoice vectors() {
        return vectors;
    }

    /** Continues after a round. Returns the next wiring, or null if another round has been sent. */
    @Nullable
    Wiring resume(int degree) {
        boolean mayAsk = !inquiry.hurried && ++rounds <= MAX_ROUNDS;
        if (mayAsk) {
            probeNewPeers();
        }
        if (inquiry.awaitsReplies()) {
            return null;
        }
        LinkPlan current = updatedPlan();
        current.improve(degree);
        // After a great failure every round runs into its timeout, and the peer may be cut off in the meantime.
        boolean timesOut = urgent && planned.cardinality() + neighbours.length < ANSWERING * inquiry.size();
        boolean goesOn = mayAsk && !timesOut && !self.mustSave();
        for (int i = 0; goesOn && i < leads && i * NAMED_BY_LEAD < probesLeft; i++) {
            current.nextLead().ifPresent(lead -> askForNames(lead, false, NAMED_BY_LEAD));
        }
        if (inquiry.awaitsReplies()) {
            return null;
        }
        if (isOutdated()) {
            own.use(current.vector(), vectors.generation());
        } else {
            own.correct(current.vector());
        }
        return current.wiring();
    }

    /** Probes the peers that replies have named, and the neighbours that have linked to this peer in the meantime. */
    private void probeNewPeers() {
        inquiry.expect(vectors.reference());
        for (int peer : table.carrying()) {
            if (inquiry.slot(peer) < 0) {
                inquiry.askBriefly(peer, true, 0);
            } else if (rounds == 1) {
                // A lost survey must not make a good link look useless.
                inquiry.repeat(peer);
            }
        }
        for (int slot = naming.nextSetBit(0); slot >= 0; slot = naming.nextSetBit(slot + 1)) {
            SurveyReply reply = inquiry.reply(slot);
            if (reply != null) {
                naming.clear(slot);
                probe(reply.partners());
            }
        }
    }

    /** Returns whether a reply has shown a newer generation or another root than those of this peer's vector. */
    private boolean isOutdated() {
        return own.frozenGeneration() < vectors.generation()
                || DistanceVector.hash(DistanceVector.height(own.frozen()))
                        != DistanceVector.hash(DistanceVector.height(vectors.reference()));
    }

    /** Adds the new replies to the plan. It starts anew if the links or the landmarks have changed. */
    private LinkPlan updatedPlan() {
        if (plan == null || neighbours != table.carrying() || landmarks != vectors.reference()) {
            neighbours = table.carrying();
            landmarks = vectors.reference();
            int longest = Arrays.stream(neighbours)
                    .map(peer -> table.cost(table.find(peer)))
                    .max()
                    .orElse(0);
            plan = new LinkPlan(
                    self.rule(), landmarks, isOutdated() ? PartialPeerContext.NO_ENTRIES : own.frozen(), longest);
            planned.clear();
            for (int peer : neighbours) {
                addNeighbour(plan, peer);
            }
            plan.start();
        }
        for (int slot = planned.nextClearBit(0); slot < inquiry.size(); slot = planned.nextClearBit(slot + 1)) {
            SurveyReply reply = inquiry.reply(slot);
            if (reply != null && table.find(inquiry.peer(slot)) < 0) {
                planned.set(slot);
                LinkPlan.Link link = plan.add(inquiry.peer(slot), inquiry.cost(slot), inquiry.vector(slot));
                link.weak = reply.links() <= self.config.degree();
                link.movable = reply.room();
            }
        }
        return plan;
    }

    private void addNeighbour(LinkPlan into, int peer) {
        int row = table.find(peer);
        int slot = inquiry.slot(peer);
        SurveyReply reply = inquiry.reply(slot);
        int length = table.cost(row) < 0 ? (int) DistanceVector.MAX_DISTANCE : table.cost(row);
        LinkPlan.Link link = into.add(peer, length, inquiry.vector(slot));
        link.weak = reply != null && reply.links() - 1 <= self.config.degree();
        link.open = table.isChosen(row);
        link.stays = table.has(row, NeighbourLinks.BACK | NeighbourLinks.DONATED);
        link.movable = link.open && (link.stays || link.lower || reply == null || reply.descends());
        if (reply != null) {
            table.setHeight(row, PackedVectors.height(inquiry.vector(slot)));
        }
    }
}
