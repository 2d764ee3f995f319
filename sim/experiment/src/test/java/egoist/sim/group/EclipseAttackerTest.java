package egoist.sim.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.group.GroupRuns.Run;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EclipseAttackerTest {
    private static final String GAME = """
        peers: 30
        k: 4
        seeds: 1
        game: {epochs: 8}
        groups:
          attackers: {count: 6, policy: eclipse-attacker}
        applications: [eclipse]
        """;
    private static final String OCCUPY = "groups.attackers.policy.opens=all";

    private static double measure(Run run, String name) {
        return run.result().measures().stream()
                .filter(each -> each.name().equals(name) && each.at().isEmpty())
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static IntStream honest(Run run) {
        return IntStream.range(0, 30).filter(peer -> !run.in("attackers", peer));
    }

    @Test
    void attackersShareTheVictimsAndSpeakTheirProtocol() {
        Run run = GroupRuns.one(GAME, "policies=[k-random]");
        int[] attackers = run.groups().peers("attackers").stream().toArray();
        honest(run).forEach(peer -> {
            assertEquals(
                    1,
                    IntStream.of(attackers)
                            .filter(each -> run.result().wirings()[each].contains(peer))
                            .count());
            assertEquals(4, run.result().overlay().degree(peer), "an attacker's link is one-way, like the peer's own");
        });
    }

    @Test
    void occupiedSlotsEclipseOnlyPeersThatReplaceLinks() {
        Run exploring = GroupRuns.one(GAME, "policies=[{policy: perigee-subset, in-links: 2}]", OCCUPY);
        Run keeping = GroupRuns.one(GAME, "policies=[gossipsub-unscored]", OCCUPY);
        assertTrue(measure(exploring, "eclipsed") > 0.1, "" + measure(exploring, "eclipsed"));
        assertEquals(0, measure(keeping, "eclipsed"));
        assertTrue(
                honest(keeping).allMatch(peer -> keeping.result().overlay().degree(peer) == 6),
                "full, but not overfull");
    }

    @Test
    void falseCostsAttractTheLinksOfBestResponse() {
        double truthful = measure(GroupRuns.one(GAME, "policies=[best-response]"), "links-into-group");
        Run lying = GroupRuns.one(GAME, "policies=[best-response]", "groups.attackers.misbehaviour.cost-factor=0.01");
        assertTrue(measure(lying, "links-into-group") > 2 * truthful);
    }

    @Test
    void attackersOccupySlotsInModeProtocolToo() {
        Run run = GroupRuns.one(
                GroupRuns.PROTOCOL,
                "policies=[gossipsub-unscored]",
                "groups.attackers={count: 3, policy: {policy: eclipse-attacker, opens: all}, misbehaviour: {cost-factor: 0.5}}",
                "applications=[propagation, eclipse]");
        assertTrue(measure(run, "links-into-group") > 0.35, "" + measure(run, "links-into-group"));
        assertTrue(measure(run, "paths-through-group") > 0);
    }

    @Test
    void anUnknownGroupIsRefused() {
        String problems = GroupRuns.problems(
                GAME, "policies=[k-random]", "applications=[{application: eclipse, group: atackers}]");
        assertTrue(
                problems.contains("there is no group 'atackers'") && problems.contains("did you mean 'attackers'?"),
                problems);
    }
}
