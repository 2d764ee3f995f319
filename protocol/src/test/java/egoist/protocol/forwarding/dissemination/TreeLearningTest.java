package egoist.protocol.forwarding.dissemination;

import static egoist.protocol.forwarding.dissemination.DisseminationWorld.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.dissemination.DisseminationWorld.Member;
import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How trees react to failures and load. Peer 0 is the source unless a test says otherwise. */
class TreeLearningTest {
    private static final int BYTES = 62_000;

    private final DisseminationWorld world = new DisseminationWorld(20, "tree", DisseminationLimits.DEFAULT, 1);

    /** Publishes a message, and returns the time until all peers have it. */
    private long spread() {
        long start = world.now();
        Arrays.stream(world.members).forEach(member -> member.sentPieces = 0);
        assertTrue(world.publish(0, 1, BYTES));
        world.run(4 * SECOND);
        assertEquals(0, world.missed("spread"));
        return lastDelivery() - start;
    }

    private long lastDelivery() {
        return Arrays.stream(world.members)
                .mapToLong(member -> member.deliveredMicros)
                .max()
                .orElseThrow();
    }

    private Member busiestRelay() {
        return Arrays.stream(world.members)
                .skip(1)
                .max(Comparator.comparingLong(member -> member.sentPieces))
                .orElseThrow();
    }

    private long sentPieces() {
        return Arrays.stream(world.members)
                .mapToLong(member -> member.sentPieces)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRelayThatWithholdsOrOverstatesBecomesALeafAndIsTriedAgainSafely(boolean withholds) {
        long healthy = spread();
        Member relay = busiestRelay();
        relay.withholds = withholds;
        relay.uplinkBytesPerMicro /= withholds ? 1 : 10;
        assertTrue(spread() > 2 * healthy);
        spread();
        assertTrue(spread() < 1.5 * healthy);
        assertEquals(0, relay.sentPieces);

        world.run(130 * SECOND);
        assertTrue(spread() < 2 * healthy);
        assertTrue(relay.sentPieces > 0);

        relay.withholds = false;
        relay.uplinkBytesPerMicro = world.members[0].uplinkBytesPerMicro;
        world.run(500 * SECOND);
        for (int trial = 0; trial < 32; trial++) {
            spread();
        }
        assertEquals(1, (double) spread() / healthy, 0.001);
        assertEquals(19 * 4, sentPieces());
    }

    @Test
    void withoutReportsGraftsReplaceRequestsUntilTheTreeWorksAgain() {
        world.dropped = packet -> packet instanceof Packet.Miss;
        spread();
        Member relay = busiestRelay();
        relay.withholds = true;
        long fetching = spread();
        long requests = world.total(DisseminationCounts::requests);
        for (int message = 0; message < 10; message++) {
            assertTrue(spread() < fetching / 2);
        }
        assertEquals(requests, world.total(DisseminationCounts::requests));
        relay.withholds = false;
        spread();
        spread();
        assertEquals(19 * 4, sentPieces());
    }

    @Test
    void afterDeparturesSpareParentsHideTheNextCrash() {
        for (int peer = 18; peer < 20; peer++) {
            spread();
            world.members[peer].alive = false;
            world.rewire(0);
            world.run(0);
        }
        spread();
        spread();
        busiestRelay().alive = false;
        spread();
        assertEquals(0, world.total(DisseminationCounts::requests));
    }

    @Test
    void aNeighbourThatAnswersSlowlyIsLeftForAnother() {
        spread();
        world.sides[5] = 1;
        world.publish(0, 1, 500_000);
        world.run(10 * SECOND);
        // Each of these would answer for 16 s, with a chunk every half second.
        Arrays.stream(world.neighbours(5))
                .boxed()
                .sorted(Comparator.comparingInt(peer -> world.delay(5, peer)))
                .limit(3)
                .forEach(peer -> world.members[peer].uplinkBytesPerMicro = 0.03);
        world.sides[5] = 0;
        world.members[5].disseminator.requestNotices();
        world.run(3 * SECOND);
        assertEquals(0, world.missed("slow answers"));
        assertTrue(world.members[5].disseminator.counts().requests() > 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void trafficOfHalfAnUplinkLeavesNoBacklog(int sources) {
        for (Member member : world.members) {
            member.announcedMbps = 2.5;
            member.uplinkBytesPerMicro = 2.5 / 8;
        }
        world.rewire(0);
        for (int message = 0; message < 300; message++) {
            world.run(SECOND / 10);
            assertTrue(world.publish(message % sources, 1, 15_500));
        }
        world.run(2 * SECOND);
        assertEquals(0, world.missed("load"));
        assertTrue(world.copies() < 1.05, world.copies() + " copies");
    }
}
