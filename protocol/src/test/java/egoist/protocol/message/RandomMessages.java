package egoist.protocol.message;

import egoist.protocol.metric.Coordinate;
import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Random messages of every kind, including edge values. */
public final class RandomMessages {
    /** The exclusive upper limit on the peer ids in generated messages. */
    public static final int IDS = 5000;

    private final SplittableRandom random;

    public RandomMessages(long seed) {
        random = new SplittableRandom(seed);
    }

    private int[] peers() {
        return random.ints(0, 100).limit(random.nextInt(8)).distinct().toArray();
    }

    private long[] entries() {
        return random.longs(random.nextInt(8), 0, 1 << 14).sorted().toArray();
    }

    private Message surveyReply() {
        int[] partners = peers();
        return new ViewMessage.SurveyReply(
                number(),
                random.nextInt(16),
                partners.length,
                random.nextBoolean(),
                random.nextBoolean(),
                partners,
                random.ints(partners.length, 0, 100_000).toArray(),
                peers(),
                null,
                0);
    }

    private Message briefReply() {
        long[] landmarks = entries();
        byte[] steps = new byte[random.nextBoolean() ? landmarks.length : random.nextInt(8)];
        random.nextBytes(steps);
        var vector = new ViewMessage.PackedVector(
                random.nextInt(3), random.nextInt(2), landmarks, natural(), natural(), steps);
        return new ViewMessage.BriefReply(
                number(),
                random.nextInt(256),
                natural(),
                random.nextBoolean(),
                random.nextBoolean(),
                peers(),
                random.nextBoolean() ? vector : null);
    }

    public Message next(Message.Kind kind) {
        return switch (kind) {
            case ANNOUNCEMENT -> announcement();
            case PING -> new Ping(number());
            case PONG -> new Pong(number(), natural(), random.nextBoolean());
            case CHIRP -> new Chirp(number(), 0);
            case CHIRP_REPORT -> new ChirpReport(number(), natural(), natural());
            case KEEP_ALIVE -> new KeepAlive(random.nextBoolean(), number());
            case LINK_OPEN -> new LinkOpen(random.nextBoolean(), number());
            case LINK_ACCEPT -> new LinkAccept(number());
            case LINK_CLOSE -> new LinkClose(random.nextBoolean());
            case JOIN_REQUEST -> new JoinRequest(random.nextBoolean());
            case JOIN_REPLY -> new JoinReply(ids(Limits.MEMBERS));
            case LEAVE -> new Leave();
            case DATABASE_SUMMARY -> summary();
            case SYNC_REQUEST -> new SyncRequest(ids(Limits.SUMMARY));
            case DATABASE_SYNC -> sync();
            case PROBE_REQUEST -> new ProbeRequest(random.nextInt(IDS));
            case PROBE_REPLY -> new ProbeReply(random.nextInt(IDS));
            case RTT_VECTOR_REQUEST -> new RttVectorRequest(ids(Limits.VECTOR));
            case RTT_VECTOR -> vector();
            case NACK ->
                new Nack(
                        Nack.Reason.values()[random.nextInt(4)],
                        "ü€x".repeat(random.nextInt(60)),
                        random.nextBoolean() ? 0 : random.nextInt(1 << random.nextInt(31)));
            case PATH_PROBE -> pathProbe();
            case LETTER ->
                Letter.of(List.of(random.nextLong(), "x".repeat(random.nextInt(200))), ids(Limits.LETTER_PEERS));
            case PATH_ECHO -> new PathEcho(number());
            case SHUFFLE -> new ViewMessage.Shuffle(random.nextInt(9), random.nextBoolean(), entries(), number());
            case SURVEY ->
                random.nextBoolean()
                        ? new ViewMessage.Survey(number(), random.nextInt(16), peers())
                        : new ViewMessage.BriefSurvey(number(), random.nextInt(256), random.nextInt());
            case SURVEY_REPLY -> random.nextBoolean() ? surveyReply() : briefReply();
            case DISTANCES -> new ViewMessage.Distances(number(), entries());
        };
    }

    private PathProbe pathProbe() {
        int[] peers = random.ints(0, IDS)
                .distinct()
                .limit(2 + random.nextInt(Limits.ROUTE))
                .toArray();
        int[] route = Arrays.copyOfRange(peers, 1, peers.length);
        return new PathProbe(peers[0], number(), route, random.nextInt(route.length));
    }

    Announcement announcement() {
        int[] drawn = random.ints(random.nextInt(8), 0, IDS).distinct().sorted().toArray();
        int origin = random.ints(0, IDS)
                .filter(id -> Arrays.binarySearch(drawn, id) < 0)
                .findFirst()
                .orElseThrow();
        boolean departed = random.nextInt(10) == 0;
        int[] neighbours = departed ? new int[0] : drawn;
        int[] costs = new int[neighbours.length];
        boolean[] donated = new boolean[neighbours.length];
        for (int i = 0; i < costs.length; i++) {
            costs[i] = random.nextInt(4) == 0 ? PathAlgebra.MAX_LINK_COST : random.nextInt(200_000);
            donated[i] = random.nextBoolean();
        }
        long epoch = number() & Long.MAX_VALUE;
        int[] objected = departed
                ? new int[0]
                : random.ints(random.nextInt(8), 0, IDS)
                        .filter(id -> id != origin)
                        .distinct()
                        .sorted()
                        .toArray();
        int[] objectedCosts =
                random.ints(objected.length, 0, 3).map(i -> i * 70_000).toArray();
        return new Announcement(
                        origin,
                        epoch,
                        number() & Long.MAX_VALUE,
                        departed,
                        neighbours,
                        costs,
                        donated,
                        objected,
                        objectedCosts)
                .at(coordinate())
                .with(Leaving.values()[departed ? 0 : random.nextInt(3)]);
    }

    private @Nullable Coordinate coordinate() {
        if (random.nextInt(4) != 0) {
            return null;
        }
        int far = random.nextInt(3) == 0 ? Integer.MAX_VALUE : 100_000;
        return new Coordinate(
                random.nextInt(-far, far), random.nextInt(-far, far), random.nextInt(far), random.nextInt(1001));
    }

    private DatabaseSync sync() {
        Announcement[] announcements = new Announcement[random.nextInt(Limits.SYNC_PART + 1)];
        Arrays.setAll(announcements, i -> announcement());
        return new DatabaseSync(announcements, random.nextBoolean());
    }

    private DatabaseSummary summary() {
        int[] origins = ids(Limits.SUMMARY);
        long[] epochs = new long[origins.length];
        long[] sequences = new long[origins.length];
        Arrays.setAll(epochs, i -> number() & Long.MAX_VALUE);
        Arrays.setAll(sequences, i -> number() & Long.MAX_VALUE);
        return new DatabaseSummary(origins, epochs, sequences);
    }

    private RttVector vector() {
        int[] targets = ids(Limits.VECTOR);
        return new RttVector(
                targets,
                random.ints(targets.length, 0, PathAlgebra.MAX_LINK_COST + 1).toArray());
    }

    private int[] ids(int most) {
        int count = random.nextInt(5) == 0 ? most : random.nextInt(20);
        return random.ints(count, 0, IDS).toArray();
    }

    private int natural() {
        return random.nextInt(5) == 0 ? 0 : random.nextInt() & Integer.MAX_VALUE;
    }

    private long number() {
        return switch (random.nextInt(5)) {
            case 0 -> 0;
            case 1 -> random.nextLong();
            case 2 -> Long.MAX_VALUE;
            default -> random.nextLong(1L << random.nextInt(1, 60));
        };
    }
}
