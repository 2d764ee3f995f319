package egoist.sim.program;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake in what a Java policy declares is the user's error, and not a bug of Egoist. */
@Tag("slow")
class WrongDeclarationsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Reads reads(int k) { return Reads.of(Reads.Input.NEAREST); } | needs a count
            Reads reads(int k) { return Reads.of(Reads.Input.REVIEW); }  | needs an inLinkRule()
            Reads reads(int k) { return null; }                          | reads() returned null
            Reads reads(int k) { throw new IllegalStateException(); }    | Mine.java line 5
            LinkUse linkUse() { return null; }                           | linkUse() returned null
            Connectivity connectivity() { return null; }                 | connectivity() returned null
            """)
    void checkAndRunNameTheMistake(String method, String message) throws IOException {
        Path policy = Files.writeString(folder.resolve("Mine.java"), """
                import egoist.protocol.overlay.*;
                import egoist.protocol.policy.*;
                public record Mine() implements WiringPolicy {
                    public Wiring choose(WiringProblem problem) { return problem.current(); }
                    public %s
                }
                """.formatted(method));
        Path scenario = Files.writeString(folder.resolve("s.yaml"), "{peers: 8, k: 2, seeds: 1, policies: Mine.java}");
        String checked = Run.egoist("check", policy.toString()).expect(2).err();
        assertTrue(checked.contains(message), checked);
        String run = Run.egoist("run", scenario.toString(), "--allow-programs", "--out=" + folder.resolve("out"))
                .expect(2)
                .err();
        assertTrue(run.contains(message), run);
    }
}
