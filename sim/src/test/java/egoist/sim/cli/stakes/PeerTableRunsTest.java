package egoist.sim.cli.stakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs whose peers come from a table. */
@Tag("slow")
class PeerTableRunsTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        write("pools.csv", """
            name,country,relay,stake,provider
            alder,DE,US,400,aws
            birch,US,US,100,own
            cedar,DE,JP,300,aws
            elm,JP,DE,200,gcp
            """);
        write("countries.csv", ",DE,US,JP\nDE,6,90,240\nUS,100,30,140\nJP,250,150,8\n");
        write("s.yaml", """
            peers: {file: pools.csv, place: country}
            network: {latency: countries.csv}
            preferences: {model: stake}
            groups: {aws: {where: provider=aws}}
            k: 2
            policies: k-random
            seeds: 1
            game: {epochs: 2}
            """);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private Run run(String... options) {
        return Run.egoist(Stream.concat(
                                Stream.of("run", folder.resolve("s.yaml").toString(), "--out=" + folder.resolve("out")),
                                Stream.of(options))
                        .toArray(String[]::new))
                .expect(0);
    }

    private String result(String file) throws IOException {
        return Files.readString(folder.resolve("out").resolve(file));
    }

    @Test
    void resultsNameThePeersAndCanBeVerified() throws IOException {
        write("links.csv", "from,to\nalder,birch\nbirch,cedar\ncedar,elm\nelm,alder\n");
        run("--set=start=" + folder.resolve("links.csv"), "--set=policies=k-closest");
        assertEquals(
                List.of("place", "alder", "birch", "cedar", "elm"),
                result("peers.csv").lines().map(line -> line.split(",", -1)[4]).toList());
        assertTrue(result("changes.csv").contains(",alder,cedar,"), result("changes.csv"));
        Run.egoist("verify", folder.resolve("out").toString()).expect(0);
    }

    @Test
    void theShippedStudyRanksItsPoliciesWithAndWithoutTheCloud() {
        String out = folder.resolve("out").toString();
        String ranking = Run.egoist(
                        "run",
                        "../scenarios/examples/stake-pools/stake-pools.yaml",
                        "--set=seeds=1",
                        "--set=game.epochs=3",
                        "--out=" + out)
                .expect(0)
                .out();
        assertTrue(ranking.startsWith("Time until 75 % of the stake has a message"), ranking);
        String failed = Run.egoist("compare", out, "--by", "no-aws/propagation-p75-ms:median-source")
                .expect(0)
                .out();
        assertTrue(failed.contains("remaining stake") && failed.matches("(?s).*\\nk-closest [^\\n]* never .*"), failed);
    }

    @Test
    void anotherColumnOfPlacesIsAnotherSimulation() throws IOException {
        run("--set=sweep.peers.place=country,relay");
        List<String> costs = result("runs.csv")
                .lines()
                .skip(1)
                .map(line -> line.split(",", -1)[5])
                .toList();
        assertNotEquals(costs.get(0), costs.get(1));
    }

    @Test
    void measuresSeeColumnsAndWeights() throws IOException {
        Programs.assumeInstalled("python3");
        write("python.py", """
            def measure(history):
                return {"python": sum(peer.weight for peer in history.peers if peer.columns["provider"] == "aws")}
            """);
        write("Share.java", """
            import egoist.sim.history.*;
            import java.util.List;

            public record Share() implements Measure {
                public List<Result> measure(History history) {
                    return List.of(Result.of("java", history.peers().stream()
                            .filter(peer -> peer.columns().get("country").equals("JP"))
                            .mapToDouble(History.Peer::weight)
                            .sum()));
                }
            }
            """);
        write("s.yaml", Files.readString(folder.resolve("s.yaml")) + "measures: [python.py, Share.java]\n");
        run("--allow-programs");
        String measures = result("measures.csv");
        assertTrue(measures.contains(",python,,0.7\n") && measures.contains(",java,,0.2\n"), measures);
    }
}
