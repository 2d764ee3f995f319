package egoist.node.daemon;

import static org.junit.jupiter.api.Assertions.assertFalse;

import egoist.node.rig.Await;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Operates an overlay with partial views by the commands of the manual. */
@Timeout(600)
@Tag("slow")
class PartialViewCommandsTest extends RunningMachines {
    private static final String WAIT = "--wait=" + Await.DEADLINE.toSeconds();

    private void awaitMembers(int count, String... machines) throws Exception {
        for (String machine : machines) {
            await(
                    machine,
                    "members --state=alive --format=json",
                    text -> text.split("\"state\"", -1).length == count + 1);
        }
    }

    @Test
    @Tag("long")
    void membersJoinAreExaminedAndAreRemoved() throws Exception {
        join("late", found("--view=partial", "--policy=bitcoin"));
        add("laptop", "--hidden=true");
        awaitMembers(3, "server", "late", "laptop");
        for (String machine : List.of("server", "laptop")) {
            for (String command : List.of("status", "members", "neighbors", "doctor", "routes", "graph")) {
                String text = at(machine, command).ends(0).text();
                assertFalse(text.matches("(?s).*(\\bring\\b|NaN|null).*"), text);
            }
            at(machine, "status").has("bitcoin on delay, k 6", "partial");
            await(machine, "path late", "ms");
        }

        at("server", "remove", "laptop", WAIT).ends(0).has("confirmed: server (this machine), late\n");
        await("laptop", "status", "removed");
        stop("laptop");
        awaitMembers(2, "server", "late");
        await("late", "members --format=json", text -> text.split("\"state\"", -1).length == 2 + 1);

        stop("late");
        await("server", "rtt late", "has failed or left");
        at("server", "rtt", "late").ends(1);
    }

    @Test
    void theDoctorTellsAMemberWithTheOtherViewWhatToSet() throws Exception {
        join("late", found("--view=partial"));
        add("third");
        stop("third");
        Files.writeString(file("third"), Files.readString(file("third")).replace("view: partial", "view: full"));
        start("third");
        await("third", "doctor", "Set 'protocol.view: partial' here");
        at("third", "doctor").ends(1);
    }

    @Test
    void aDeploymentReachesAllButThoseWithTheirOwnPolicy() throws Exception {
        String oldToken = found("--view=partial", "--policy=bitcoin");
        add("own");
        add("off");
        awaitMembers(3, "server");
        stop("off");
        Files.writeString(file("own").resolveSibling("Mine.java"), """
                import egoist.protocol.overlay.Wiring;
                import egoist.protocol.policy.*;

                public class Mine implements WiringPolicy {
                    public Reads reads(int k) { return Reads.of(Reads.Input.SAMPLE); }

                    public Wiring choose(WiringProblem problem) { return Wiring.of(problem.linkable()[0]); }
                }
                """);
        edit("own", "policy", "Mine.java");
        at("own", "reload").ends(0);
        await("own", "status", "Mine.java on delay");

        deploy("--policy=balanced-best-response").ends(2).has("choose bounded-best-response");
        deploy("--policy=" + file("own").resolveSibling("Mine.java")).ends(2).has("never makes a program run");
        deploy("--policy=bounded-best-response", "--k=4", WAIT)
                .ends(0)
                .has("switched: server\n", "own settings: own", "absent: off")
                .has("undo it: egoist node deploy --policy bitcoin --k 6");
        start("off");
        await("off", "status", "bounded-best-response on delay, k 4");
        join("late", oldToken);
        await("server", "deploy --check", "switched: late, off, server\n");
        await("own", "status", "1 out");

        writePolicy("own", "throw new IllegalStateException(\"a slip\");");
        at("own", "reload").has("previous one stays", "a slip");
    }
}
