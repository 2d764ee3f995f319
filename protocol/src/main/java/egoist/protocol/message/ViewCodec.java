package egoist.protocol.message;

import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.BriefSurvey;
import egoist.protocol.message.ViewMessage.Distances;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the control messages ({@link ViewMessage}) of peers that know only a sample of the other peers.
 * Real nodes and the experiments of mode {@code live} share this encoding, and differ only in how they name a peer. An
 * encoded message is never longer than the size that the simulator assumes for it when it counts traffic.
 */
public final class ViewCodec {
    /** An entry of a vector is a landmark's hash above a distance. */
    private static final int DISTANCE_BITS = 27;

    private static final int MAX_DISTANCE = (1 << DISTANCE_BITS) - 1;
    private static final long MAX_HASH = (1L << 34) - 1;
    private static final int HASH_BYTES = 5;
    private static final int MANTISSA_BITS = Distances.PRECISION - 1;
    private static final int MAX_WANTED = 255;

    private enum Tag {
        SHUFFLE,
        SURVEY,
        SURVEY_REPLY,
        BRIEF_SURVEY,
        BRIEF_REPLY,
        DISTANCES,
        LIST
    }

    private final PeerNames names;

    /** Creates the codec of an experiment, which names its peers by their ids from 0 to {@code peers - 1}. */
    public ViewCodec(int peers) {
        this.names = new PeerNames.Numbers(peers);
    }

    /**
     * Creates the codec of a real node, which names peers by their global ids. A decoded message leaves out the peers
     * whose local id is -1.
     */
    public ViewCodec(IdMap ids) {
        this.names = new PeerNames.Global(ids);
    }

    public byte[] encode(ViewMessage message) {
        WireWriter out = new WireWriter();
        write(message, out);
        return out.toArray();
    }

    /** @throws IllegalArgumentException if the bytes are not exactly one valid message */
    public ViewMessage decode(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        return in.whole(read(in));
    }

    public void write(ViewMessage message, WireWriter out) {
        if (message instanceof ListMessage list) {
            ListCodec.write(list, out.number(Tag.LIST.ordinal()));
        } else if (message instanceof Shuffle shuffle) {
            out.number(Tag.SHUFFLE.ordinal()).number(shuffle.wanted()).flag(shuffle.listed());
            out.number(shuffle.entries().length);
            for (long entry : shuffle.entries()) {
                names.write(Shuffle.peer(entry), out);
                out.fixed(entry, 1);
            }
            out.fixed(shuffle.roots(), Long.BYTES);
        } else if (message instanceof Survey survey) {
            out.number(Tag.SURVEY.ordinal()).number(survey.sentMicros());
            write(survey.nearest(), out.number(survey.wanted()));
            if ((survey.wanted() & Survey.VECTOR) != 0) {
                out.fixed(survey.digest(), Integer.BYTES);
            }
        } else if (message instanceof SurveyReply reply) {
            out.number(Tag.SURVEY_REPLY.ordinal()).number(reply.sentMicros()).number(reply.wanted());
            out.number(reply.links()).flag(reply.room()).flag(reply.descends());
            write(reply.partners(), out);
            write(reply.nearest(), out.integers(reply.costs()));
            if ((reply.wanted() & Survey.VECTOR) != 0) {
                write(reply.vector(), out);
            }
            if ((reply.wanted() & Survey.UPTIME) != 0) {
                out.number(reply.uptimeMillis());
            }
        } else if (message instanceof BriefSurvey survey) {
            out.number(Tag.BRIEF_SURVEY.ordinal()).number(survey.sentMicros());
            out.number(survey.wanted()).fixed(survey.digest(), Integer.BYTES);
        } else if (message instanceof BriefReply reply) {
            out.number(Tag.BRIEF_REPLY.ordinal()).number(reply.sentMicros()).number(reply.wanted());
            out.number(reply.links()).flag(reply.room()).flag(reply.descends());
            write(reply.partners(), out);
            write(reply.vector(), out);
        } else {
            Distances distances = (Distances) message;
            out.number(Tag.DISTANCES.ordinal()).number(distances.clockMicros());
            write(distances.entries(), ViewCodec::brief, 2 * Short.BYTES, out);
        }
    }

    private void write(int[] peers, WireWriter out) {
        out.number(peers.length);
        Arrays.stream(peers).forEach(peer -> names.write(peer, out));
    }

