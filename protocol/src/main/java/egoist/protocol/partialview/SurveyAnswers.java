package egoist.protocol.partialview;

import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.BriefSurvey;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Answers the surveys of peers that consider a link to this one: whether it has room, and whatever else they ask for,
 * such as its neighbours or its distances to the landmarks.
 */
final class SurveyAnswers {
    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final NearestPeers nearest;
    private final Linker linker;
    private final @Nullable DistanceVector vector;

    /** Whether the policy has a rule for in-links, and so may accept a link although this peer is full. */
    private final boolean screens;

    SurveyAnswers(
            PartialPeerContext self,
            NeighbourLinks table,
            NearestPeers nearest,
            Linker linker,
            @Nullable DistanceVector vector,
            boolean screens) {
        this.self = self;
        this.table = table;
        this.nearest = nearest;
        this.linker = linker;
        this.vector = vector;
        this.screens = screens;
    }

    void answer(int from, Survey survey) {
        int wanted = survey.wanted();
        int[] neighbours = table.carrying();
        int[] near = PartialPeerContext.NO_PEERS;
        if ((wanted & Survey.NEAREST) != 0) {
            near = nearest.size() > 0 ? nearest.peers() : neighbours;
            nearest.recommend(from, survey.nearest());
        }
        self.send(
                from,
                new SurveyReply(
                        survey.sentMicros(),
                        wanted,
                        neighbours.length,
                        screens || linker.hasRoom(false),
                        neighbours.length > 1,
                        (wanted & Survey.PARTNERS) == 0 ? PartialPeerContext.NO_PEERS : neighbours,
                        (wanted & Survey.COSTS) == 0 || (wanted & Survey.PARTNERS) == 0
                                ? PartialPeerContext.NO_PEERS
                                : Arrays.stream(neighbours)
                                        .map(peer -> table.cost(table.find(peer)))
                                        .toArray(),
                        near,
                        vectorFor((wanted & Survey.VECTOR) != 0, survey.digest()),
                        (wanted & Survey.UPTIME) == 0 ? 0 : self.uptimeMicros() / 1_000));
    }

    private @Nullable PackedVector vectorFor(boolean wanted, int digest) {
        if (vector == null || !wanted) {
            return null;
        }
        vector.advance();
        return vector.packedFor(digest);
    }

    void answer(int from, BriefSurvey survey) {
        int links = table.carrying().length;
        if (vector != null) {
            vector.advance();
        }
        self.send(
                from,
                new BriefReply(
                        survey.sentMicros(),
                        survey.wanted(),
                        links,
                        screens || linker.hasRoom(false),
                        vector == null ? links > 1 : vector.descendsWithout(from),
                        table.draw(survey.wantedPartners(), from, self.random),
                        vectorFor(survey.wantsVector(), survey.digest())));
    }

    /** See {@link PartialPeer#prefetch}. */
    long prefetch() {
        return linker.prefetch();
    }
}
