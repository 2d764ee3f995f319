package egoist.protocol.forwarding;

import static egoist.protocol.forwarding.dissemination.DisseminationWorld.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.dissemination.DisseminationCounts;
import egoist.protocol.forwarding.dissemination.DisseminationLimits;
import egoist.protocol.forwarding.dissemination.DisseminationWorld;
import egoist.protocol.forwarding.dissemination.Notice;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.fullview.Effort;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeded tests of the guarantee. {@code -Degoist.spreading.seed=N} repeats one case. */
@Tag("slow")
class DisseminatorChaosTest {
    private static final List<String> RULES =
            List.copyOf(ForwardingRules.registry().names());
    private static final int FIRST_SEED = Integer.getInteger("egoist.spreading.seed", 0);

    private static int endSeed(int byDefault, int thorough) {
        return FIRST_SEED + (FIRST_SEED > 0 ? 1 : Effort.cases(byDefault, thorough));
    }

    private static String rule(int seed) {
        return seed % 2 == 0 ? "tree" : RULES.get(seed / 2 % RULES.size());
    }

    @Test
    void killingATenthOfThePeersLosesNothingOfTheSurvivingSources() {
        for (int seed = FIRST_SEED; seed < endSeed(1, 3); seed++) {
            int peers = Effort.cases(20, 100);
            DisseminationWorld world = new DisseminationWorld(peers, "tree", DisseminationLimits.DEFAULT, seed);
            for (int victim = 0; victim < peers; victim += 10) {
                DisseminationWorld.Member member = world.members[victim];
                long death = world.random.nextLong(5 * SECOND, 35 * SECOND);
                world.at(death, () -> member.alive = false);
                world.at(death + 5 * SECOND, () -> world.rewire(SECOND / 2));
            }
            for (int message = 0; message < 10_000; ) {
                message += world.publish(world.random.nextInt(5), 4, 800) ? 4 : 0;
                world.run(16_000);
            }
            world.run(20 * SECOND);
            assertEquals(0, world.missed("seed " + seed), "seed " + seed);
            assertTrue(world.total(DisseminationCounts::fetched) > 0);
            assertTrue(world.copies() <= 1.2, "seed " + seed + ": " + world.copies() + " copies");
        }
    }

    @Test
    void nothingIsLostIfEveryFaultIsShorterThanTheRetentionTime() {
        for (int seed = FIRST_SEED; seed < endSeed(4, 120); seed++) {
            DisseminationWorld world =
                    chaos(seed, new DisseminationLimits(300 * SECOND, 16 << 20, 64 << 20, 4 << 20), false);
            assertEquals(0, world.missed("seed " + seed), "seed " + seed);
        }
    }

    @Test
    void everyLossIsReportedUnderChurnWithShortRetentionAndLittleMemory() {
        long missed = 0;
        for (int seed = FIRST_SEED; seed < endSeed(8, 240); seed++) {
            missed += chaos(seed, new DisseminationLimits(4 * SECOND, 200_000, 400_000, 1 << 20), true)
                    .missed("seed " + seed);
        }
        assertTrue(missed > 0, "the faults are too mild to cause a gap");
    }

    @Test
    void aNeighbourThatSendsRandomUnsignedPacketsCausesNoLoss() {
        for (int seed = FIRST_SEED; seed < endSeed(2, 120); seed++) {
            DisseminationWorld world = new DisseminationWorld(8, rule(seed), DisseminationLimits.DEFAULT, seed);
            int liar = 7;
            long incarnation = world.now();
            world.members[liar].withholds = true;
            world.loss = 0.1;
            world.dropped = packet -> {
                if (packet instanceof Packet.Piece piece && world.random.nextInt(20) == 0) {
                    int[] victims = world.neighbours(liar);
                    world.members[victims[world.random.nextInt(victims.length)]].disseminator.receive(
                            liar, rerouted(piece, world.random));
                }
                return false;
            };
            for (int step = 0; step < 200; step++) {
                world.publish(world.random.nextInt(2), 2, world.random.nextInt(30_000));
                for (int victim : world.neighbours(liar)) {
                    world.members[victim].disseminator.receive(liar, lie(world.random, incarnation));
                }
                world.run(50_000);
            }
            world.run(50 * SECOND);
            assertEquals(0, world.missed("seed " + seed), "seed " + seed);
        }
    }

