package egoist.protocol.partialview;

import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.SortedIds;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * Finds further candidates for one decision of a policy that reads distances to landmarks, and wants a larger sample
 * than the peer's view holds. Like {@link FrugalSearch}, it surveys some neighbours of the linked peers. It then asks
 * the most promising candidate so far, the <em>lead</em>, for its neighbours, surveys those, and repeats that step.
 */
final class Leads {
    /** Each lead takes two rounds, and in a small overlay it names no new peer. */
    private static final int MAX_LEADS = 8;

    private final Inquiry inquiry;
    private final SurveyedVectors vectors;
    private final int wanted;
    /** The slots of the inquiry whose peers have been leads. */
    private final BitSet followed = new BitSet();

    /** The peers that have been asked for their neighbours, which have not been surveyed yet. */
    private int[] naming;

    private int[] found = PartialPeerContext.NO_PEERS;
    private int missing;

    /**
     * Asks the linked peers for their neighbours.
     *
     * @param wanted the parts of a reply that the policy reads
     * @param count the number of candidates to find
     */
    Leads(Inquiry inquiry, SurveyedVectors vectors, int[] linked, int wanted, int count) {
        this.inquiry = inquiry;
        this.vectors = vectors;
        this.wanted = wanted;
        this.naming = linked;
        this.missing = count;
        Arrays.stream(linked).forEach(peer -> inquiry.ask(peer, wanted | Survey.PARTNERS));
    }

    /** Sends the next round of surveys, if there is one. */
    void resume(int self, RandomGenerator random) {
        surveyNamed(self, followed.isEmpty() ? missing / 2 : missing, random);
        while (!inquiry.awaitsReplies() && missing > 0 && followed.cardinality() < MAX_LEADS) {
            int slot = vectors.mostPromising(inquiry, followed);
            if (slot < 0) {
                return;
            }
            followed.set(slot);
            naming = new int[] {inquiry.peer(slot)};
            inquiry.ask(naming[0], wanted | Survey.PARTNERS);
            if (!inquiry.awaitsReplies()) {
                surveyNamed(self, missing, random);
            }
        }
    }

    private void surveyNamed(int self, int most, RandomGenerator random) {
        int[] named = Arrays.stream(naming)
                .mapToObj(peer -> inquiry.reply(inquiry.slot(peer)))
                .filter(Objects::nonNull)
                .map(SurveyReply::partners)
                .flatMapToInt(Arrays::stream)
                .filter(peer -> peer != self && inquiry.slot(peer) < 0)
                .distinct()
                .toArray();
        int count = Math.min(most, named.length);
        RandomSample.draw(named, 0, count, named.length, random);
        int[] drawn = Arrays.copyOf(named, count);
        Arrays.stream(drawn).forEach(peer -> inquiry.ask(peer, wanted));
        found = SortedIds.union(found, drawn);
        missing -= drawn.length;
        naming = PartialPeerContext.NO_PEERS;
    }

    /** Returns the peers that have been surveyed as candidates. */
    int[] found() {
        return found;
    }
}