    private static void write(@Nullable PackedVector vector, WireWriter out) {
        out.flag(vector != null);
        if (vector != null) {
            out.number(vector.generation()).fixed(vector.digest(), Integer.BYTES);
            write(vector.landmarks(), entry -> entry >>> DISTANCE_BITS, HASH_BYTES, out);
            out.number(vector.toRoot()).number(vector.step()).bytes(vector.steps());
        }
    }

    private static void write(long[] entries, LongUnaryOperator bits, int width, WireWriter out) {
        out.number(entries.length);
        for (long entry : entries) {
            out.fixed(bits.applyAsLong(entry), width);
        }
    }

    private static long brief(long entry) {
        return toFloat(entry >>> DISTANCE_BITS) | toFloat(entry & MAX_DISTANCE) << Short.SIZE;
    }

    /** Converts a number to 16 bits. As in IEEE 754, its leading bit adds 1 to the exponent, and so takes no room. */
    private static long toFloat(long number) {
        long shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(number) - Distances.PRECISION);
        return (shift << MANTISSA_BITS) + (number >>> shift);
    }

    private static long readFloat(WireReader in) {
        long bits = in.fixed(Short.BYTES);
        long shift = Math.max(0, (bits >>> MANTISSA_BITS) - 1);
        return (bits - (shift << MANTISSA_BITS)) << shift;
    }

    /** @throws IllegalArgumentException if the next bytes are no valid message */
    public ViewMessage read(WireReader in) {
        return readAll(in).naming(peer -> peer != PeerNames.UNKNOWN);
    }

    private ViewMessage readAll(WireReader in) {
        return switch (in.choice(Tag.values())) {
            case LIST -> ListCodec.read(in);
            case SHUFFLE ->
                new Shuffle(
                        in.count(),
                        in.flag(),
                        in.numbers(() -> Shuffle.entry(names.read(in)) | in.fixed(1)),
                        in.fixed(Long.BYTES));
            case SURVEY -> readSurvey(in);
            case SURVEY_REPLY -> readReply(in);
            case BRIEF_SURVEY -> new BriefSurvey(in.micros(), in.integer(0, MAX_WANTED), (int) in.fixed(Integer.BYTES));
            case BRIEF_REPLY ->
                new BriefReply(
                        in.micros(),
                        in.integer(0, MAX_WANTED),
                        in.integer(0, names.mostLinks()),
                        in.flag(),
                        in.flag(),
                        ids(in),
                        in.flag() ? readPacked(in) : null);
            case DISTANCES -> new Distances(in.micros(), in.numbers(() -> entry(readFloat(in), readFloat(in))));
        };
    }

    private int[] ids(WireReader in) {
        int[] peers = new int[in.length()];
        Arrays.setAll(peers, i -> names.read(in));
        return peers;
    }

    private Survey readSurvey(WireReader in) {
        long sentMicros = in.micros();
        int wanted = in.integer(0, MAX_WANTED);
        return new Survey(
                sentMicros, wanted, ids(in), (wanted & Survey.VECTOR) == 0 ? 0 : (int) in.fixed(Integer.BYTES));
    }

    private SurveyReply readReply(WireReader in) {
        long sentMicros = in.micros();
        int wanted = in.integer(0, MAX_WANTED);
        SurveyReply reply = new SurveyReply(
                sentMicros,
                wanted,
                in.integer(0, names.mostLinks()),
                in.flag(),
                in.flag(),
                ids(in),
                in.integers(PathAlgebra.NO_LINK, PathAlgebra.MAX_LINK_COST),
                ids(in),
                (wanted & Survey.VECTOR) != 0 && in.flag() ? readPacked(in) : null,
                (wanted & Survey.UPTIME) == 0 ? 0 : in.number(0, SurveyReply.MAX_UPTIME_MILLIS));
        int both = Survey.PARTNERS | Survey.COSTS;
        boolean paired = reply.costs().length == reply.partners().length;
        WireReader.require(paired || (reply.costs().length == 0 && (reply.wanted() & both) != both), "list of costs");
        return reply;
    }

    private static PackedVector readPacked(WireReader in) {
        return new PackedVector(
                in.count(),
                (int) in.fixed(Integer.BYTES),
                in.numbers(() -> entry(in.fixed(HASH_BYTES), 0)),
                in.integer(0, MAX_DISTANCE),
                in.integer(0, MAX_DISTANCE),
                in.bytes());
    }

    private static long entry(long hash, long distance) {
        WireReader.require(hash <= MAX_HASH && distance <= MAX_DISTANCE, "entry of a vector");
        return hash << DISTANCE_BITS | distance;
    }
}