    private static Packet rerouted(Packet.Piece piece, SplitMix64 random) {
        long[] entries = new long[random.nextInt(12)];
        Arrays.setAll(
                entries,
                i -> Route.entry(random.nextInt(9), random.nextBoolean(), random.nextInt(9_000), random.nextInt(14)));
        return new Packet.Piece(
                piece.batch(), piece.index(), piece.ageMicros(), false, piece.content(), new Route(entries));
    }

    /** Gives a peer another uplink, which it may overstate or not announce, and may make it decline to relay. */
    private static void vary(DisseminationWorld.Member member, SplitMix64 random) {
        double mbps = 1 << random.nextInt(7);
        member.uplinkBytesPerMicro = mbps / 8;
        member.announcedMbps = new double[] {mbps, mbps, 0, 1_000}[random.nextInt(4)];
        member.relays = random.nextInt(6) > 0;
    }

    private static Packet lie(SplitMix64 random, long incarnation) {
        int source = random.nextInt(3);
        long claimed = random.nextBoolean() ? incarnation : incarnation + random.nextInt(-5, 5);
        long first = random.nextLong(1L << random.nextInt(12));
        long end = first + 1 + random.nextLong(1L << random.nextInt(59));
        Notice notice = new Notice(source, claimed, 0, random.nextBoolean() ? end : first, new long[] {first, end}, 0);
        return switch (random.nextInt(5)) {
            case 3 -> new Packet.Graft(source, claimed, random.nextBoolean());
            case 4 -> new Packet.Miss(source, claimed, first, random.nextInt(-1, 10), random.nextInt(40));
            case 0 -> new Packet.Offer(source, claimed, first, end);
            case 1 -> new Packet.Request(source, claimed, first, end, end, new long[] {random.nextLong()});
            default -> new Packet.Notices(random.nextLong(), first, end, random.nextLong(), end, true, List.of(notice));
        };
    }

    /** Publishes for 30 s under loss, reordering, withholding, restarts and partitions, and then lets the overlay settle. */
    private static DisseminationWorld chaos(int seed, DisseminationLimits limits, boolean sourcesRestart) {
        int peers = 12;
        DisseminationWorld world = new DisseminationWorld(peers, rule(seed), limits, seed);
        world.loss = world.random.nextDouble(0.2);
        world.jitterMicros = world.random.nextLong(200_000);
        world.members[peers - 1].withholds = true;
        Arrays.stream(world.members).forEach(member -> vary(member, world.random));

        for (int step = 0; step < 300; step++) {
            int peer = sourcesRestart ? world.random.nextInt(peers) : world.random.nextInt(3, peers);
            switch (world.random.nextInt(60)) {
                case 0 -> world.members[peer].alive = false;
                case 1, 2 -> world.restart(peer);
                case 3 -> Arrays.setAll(world.sides, each -> world.random.nextInt(2));
                case 4 -> Arrays.fill(world.sides, 0);
                case 5, 6, 7 -> world.rewire(2 * SECOND);
                case 8, 9 -> vary(world.members[peer], world.random);
                default ->
                    world.publish(
                            world.random.nextInt(3),
                            1 + world.random.nextInt(3),
                            world.random.nextInt(10) == 0 ? world.random.nextInt(100_000) : 100);
            }
            world.run(world.random.nextLong(200_000));
        }
        Arrays.fill(world.sides, 0);
        world.rewire(2 * SECOND);
        world.run(100 * SECOND);
        world.members[peers - 1].withholds = false;
        world.run(900 * SECOND);
        assertTrue(world.idle(), "seed " + seed + ": the peers never fall silent");
        return world;
    }
}
