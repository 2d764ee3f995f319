package egoist.protocol.members;

import static egoist.protocol.members.MemberWorld.SECOND;
import static egoist.protocol.members.MemberWorld.recipe;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.message.Announcement;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.ListMessage;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints the figures of {@code protocol/docs/design/partial-views.md}. */
@Tag("experiment")
class MemberListFiguresTest {
    private static final String BOUNDED = "bounded-best-response";

    /** A record with a certificate, which a node sends ahead of an entry or a join reply that names its member. */
    private static final int RECORD_BYTES = 636;

    /** The frames in which a node offers a changed record to a neighbour, and requests it. */
    private static final int OFFER_BYTES = 34;

    private static final int REQUEST_BYTES = 25;

    /** What a peer with a full view sends for each member, as simulated among 30 and 100. */
    private static final double FULL_VIEW_KBPS_PER_MEMBER = 0.267;

    private static final class Traffic {
        private long peer;
        private long pings;
        private long list;
        private long records;

        private void count(MemberWorld world, int to, Message message) {
            int bytes = MessageCodec.wireBytes(message);
            if (message instanceof DatabaseSync sync) {
                list += bytes;
                records += (long) RECORD_BYTES * sync.announcements().length;
                // A short batch is news of restarts, whose records are offered on. A long one is a newcomer's download.
                if (world.isPresent(to) && sync.announcements().length <= ListExchange.FEW_ENTRIES) {
                    long offers = (long) OFFER_BYTES * world.peer(to).floodTargets().length;
                    records += (REQUEST_BYTES + offers) * sync.announcements().length;
                }
            } else if (message instanceof JoinReply reply) {
                list += bytes;
                records += (long) RECORD_BYTES * reply.members().length;
            } else if (message instanceof ListMessage || message instanceof Announcement) {
                list += bytes;
            } else if (message instanceof Ping || message instanceof Pong) {
                pings += bytes;
            } else {
                peer += bytes;
            }
        }
    }

    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    /** The churn of the README: sessions of 30 minutes and absences of 5, so six of seven members are present. */
    private static MemberWorld churning(int members, long seed, long seconds) {
        MemberWorld world = new MemberWorld(members, seed, recipe(BOUNDED));
        int present = members * 6 / 7;
        IntStream.range(0, present).forEach(world::join);
        // The first members start with equal lists. Thousands of simultaneous downloads would take most of the time.
        DatabaseSync all = new DatabaseSync(
                IntStream.range(0, present)
                        .mapToObj(id -> world.peer(id).announcement(id))
                        .toArray(Announcement[]::new),
                true);
        IntStream.range(0, present).forEach(id -> world.peer(id).receive((id + 1) % present, all));
        world.run(10);
        long end = world.now() + seconds * SECOND;
        IntStream.range(0, members).forEach(id -> world.churn(id, 1_800, 300, 0.5, end));
        return world;
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 100, 2000})
    void wholeTraffic(int members) {
        int seeds = members < 1000 ? 3 : 1;
        long warmUp = members < 1000 ? 1_080 : 180;
        long measured = members < 1000 ? 480 : 300;
        Traffic traffic = new Traffic();
        double memberSeconds = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            MemberWorld world = churning(members, seed, warmUp + measured).run(warmUp);
            world.listener = (from, to, message) -> traffic.count(world, to, message);
            for (long second = 0; second < measured; second += 10) {
                memberSeconds += 10.0 * world.run(10).present().length;
            }
        }
        double kbps = 8 / memberSeconds / 1_000;
        print(
                "%d members, kbit/s: peer %.2f, pings %.2f, list %.2f, records %.2f",
                members, traffic.peer * kbps, traffic.pings * kbps, traffic.list * kbps, traffic.records * kbps);
        double all = (traffic.peer + traffic.pings + traffic.list + traffic.records) * kbps;
        double fullView = FULL_VIEW_KBPS_PER_MEMBER * members;
        assertTrue(all < fullView / (members < 1000 ? 2 : 20), all + " kbit/s");
    }

    @Test
    void twoThousandListsConverge() {
        convergeAfterChurnLossAndAPartition(2000);
    }

    @Test
    void fourThousandListsConverge() {
        convergeAfterChurnLossAndAPartition(4000);
    }

    private static void convergeAfterChurnLossAndAPartition(int members) {
        MemberWorld world = churning(members, 1, 30);
        world.loss = 0.05;
        world.run(30);
        print("%d members: right %d s after the churn", members, world.secondsUntilListsAreRight(10, 120));
        long deaths = world.deaths();
        assertEquals(1, world.parts());
        world.cut = (one, other) -> (one % 10 == 0) != (other % 10 == 0);
        print("right %d s after a tenth was cut off", world.secondsUntilListsAreRight(10, 600));
        long minority =
                Arrays.stream(world.present()).filter(id -> id % 10 == 0).count();
        long mistakes = world.deaths() - deaths - 2 * minority * (world.present().length - minority);
        world.cut = (one, other) -> false;
        print("right %d s after the cut ended", world.secondsUntilListsAreRight(10, 600));
        int seconds = 0;
        for (; world.parts() > 1; seconds += 10) {
            assertTrue(seconds < 500, "the links have not healed");
            world.run(10);
        }
        print("connected %d s later, with %d false verdicts", seconds, mistakes);
        assertEquals(0, mistakes);
    }

    @Test
    void memoryStaysBoundedWhileStrangersComeAndGo() {
        int present = 100;
        int ids = 700;
        MemberWorld world =
                new MemberWorld(ids, 1, recipe(BOUNDED)).joinWithin(present, 10).run(60);
        IntSummaryStatistics entries = new IntSummaryStatistics();
        for (int id = present; id < ids; id++) {
            int leaver = world.present()[world.random.nextInt(present)];
            if (id % 2 == 0) {
                world.crash(leaver);
            } else {
                world.peer(leaver).leave(false);
            }
            world.join(id);
            entries.accept(world.run(1).peer(world.present()[0]).status().announced());
        }
        print("at most %d entries, with %d of %d members present", entries.getMax(), present, ids);
        assertTrue(entries.getMax() < 2 * present + MemberList.FORMER_ALLOWANCE);
        world.secondsUntilListsAreRight(10, 120);
    }

    /** The delays of {@code egoist node dev}, whose nodes lie on a spiral: the earlier a node starts, the nearer the centre. */
    private static int spiralDelay(int one, int other) {
        double turn = Math.PI * (3 - Math.sqrt(5));
        double a = 40_000 * Math.sqrt((one + 0.5) / 8);
        double b = 40_000 * Math.sqrt((other + 0.5) / 8);
        double straight = Math.sqrt(a * a + b * b - 2 * a * b * Math.cos((one - other) * turn));
        return (int) (1_000 + straight * ((one + other) % 5 < 2 ? 2.2 : 1));
    }

    @Test
    void bitcoinsPathsDependOnTheOrderOfJoins() {
        double[] means = new double[2];
        for (int inOrder = 0; inOrder < 2; inOrder++) {
            double[] delays = new double[40];
            for (int seed = 0; seed < delays.length; seed++) {
                MemberWorld world = new MemberWorld(30, seed, recipe("bitcoin"));
                world.delay = MemberListFiguresTest::spiralDelay;
                for (int id = 0; id < 30; id++) {
                    int member = id;
                    world.after(
                            inOrder == 1 ? id * SECOND : world.random.nextLong(30 * SECOND), () -> world.join(member));
                }
                delays[seed] = world.run(180).meanDelay();
            }
            var all = Arrays.stream(delays).summaryStatistics();
            means[inOrder] = all.getAverage();
            print(
                    "%s: %.1f ms, from %.1f to %.1f",
                    inOrder == 1 ? "centre first" : "random order", all.getAverage(), all.getMin(), all.getMax());
        }
        assertTrue(means[1] < 0.92 * means[0]);
    }
}
