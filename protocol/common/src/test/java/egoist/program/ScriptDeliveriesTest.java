package egoist.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.RunFacts;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that Python's driver, which gets deliveries packed, and other programs see the same times. */
class ScriptDeliveriesTest {
    private static final int[] NEIGHBOURS = {1, 2};
    private static final int[][] LATENESS = {{0, Arrivals.NEVER}, {Integer.MAX_VALUE, 0}, {255, 0}, {0, 70_000}};

    @Test
    @Tag("slow")
    void pythonGetsTuplesWithInfinityForNever(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("policy.py"), """
                import math
                reads = ["deliveries"]
                def choose(problem):
                    assert problem.deliveries == {1: (0, 2**31 - 1, 255, 0), 2: (math.inf, 0, 0, 70000)}, problem.deliveries
                    assert problem.deliveries[3] == (math.inf,) * 4
                    return [2]
                """);
        ScriptOutput output = new ScriptOutput("policy.py", line -> {});
        WiringPolicy policy = (WiringPolicy) ScriptProgram.open("mine", file, WiringPolicy.class, 60, "python3", output)
                .entry()
                .create(Map.of());
        assertEquals(Wiring.of(2), policy.choose(problem()));
    }

    @Test
    void otherProgramsGetListsWithNullForNever() {
        byte[] bytes = new ProblemLine(false).of(1, problem(), null, ProblemLine.CHOOSE);
        String line = new String(bytes, StandardCharsets.UTF_8);
        assertTrue(line.contains("\"deliveries\":[[1,[0,2147483647,255,0]],[2,[null,0,0,70000]]]"), line);
    }

    private static WiringProblem problem() {
        int[] costs = {PathAlgebra.NO_LINK, 1, 2, 3};
        int[] members = {0, 1, 2, 3};
        WiringProblem problem = new WiringProblem(
                new Chooser(0, 2, PathAlgebra.ADDITIVE),
                Surroundings.of(new Overlay(4, 2), costs, members),
                Wiring.of(NEIGHBOURS),
                1,
                Memory.NONE);
        Observations.Access access =
                new Observations.Access(Reads.of(Reads.Input.DELIVERIES), false, false, true, RunFacts.OF_NODE);
        return problem.with(problem.observations()
                .withArrivals(new Arrivals(NEIGHBOURS, LATENESS))
                .withAccess(access));
    }
}
