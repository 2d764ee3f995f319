package egoist.node.stream.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.udp.ModelNode.Nat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes of UDP flows under faults, in virtual time. */
@Tag("slow")
class FlowRoutesTest extends ModelFlows {
    private void assertOneFlowOn(String route) {
        assertEquals(route, laptop.route());
        assertEquals(route, nas.route());
        assertEquals(1, nas.sockets.size(), "the service sees one sender");
    }

    @Test
    void theFirstDatagramTakesTheCarrierAndLaterOnesTravelAsDatagrams() {
        forward.send(CLIENT, TEXT);
        assertEquals(20, world.runUntil(() -> !forward.answers(CLIENT).isEmpty()));
        assertOneFlowOn("direct in a stream");
        assertEquals(0, longestGap(1000));
        assertOneFlowOn("direct");
        assertEquals(List.of(), laptop.rejections);
        assertEquals(List.of(), nas.rejections);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1300})
    void flowsStayInTheCarrierIfUdpIsBlockedOrTheMtuIsSmall(int longest) {
        relay("r1", 10, 10);
        world.passes = datagram -> datagram.bytes().length <= longest;
        settle();
        assertEquals(0, longestGap(5000));
        assertOneFlowOn("direct in a stream");
        world.passes = datagram -> true;
        world.run(7000);
        assertOneFlowOn("direct");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void flowsReturnToTheCarrierWhenTheMtuShrinksBelowTheirDatagrams(boolean serviceSends) {
        settle();
        world.passes = datagram -> datagram.bytes().length <= 1300;
        assertEquals(0, longestGap(3000));
        assertOneFlowOn("direct"); // short datagrams still pass
        for (int i = 0; i < 60; i++) {
            if (serviceSends) {
                nas.sockets.get(0).listener.received(ByteBuffer.allocate(1300));
            } else {
                forward.send(CLIENT, new byte[1300]);
            }
            world.run(50);
        }
        assertOneFlowOn("direct in a stream");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40, 300})
    void aDeadRouteIsLeftWithinFiveSeconds(int oneWayMillis) {
        world.delay(laptop, nas, oneWayMillis);
        relay("r1", oneWayMillis, oneWayMillis);
        relay("r2", oneWayMillis + 5, oneWayMillis);
        settle();
        world.cut(laptop, nas);
        long gap = longestGap(8000);
        assertTrue(gap <= (oneWayMillis < 100 ? 2800 : 5000 + 4 * oneWayMillis), gap + " ms");
        assertOneFlowOn("r1");
        world.repair();
        world.run(12_000);
        assertOneFlowOn("direct");
    }

    @Test
    void aDeadRelayIsLeftForTheNextOneWithinFiveSeconds() {
        laptop.nat = Nat.RANDOM_PORTS;
        nas.nat = Nat.RANDOM_PORTS;
        ModelNode first = relay("r1", 10, 10);
        relay("r2", 20, 20);
        settle();
        assertOneFlowOn("r1");
        world.cut(first, nas);
        assertTrue(longestGap(8000) <= 3000);
        assertOneFlowOn("r2");
    }

    @Test
    void aDeadCarrierIsReplacedWithinFiveSeconds() {
        world.passes = datagram -> false;
        relay("r1", 10, 10);
        settle();
        world.cut(laptop, nas);
        long gap = longestGap(8000);
        assertTrue(gap <= 3000, gap + " ms, which must leave 2 s to open a real stream");
        assertOneFlowOn("r1 in a stream");
    }

    @Test
    void aDeadRouteIsLeftInTimeIfItWasTheCarriersRouteTooAndNoOtherCarriesDatagrams() {
        ModelNode relay = relay("r1", 10, 10);
        world.passes = datagram -> !datagram.to().equals(relay.outer);
        settle();
        world.cut(laptop, nas);
        long gap = longestGap(8000);
        assertTrue(gap <= 3500, gap + " ms");
        assertOneFlowOn("r1 in a stream");
    }

    @Test
    void aFlowInWhichOnlyTheServiceSendsMovesToo() {
        relay("r1", 10, 10);
        settle();
        world.cut(laptop, nas);
        world.run(3000);
        nas.sockets.get(0).listener.received(ByteBuffer.wrap(TEXT));
        world.run(100);
        assertEquals(2, forward.answers(CLIENT).size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLivingFlowMovesToAShorterRelayWithoutLoss(boolean udpPasses) {
        world.passes = datagram -> udpPasses;
        laptop.nat = Nat.RANDOM_PORTS;
        nas.nat = Nat.RANDOM_PORTS;
        relay("r1", 50, 50);
        settle();
        assertEquals(200, echoMillis());
        relay("r2", 10, 20);
        int before = forward.answers(CLIENT).size();
        longestGap(15_000);
        world.run(1000);
        assertEquals(before + 300, forward.answers(CLIENT).size());
        assertEquals(60, echoMillis());
        assertOneFlowOn(udpPasses ? "r2" : "r2 in a stream");
    }

    @Test
    void theRelayWithTheBestSumIsTakenThoughItIsNearestToNeitherEnd() {
        world.delay(laptop, nas, 100);
        relay("r1", 5, 90);
        relay("r2", 90, 5);
        relay("r3", 30, 30);
        settle();
        assertOneFlowOn("r3");
    }

    @ParameterizedTest
    @CsvSource({"48, direct", "44, r1"})
    void aRelayMustSaveATenth(int halfMillis, String route) {
        world.delay(laptop, nas, 100);
        relay("r1", halfMillis, halfMillis);
        settle();
        world.run(20_000);
        assertOneFlowOn(route);
    }

    @Test
    void occasionalLossDoesNotChangeTheRoute() {
        relay("r1", 10, 10);
        settle();
        SplittableRandom random = new SplittableRandom(1);
        world.passes = datagram -> random.nextInt(100) >= 3;
        int changes = laptop.events.size();
        longestGap(30_000);
        assertEquals(changes, laptop.events.size());
    }

    @ParameterizedTest
    @CsvSource({
        "KEEPS_PORTS, KEEPS_PORTS, direct",
        "NONE, RANDOM_PORTS, direct",
        "RANDOM_PORTS, NONE, direct",
        "KEEPS_PORTS, RANDOM_PORTS, r1",
        "RANDOM_PORTS, RANDOM_PORTS, r1"
    })
    void holesArePunchedWhereTheNatsAllowIt(Nat atLaptop, Nat atNas, String route) {
        laptop.nat = atLaptop;
        nas.nat = atNas;
        relay("r1", 30, 30);
        settle();
        assertOneFlowOn(route);
        assertEquals(route.equals("direct") ? 20 : 120, echoMillis());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlowSurvivesANewAddressOfEitherNat(boolean entryMoves) {
        laptop.nat = Nat.KEEPS_PORTS;
        nas.nat = Nat.KEEPS_PORTS;
        relay("r1", 30, 30);
        settle();
        (entryMoves ? laptop : nas).move(77);
        assertTrue(longestGap(20_000) <= 5000);
        assertOneFlowOn("direct");
    }

    @Test
    void relaysThatAnOperatorRulesOutAreNotUsed() {
        world.delay(laptop, nas, 100);
        laptop.excluded.add(relay("r1", 5, 5).id);
        nas.excluded.add(relay("r2", 6, 6).id);
        ModelNode unwilling = relay("r3", 7, 7);
        unwilling.notRelayedFor.add(laptop.id);
        ModelNode last = relay("r4", 20, 20);
        settle();
        world.run(10_000);
        assertOneFlowOn("r4");
        assertTrue(unwilling.rejections.contains("flow-not-relaying"));
        last.relays = false;
        world.run(1500);
        assertOneFlowOn("direct");
    }

    @Test
    void aDirectForwardUsesNoRelay() {
        world.delay(laptop, nas, 100);
        ModelNode relay = relay("r1", 5, 5);
        forward = laptop.new Forward(true, "nas:53");
        settle();
        assertOneFlowOn("direct");
        assertFalse(world.wire.stream().anyMatch(datagram -> datagram.to().equals(relay.outer)));
    }

    @Test
    void aRelayDropsAndCountsWhatExceedsItsRate() {
        world.delay(laptop, nas, 100);
        ModelNode relay = relay("r1", 5, 5);
        settle();
        relay.relayRate = (entry, flow, bytes) -> false;
        longestGap(4000);
        assertTrue(relay.flows.snapshot().dropped().get("relay-rate") > 20);
        assertOneFlowOn("direct");
    }

    @Test
    void anIdleFlowCostsLittleTraffic() {
        settle();
        world.wire.clear();
        world.run(60_000);
        int bytes = world.wire.stream()
                .mapToInt(datagram -> datagram.bytes().length)
                .sum();
        assertTrue(bytes < 60 * 200, bytes + " bytes a minute");
    }
}
