package egoist.node.stream.udp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.view.StreamAccess;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How UDP flows begin, fail and end, in virtual time. */
@Tag("slow")
class FlowLifeTest extends ModelFlows {
    private List<String> outcomes() {
        return nas.accesses.stream().map(StreamAccess::outcome).toList();
    }

    @Test
    void dataThatTheInterfaceWouldFragmentTravelInTheCarrier() {
        laptop.maxDatagram = 1252;
        settle();
        for (int bytes : new int[] {1180, 1181}) {
            int before = forward.answers(CLIENT).size();
            world.wire.clear();
            forward.send(CLIENT, new byte[bytes]);
            assertEquals(
                    bytes == 1180 ? List.of(1252) : List.of(),
                    world.wire.stream().map(datagram -> datagram.bytes().length).toList());
            world.runUntil(() -> forward.answers(CLIENT).size() > before);
        }
    }

    @Test
    void datagramsOfEverySizeReturnWholeAndToTheirOwnSender() {
        settle();
        int[] sizes = {0, 1, 1350, 1351, 16_000};
        for (int client = 1; client <= sizes.length; client++) {
            byte[] data = new byte[sizes[client - 1]];
            new SplittableRandom(client).nextBytes(data);
            forward.send(client, data);
            world.run(100);
            assertEquals(1, forward.answers(client).size());
            assertArrayEquals(data, forward.answers(client).get(0));
        }
        assertEquals(
                1350 + 72,
                world.wire.stream()
                        .mapToInt(datagram -> datagram.bytes().length)
                        .max()
                        .orElseThrow());
        forward.send(CLIENT, new byte[16_001]);
        assertEquals(Map.of("too-large", 1L), laptop.flows.snapshot().dropped());
    }

    @Test
    void aStalledCarrierKeepsTheNewestDatagrams() {
        for (int i = 0; i < 1000; i++) {
            forward.send(CLIENT, ByteBuffer.allocate(1000).putInt(i).array());
        }
        world.run(1000);
        List<byte[]> answers = forward.answers(CLIENT);
        assertEquals(1000, answers.size() + laptop.flows.snapshot().dropped().get("queue-full"));
        assertEquals(999, ByteBuffer.wrap(answers.get(answers.size() - 1)).getInt());
        assertTrue(answers.size() > 100);
    }

    @Test
    void datagramsOfALongOutageDoNotArriveAfterIt() {
        settle();
        world.cut(laptop, nas);
        for (int second = 0; second < 60; second++) {
            forward.send(CLIENT + 1, new byte[] {(byte) second});
            world.run(1000);
        }
        world.repair();
        assertTrue(longestGap(8000) <= 6000);
        forward.answers(CLIENT + 1).forEach(late -> assertTrue(late[0] >= 50, "sent after " + late[0] + " s"));
        assertTrue(laptop.flows.snapshot().dropped().getOrDefault("no-route", 0L) > 0);
    }

