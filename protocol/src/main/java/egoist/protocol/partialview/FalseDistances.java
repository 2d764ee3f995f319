package egoist.protocol.partialview;

import static egoist.protocol.partialview.DistanceVector.MAX_DISTANCE;

import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.Message;
import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.Distances;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.message.ViewMessage.SurveyReply;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Falsifies the distances and link costs in the messages of a peer with a partial view, so that a simulation can measure
 * what liars do to an overlay. The peer itself runs the normal protocol. Round trips cannot be shortened, because the
 * receiver measures them.
 *
 * @param lie maps a true distance or link cost to the reported one
 */
public record FalseDistances(IntUnaryOperator lie) {
    /** Returns the message to send in place of a true one. It has the same size. */
    public Message in(Message message) {
        if (message instanceof Distances flood) {
            return new Distances(
                    flood.clockMicros(),
                    Arrays.stream(flood.entries()).map(this::entry).toArray());
        } else if (message instanceof LinkOpen request) {
            return new LinkOpen(request.donated(), height(request.digest()));
        } else if (message instanceof LinkAccept accept) {
            return new LinkAccept(height(accept.digest()));
        } else if (message instanceof SurveyReply reply) {
            return in(reply);
        } else if (message instanceof BriefReply reply) {
            return in(reply);
        }
        return message;
    }

    private SurveyReply in(SurveyReply reply) {
        return new SurveyReply(
                reply.sentMicros(),
                reply.wanted(),
                reply.links(),
                reply.room(),
                reply.descends(),
                reply.partners(),
                Arrays.stream(reply.costs()).map(this::cost).toArray(),
                reply.nearest(),
                vector(reply.vector()),
                reply.uptimeMillis());
    }

    private BriefReply in(BriefReply reply) {
        return new BriefReply(
                reply.sentMicros(),
                reply.wanted(),
                reply.links(),
                reply.room(),
                reply.descends(),
                reply.partners(),
                vector(reply.vector()));
    }

    private @Nullable PackedVector vector(@Nullable PackedVector truth) {
        if (truth == null) {
            return null;
        }
        long[] distances = new long[truth.steps().length];
        Arrays.setAll(distances, i -> distance(PackedVectors.distance(truth, i)));
        PackedVector packed = PackedVectors.pack(distances, truth.generation());
        return new PackedVector(
                truth.generation(), truth.digest(), truth.landmarks(), packed.toRoot(), packed.step(), packed.steps());
    }

    /** The handshake of a link carries the sender's entry for the first landmark, if it has one. */
    private long height(long truth) {
        return truth == NeighbourLinks.NO_HEIGHT ? truth : entry(truth);
    }

    private long entry(long truth) {
        return (truth & ~MAX_DISTANCE) | PackedVectors.rounded(distance(truth & MAX_DISTANCE));
    }

    private long distance(long truth) {
        return Math.min(MAX_DISTANCE, cost((int) truth));
    }

    /** Only a landmark itself has the distance 0, and a negative cost is an unknown one. */
    private int cost(int truth) {
        return truth <= 0 ? truth : Math.max(1, lie.applyAsInt(truth));
    }
}
