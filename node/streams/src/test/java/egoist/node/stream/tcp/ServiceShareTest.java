package egoist.node.stream.tcp;

import static egoist.node.stream.tcp.ModelNetwork.NEAR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.ModelApp.Ending;
import egoist.node.stream.tcp.ModelApp.Observed;
import egoist.node.stream.tcp.ModelApp.Plan;
import egoist.node.stream.tcp.ModelNetwork.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hung or idle service beside others at a relay's limit, in virtual time. */
@Tag("slow")
class ServiceShareTest {
    private static final int LIMIT = 45;
    private static final int HANG_SECONDS = 90;
    private static final int HUNG_SERVICE = 1;
    private static final int HEALTHY_SERVICE = 2;
    private static final Plan REQUEST = Plan.sending(100);
    private static final Plan SESSION = REQUEST.pausingWrites(1, HANG_SECONDS);
    private static final Plan HUNG = REQUEST.pausingWrites(0, HANG_SECONDS);
    private static final Observed ANSWER = new Observed(100, Ending.END);

    private final ModelNetwork network = new ModelNetwork(ModelNetwork.AMPLE_HEAP);

    ServiceShareTest() {
        network.maxRelayed = LIMIT;
    }

    private List<Pair> open(int count, int service, Plan client, Plan server, double pauseSeconds) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            network.servicePort = service;
            pairs.add(network.forward(client, server, NEAR));
            network.run(pauseSeconds);
        }
        return pairs;
    }

    private static List<Pair> admitted(List<Pair> pairs) {
        return pairs.stream().filter(pair -> pair.atEntry.stream.hasOpened()).toList();
    }

    /** The clients come at once or one by one, and close their sending side or do not. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aHungServiceIsRefusedWhileOthersHaveRoomAndEveryAdmittedStreamEndsWhole(int seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Plan client = seed % 2 == 0 ? REQUEST : SESSION;
        List<Pair> slow = open(random.nextInt(4), HEALTHY_SERVICE, REQUEST, REQUEST.pausingWrites(0, 70), 0);
        List<Pair> hung = open(2 * LIMIT, HUNG_SERVICE, client, HUNG, 0.15 * (seed % 3));
        network.run(10);
        // The relay grants one client 40 of its 45 connections, and a service gets eight ninths of the free ones.
        assertEquals(8.0 * (40 - slow.size()) / 9, admitted(hung).size(), 1.0);
        for (Pair pair : hung) {
            assertEquals(pair.atEntry.stream.hasOpened() ? null : Outcome.UNREACHABLE, pair.atEntry.outcome);
        }

        List<Pair> healthy = new ArrayList<>(slow);
        for (int i = 0; i < 3; i++) {
            healthy.addAll(open(1, HEALTHY_SERVICE, REQUEST, REQUEST.pausingWrites(0, 1 + random.nextInt(6)), 1));
            assertEquals(List.of(), admitted(open(2, HUNG_SERVICE, client, HUNG, 0.5)));
        }
        healthy.addAll(admitted(hung));
        network.await("the answers", 2 * HANG_SECONDS, () -> healthy.stream().allMatch(Pair::isDone));
        for (Pair pair : healthy) {
            assertEquals(List.of(ANSWER, ANSWER), List.of(pair.client.observed(), pair.service.observed()));
        }
        network.await(
                "the recovered service",
                5,
                open(1, HUNG_SERVICE, REQUEST, REQUEST, 0).get(0)::isDone);
    }

    @Test
    void anIdlePoolLeavesRoomForAnotherService() {
        Plan answering =
                new Plan(ModelApp.Start.AFTER_FIRST_DATA, 100, Ending.END, SESSION.writePauses(), SESSION.readPauses());
        List<Pair> pool = open(LIMIT, HUNG_SERVICE, SESSION, answering, 0.2);
        network.run(10);
        assertEquals(36, admitted(pool).size());
        network.await(
                "the other service",
                5,
                open(1, HEALTHY_SERVICE, REQUEST, REQUEST, 0).get(0)::isDone);
    }

    @Test
    void aStreamThatOneRelayHasNoPlaceForTakesAnother() {
        network.down.add(Route.DIRECT);
        List<Pair> hung = admitted(open(LIMIT, HUNG_SERVICE, REQUEST, HUNG, 1));
        Pair free = network.forward(REQUEST, HUNG);
        network.await("a route", 10, free.atEntry.stream::hasOpened);
        assertNotEquals(NEAR, free.route());
        assertTrue(hung.size() > LIMIT / 2);
        hung.forEach(pair -> assertNull(pair.atEntry.outcome));
    }

    @Test
    void underAnyLimitOneServiceLeavesAPlaceAndGetsMostOfTheOthers() {
        for (int limit = 2; limit <= 5000; limit++) {
            int own = 0;
            while (ServiceShare.admits(own, own, limit)) {
                own++;
            }
            assertTrue(ServiceShare.admits(0, own, limit), "limit " + limit);
            assertEquals(8.0 * limit / 9, own, 1.0, "limit " + limit);
        }
    }

    @Test
    void thePoolsOfTenMembersLeaveEachAConnectionAndRoomForAnotherService() {
        int limit = 1024;
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            int[] pools = new int[10];
            int used = 0;
            for (int member = 0; member < pools.length; member++) {
                int wanted = 1 + random.nextInt(2 * limit);
                for (; pools[member] < wanted && ServiceShare.admitsMember(pools[member], used, used, limit); used++) {
                    pools[member]++;
                }
                assertTrue(pools[member] > 0, "seed " + seed);
            }
            assertTrue(ServiceShare.admitsMember(0, 0, used, limit), "seed " + seed);
        }
    }

    /** A relay refuses a client that has eight times as many connections as there are free places. */
    @Test
    void aClientKnowsItsShareOfARelay() {
        for (int limit = 1; limit <= 5000; limit++) {
            int granted = 0;
            while (granted < 8 * (limit - granted)) {
                granted++;
            }
            assertEquals(granted, ServiceShare.ofRelay(limit));
        }
    }
}
