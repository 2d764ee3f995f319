package egoist.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Recorded;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a Python policy sees the same costs and the same order of peers, whether Python or Java sorts them. */
@Tag("slow")
class ScriptCostsTest {
    private static final int PEERS = 30;

    /** Peer 0 does not call nearest(), and so ends the requests for the order. */
    private static final String SCRIPT = """
            asked = False
            def choose(problem):
                global asked
                assert ("order" in problem._asked) == asked
                asked = problem.self > 0
                problem.record("sum", sum(peer * cost for peer, cost in problem.costs.items()))
                if asked:
                    sign = 1 if problem.paths == "sum" else -1
                    plain = sorted(problem.costs, key=lambda peer: (sign * problem.costs[peer], problem._place(peer)))
                    assert problem.nearest() == plain
                return problem.candidates[:1]
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "reads = ['costs']\n"})
    void theOrderIsSentWhileTheScriptAsksForIt(String declaration) throws IOException {
        Path file = Files.writeString(folder.resolve("policy.py"), declaration + SCRIPT);
        ScriptOutput output = new ScriptOutput("policy.py", line -> {});
        WiringPolicy policy = (WiringPolicy) ScriptProgram.open("mine", file, WiringPolicy.class, 60, "python3", output)
                .entry()
                .create(Map.of());
        for (int seed = 0; seed < 200; seed++) {
            WiringProblem problem = problem(seed);
            double sum = Arrays.stream(problem.linkable())
                    .map(peer -> peer * problem.linkCosts()[peer])
                    .sum();
            assertEquals(
                    List.of(new Recorded("sum", sum)),
                    Decision.of(policy, problem).records(),
                    "seed " + seed);
        }
    }

    /** Returns a problem with many equal costs and some impossible links. */
    private static WiringProblem problem(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int self = random.nextInt(5);
        int[] costs = random.ints(PEERS, PathAlgebra.NO_LINK, 9).toArray();
        costs[self] = PathAlgebra.NO_LINK;
        PathAlgebra algebra = random.nextBoolean() ? PathAlgebra.ADDITIVE : PathAlgebra.BOTTLENECK;
        int[] members = IntStream.range(0, PEERS).toArray();
        int[] candidates = seed % 3 == 0 ? Arrays.copyOfRange(members, 5, 25) : null;
        return new WiringProblem(
                new Chooser(self, 1, algebra),
                Surroundings.of(new Overlay(PEERS, 1), costs, members).withCandidates(candidates),
                Wiring.of(),
                seed,
                Memory.NONE);
    }
}
