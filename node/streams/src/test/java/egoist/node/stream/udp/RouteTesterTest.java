package egoist.node.stream.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests of routes on the model network, whose delays, losses and rates are known. */
@Tag("slow")
class RouteTesterTest extends ModelFlows {
    private static final RouteTestPlan NO_LOAD = new RouteTestPlan(2, null, 0);

    RouteTesterTest() {
        nas.testers.add(laptop.id);
    }

    private RouteTestResult run(ModelNode from, RouteTestPlan plan) throws FlowFailure {
        CompletableFuture<RouteTestResult> result = from.flows.test(nas.id, plan);
        world.runUntil(result::isDone);
        return result.join();
    }

    private FlowFailure failure(ModelNode from) {
        return (FlowFailure) assertThrows(CompletionException.class, () -> run(from, NO_LOAD))
                .getCause();
    }

    @Test
    void eachRouteIsMeasuredInEachDirection() throws FlowFailure {
        nas.services.clear();
        world.delay(laptop, nas, 50);
        world.lose(laptop, nas, 0.1, 0);
        world.limit(laptop, nas, 100_000);
        world.limit(nas, laptop, 2_000_000);
        relay("r1", 5, 90);
        ModelNode best = relay("r2", 30, 30);
        world.limit(laptop, best, 500_000);
        world.limit(nas, best, 1_000_000);

        List<RouteTestResult.Route> routes =
                run(laptop, new RouteTestPlan(1, null, 4)).routes();

        assertEquals(
                List.of("", best.id.toString()),
                routes.stream().map(RouteTestResult.Route::relay).toList());
        RouteTestResult.Route direct = routes.get(0);
        assertEquals(100_000, direct.rttMicros());
        assertEquals(0.1, direct.lossOut(), 0.04);
        assertEquals(0, direct.lossIn());
        assertEquals(100_000, (double) direct.bytesPerSecondOut(), 7000);
        assertEquals(2_000_000, (double) direct.bytesPerSecondIn(), 20_000);
        RouteTestResult.Route relayed = routes.get(1);
        assertEquals(120_000, relayed.rttMicros());
        assertEquals(0, relayed.lossOut() + relayed.lossIn());
        assertEquals(500_000, (double) relayed.bytesPerSecondOut(), 10_000);
        assertEquals(1_000_000, (double) relayed.bytesPerSecondIn(), 10_000);

        world.run(1000);
        world.wire.clear();
        world.run(10_000);
        assertEquals(List.of(), world.wire, "nothing is sent after the test");
        assertEquals(List.of(), laptop.events);
        assertEquals(1, nas.events.size());
    }

    @Test
    void aRouteThatIsDownOrBlocksUdpIsReportedAsSuch() throws FlowFailure {
        ModelNode relay = relay("r1", 10, 10);
        world.cut(laptop, nas);
        world.passes = datagram -> false;
        assertEquals(
                List.of(
                        new RouteTestResult.Route("", -1, 0, -1, -1, -1, -1, "no answer"),
                        new RouteTestResult.Route(relay.id.toString(), 40_000, 0, -1, -1, -1, -1, "")),
                run(laptop, new RouteTestPlan(0, "r1", 0)).routes());
    }

    @Test
    void aMemberThatMayUseAServiceMayNotThereforeTest() {
        nas.testers.clear();
        assertEquals("not-exposed", failure(laptop).reason());
        assertEquals(List.of("flow-test-refused"), nas.rejections);
        nas.services.clear();
        assertEquals("not-exposed", failure(laptop).reason());
    }

    @Test
    void oneTestRunsAtATimeAtEitherEnd() throws FlowFailure {
        ModelNode other = world.add("r1");
        nas.testers.add(other.id);
        CompletableFuture<RouteTestResult> first = laptop.flows.test(nas.id, NO_LOAD);
        assertThrows(FlowFailure.class, () -> run(laptop, NO_LOAD));
        world.run(500);
        assertEquals(
                "nas refuses the test: another member is testing it; try again in a minute",
                failure(other).getMessage());
        world.run(15_000);
        assertTrue(first.isDone());
        assertEquals(1, run(other, NO_LOAD).routes().size());
    }

    @Test
    void aTestEndsWhenItsPermissionIsWithdrawn() throws FlowFailure {
        world.limit(nas, laptop, 200_000);
        CompletableFuture<RouteTestResult> result = laptop.flows.test(nas.id, RouteTestPlan.DEFAULT);
        world.run(6500);
        nas.testers.clear();
        assertTrue(world.runUntil(result::isCompletedExceptionally) < 4000);
    }

    @Test
    void aNodeAnswersLoadForALimitedShareOfTheTime() {
        TestLimits limits = new TestLimits(nas);
        int admitted = 0;
        for (int second = 0; second < 2 * 3600; second++) {
            admitted += limits.admit(laptop.id, second * 1_000_000_000L) == null ? 1 : 0;
        }
        assertEquals(3 * TestLimits.MAX_SECONDS, admitted, 1, "what was saved up, and what two hours earn");
    }
}
