package egoist.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecisionExecutorTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anyNumberOfThreadsGivesTheSameAnswers(int threads) {
        KRandom policy = new KRandom();
        DecisionTickets issued = new DecisionTickets();
        try (DecisionExecutor decisions = new DecisionExecutor(policy, threads, issued)) {
            int[] tickets = new int[100];
            for (int round = 0; round < 3; round++) {
                for (int i = 0; i < tickets.length; i++) {
                    tickets[i] = decisions.begin(problem(round * 1_000 + i), i, i + round);
                }
                assertEquals(tickets.length, pending(issued));
                for (int i = tickets.length - 1; i >= 0; i--) {
                    assertEquals(i, decisions.peer(tickets[i]));
                    assertEquals(i + round, decisions.life(tickets[i]));
                    if (i % 7 == 0) {
                        decisions.drop(tickets[i]);
                    } else {
                        Wiring expected = policy.choose(problem(round * 1_000 + i));
                        assertEquals(expected, decisions.take(tickets[i]).links());
                    }
                }
                assertEquals(0, pending(issued));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFailingPolicyFailsTheRunWithItsCause(int threads) {
        WiringPolicy broken = new WiringPolicy() {
            @Override
            public Wiring choose(WiringProblem problem) {
                throw new IllegalArgumentException("no such luck");
            }

            @Override
            public Connectivity connectivity() {
                return Connectivity.SELFISH;
            }
        };
        try (DecisionExecutor decisions = new DecisionExecutor(broken, threads, new DecisionTickets())) {
            int ticket = decisions.begin(problem(1), 1, 1);
            Throwable thrown = assertThrows(IllegalStateException.class, () -> decisions.take(ticket));
            assertEquals("no such luck", thrown.getCause().getMessage());
            assertThrows(IllegalStateException.class, () -> decisions.take(ticket));
        }
    }

    private static WiringProblem problem(long seed) {
        int[] costs = new int[20];
        int[] members = new int[20];
        for (int i = 0; i < 20; i++) {
            costs[i] = 10 + i;
            members[i] = i;
        }
        costs[0] = PathAlgebra.NO_LINK;
        return new WiringProblem(
                new Chooser(0, 4, PathAlgebra.ADDITIVE),
                Surroundings.of(new Overlay(20, 4), costs, members),
                Wiring.EMPTY,
                seed,
                Memory.NONE);
    }

    private static long pending(DecisionTickets tickets) {
        return IntStream.range(0, tickets.end())
                .filter(ticket -> tickets.problem(ticket) != null)
                .count();
    }
}