    @Test
    void aSilentFlowEndsAfterTwoMinutesAndLeavesNothingBehind() {
        forward.send(CLIENT, TEXT);
        world.run(119_000);
        assertFalse(nas.sockets.get(0).closed);
        world.run(3000);
        assertTrue(nas.sockets.get(0).closed);
        StreamAccess line = nas.accesses.get(0);
        assertEquals(
                List.of("laptop", 53, "closed", true),
                List.of(line.name(), line.service(), line.outcome(), line.udp()));
        assertEquals(List.of(29L, 29L), List.of(line.bytesToService(), line.bytesFromService()));
        world.run(140_000);
        assertFalse(laptop.flows.maintain() || nas.flows.maintain());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFloodOfSendersDisplacesOnlyFlowsToTheSameService(boolean limitAtEntry) {
        (limitAtEntry ? laptop : nas).maxFlows = 10;
        nas.services.add(51_820);
        laptop.forward("nas:51820").send(CLIENT, TEXT);
        for (int client = 1; client <= 50; client++) {
            forward.send(client, TEXT);
            world.run(30);
            assertEquals(1, forward.answers(client).size());
        }
        assertEquals(10, nas.flows.snapshot().open().size());
        assertFalse(nas.sockets.get(0).closed);
        assertTrue(nas.sockets.get(41).closed && !nas.sockets.get(42).closed, "the longest unused flows end");
    }

    @Test
    void aServiceThatIsNotExposedHearsNothingAndBothEndsReportIt() {
        forward = laptop.forward("nas:54");
        world.run(100);
        longestGap(900);
        assertEquals(List.of(), nas.sockets);
        assertEquals(List.of("nas:54 not-exposed"), laptop.failures);
        assertEquals(List.of("not-exposed"), outcomes());
        nas.services.add(54);
        nas.flows.enforceRules();
        assertEquals(20, echoMillis());
    }

    @Test
    void anExitWithoutUdpServicesIsNotReportedAsUnreachable() {
        nas.services.clear();
        longestGap(12_000);
        world.run(60_000);
        assertEquals(
                List.of("nas:53 not-exposed"),
                laptop.failures.stream().distinct().toList());
        assertTrue(laptop.carriers.size() <= 8, "attempts end with the datagrams");
        nas.services.add(53);
        assertEquals(20, echoMillis());
    }

    @Test
    void removingARuleEndsItsFlowsAtOnce() {
        nas.services.add(54);
        settle();
        nas.services.remove(53);
        nas.flows.enforceRules();
        assertEquals(List.of("rule-gone"), outcomes());
        longestGap(500);
        assertEquals(1, forward.answers(CLIENT).size());
    }

    @Test
    void removingAForwardEndsItsFlowsAtTheExit() {
        settle();
        forward.port.close();
        world.run(100);
        assertEquals(List.of("closed"), outcomes());
    }

    @Test
    void aFlowOutlastsARestartOfItsService() {
        settle();
        nas.serviceListens = false;
        longestGap(500);
        assertEquals(List.of("nas:53 service-down"), laptop.failures);
        nas.serviceListens = true;
        assertEquals(0, longestGap(500));
        assertEquals(1, nas.sockets.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void trafficResumesAfterARestartOfEitherNode(boolean exitRestarts) {
        settle();
        (exitRestarts ? nas : laptop).restart();
        forward = exitRestarts ? forward : laptop.forward("nas:53");
        assertTrue(longestGap(8000) <= 3000);
        assertEquals("direct", laptop.route());
    }

    @Test
    void aFlowOutlastsALongOutage() {
        settle();
        world.cut(laptop, nas);
        longestGap(60_000);
        assertEquals("nas:53 unreachable", laptop.failures.get(0));
        world.repair();
        assertTrue(longestGap(8000) <= 6000);
        assertEquals(1, nas.sockets.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"unknown-member", "not-exposed", "service-down", "unreachable"})
    void theFirstDatagramGoesOnToTheFallback(String fault) {
        ModelNode first = world.add("r1");
        first.services.add(fault.equals("not-exposed") ? 54 : 53);
        first.serviceListens = false;
        if (fault.equals("unreachable")) {
            world.cut(laptop, first);
        }
        String member = fault.equals("unknown-member") ? "nobody" : "r1";
        forward = laptop.forward(member + ":53", "nas:53");
        forward.send(CLIENT, TEXT);
        assertTrue(
                world.runUntil(() -> !forward.answers(CLIENT).isEmpty()) <= (fault.equals("unreachable") ? 6100 : 40));
        assertEquals(List.of(member + ":53 " + fault), laptop.failures);
        forward.send(CLIENT + 1, TEXT);
        assertEquals(
                20, world.runUntil(() -> !forward.answers(CLIENT + 1).isEmpty()), "new flows avoid the failed member");
    }

    @Test
    void aLivingFlowMovesToTheFallbackAndNewFlowsReturnToTheFirstMember() {
        ModelNode second = world.add("r1");
        second.services.add(53);
        forward = laptop.forward("nas:53", "r1:53");
        settle();
        world.cut(laptop, nas);
        assertTrue(longestGap(8000) <= 6100);
        world.repair();
        longestGap(30_000);
        forward.send(CLIENT + 1, TEXT);
        world.run(100);
        assertEquals(List.of(2, 1), List.of(nas.sockets.size(), second.sockets.size()));
    }

    @Test
    void keysAreRenewedEveryHourWithoutLoss() {
        settle();
        for (int minute = 1; minute < 60; minute++) {
            forward.send(CLIENT, TEXT);
            world.run(60_000);
        }
        world.run(43_000);
        world.wire.clear();
        assertEquals(0, longestGap(10_000));
        long sessions = world.wire.stream()
                .map(datagram -> ByteBuffer.wrap(datagram.bytes()).getInt(24))
                .distinct()
                .count();
        assertEquals(2, sessions);
        assertEquals(1, laptop.events.size(), "the route has not changed");
    }
}
