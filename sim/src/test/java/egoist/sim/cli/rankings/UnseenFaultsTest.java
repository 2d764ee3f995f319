package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.PolicyRuns;
import egoist.sim.cli.Run;
import egoist.sim.fault.FaultModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run says so if a fault is not what the scenario seems to ask for. */
@Tag("slow")
class UnseenFaultsTest {
    @TempDir
    private Path folder;

    private String scenario(int peers, String fault) throws IOException {
        String text =
                "{mode: protocol, k: 2, seeds: 1, duration: 3m, warmup: 1m, policies: [k-random, k-closest], peers: "
                        + peers + ", faults: {fault: " + fault + "}}";
        return Files.writeString(folder.resolve("s.yaml"), text).toString();
    }

    private String answer(String fault) throws IOException {
        return Run.egoist(
                        "run",
                        scenario(6, fault),
                        "--quiet",
                        "--out",
                        folder.resolve("out").toString())
                .expect(0)
                .out()
                .replaceAll("\\s+", " ");
    }

    private String cost() throws IOException {
        return String.valueOf(new PolicyRuns(folder).rows("runs.csv").get(0).get("cost_mean"));
    }

    @Test
    void everyFaultThatSelectsNobodyIsNoted() throws IOException {
        for (String fault : FaultModels.registry().names()) {
            if (!fault.equals("none")) {
                String answer = answer(fault + ", peers: 1%");
                assertTrue(answer.contains("1% selects none of the 6 peers"), answer);
            }
        }
    }

    @Test
    void aGroupThatIsOfflineAtTheEndKeepsItsMissingPaths() throws IOException {
        Path sessions = Files.writeString(folder.resolve("sessions.csv"), "node,up_s,down_s\n0,0,999\n5,0,100\n");
        String out = folder.resolve("out").toString();
        Run.egoist(
                        "run",
                        scenario(6, "partition, peers: '5'"),
                        "--set=groups.gone={names: [5]}",
                        "--set=churn={model: trace, assign: by-name, file: '" + sessions + "'}",
                        "--out",
                        out)
                .expect(0);
        String table = Run.egoist("compare", out, "--group=gone", "--by=unreachable-share", "--ranking")
                .expect(0)
                .out();
        assertTrue(table.matches("(?s).*\nk-random +1[.0]* .*"), table);
    }

    @Test
    void aPartitionWithOneSideIsNoted() throws IOException {
        String answer = answer("partition");
        assertTrue(answer.contains("all 6 peers are on one side"), answer);
    }

    @ParameterizedTest
    @CsvSource({"122, 128", "118, 122", "120, 122", "118, 120"})
    void aFaultIsNotedExactlyIfNoSampleShowsIt(int from, int until) throws IOException {
        answer("none");
        String undisturbed = cost();
        String answer = answer("slow, peers: 0-2, by: 1ms, from: " + from + "s, until: " + until + "s");
        assertEquals(undisturbed.equals(cost()), answer.contains("between two samples"), answer);
    }

    @ParameterizedTest
    @CsvSource({"120, 125, true", "65, 175, true", "90, 150, false", "0, 999, false"})
    void aDelayIsNotedIfTheSamplesGiveItAnotherWeight(int from, int until, boolean noted) throws IOException {
        String answer = answer("slow, peers: 0-2, from: " + from + "s, until: " + until + "s")
                .replaceAll("\\s+", " ");
        assertEquals(noted, answer.contains("but the samples count its delays for"), answer);
    }
}
