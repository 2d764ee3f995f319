package egoist.sim.cli.stakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The application {@code propagation} with {@code without}, on overlays whose times can be worked out by hand. */
@Tag("slow")
class FailedGroupRunsTest {
    @TempDir
    private Path folder;

    /** Each link takes 10 ms. In the star, all links lead to a hub. The wheel also has the chain a, b, c, d. */
    @BeforeEach
    void writeFiles() throws IOException {
        write(
                "pools.csv",
                "name,country,stake,provider\nhub,DE,900,aws\na,DE,70,own\nb,DE,10,own\nc,DE,10,own\nd,DE,10,own\n");
        write("countries.csv", ",DE,US\nDE,20,90\nUS,90,20\n");
        String star = "from,to\na,hub\nb,hub\nc,hub\nd,hub\n";
        write("star.csv", star);
        write("wheel.csv", star + "a,b\nb,c\nc,d\n");
        write("s.yaml", """
            peers: pools.csv
            network: {latency: {file: countries.csv, access: 1us}}
            preferences: {model: stake}
            groups: {aws: {where: provider=aws}, others: {access: 0us}}
            k: 4
            policies:
              - {policy: wirings, file: star.csv, links: both-ways, any-degree: true, as: star}
              - {policy: wirings, file: wheel.csv, links: both-ways, any-degree: true, as: wheel}
            seeds: 2
            applications: {application: propagation, validation: 0s, quantiles: 75%, without: aws}
            compare: {by: propagation-p75-ms}
            """);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private Run run(String... options) {
        return Run.egoist(Stream.concat(
                        Stream.of("run", folder.resolve("s.yaml").toString(), "--out=" + folder.resolve("out")),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private double measure(String policy, String name) throws IOException {
        return Files.readAllLines(folder.resolve("out/measures.csv")).stream()
                .filter(line -> line.startsWith(policy + ",") && line.contains("," + name + ",,"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(',') + 1)))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--set=mode=game", "--set=mode=protocol --set=duration=3m --set=warmup=2m"})
    void timesReferToTheRemainingStake(String options) throws IOException {
        run((options + " --set=network.jitter=none").split(" ", -1)).expect(0);
        // Three quarters need a and one more: one hop from a or b, two from c, and three from d.
        assertEquals(0.7 * 10 + 0.1 * 10 + 0.1 * 20 + 0.1 * 30, measure("wheel", "propagation-p75-ms"), 1e-6);
        assertEquals(1, measure("wheel", "propagation-reached"), 1e-9);
        assertEquals(0.7 * 0.7 + 3 * 0.1 * 0.1, measure("star", "propagation-reached"), 1e-9);
    }

    @Test
    void aShareThatIsNeverReachedRanksLastAndTheChartNamesTheStake() throws IOException {
        String out = run().expect(0).out();
        assertTrue(out.startsWith("Time until 75 % of the remaining stake has a message"), out);
        List<String> rows =
                out.lines().filter(line -> line.matches("(star|wheel) .*")).toList();
        assertTrue(rows.get(0).startsWith("wheel") && rows.get(1).matches("star .* never .*"), out);
        assertTrue(Files.readString(folder.resolve("out/report.html")).contains("share of remaining stake reached"));
    }

    @Test
    void theGroupMustExistAndLeaveSomeStake() {
        String unknown = run("--set=applications.without=awz").expect(2).err();
        assertTrue(unknown.contains("there is no group 'awz'") && unknown.contains("'aws'"), unknown);
        String all = run("--set=groups.aws.where=country=DE").expect(2).err();
        assertTrue(all.contains("without the group 'aws', no stake is left"), all);
    }
}
