package egoist.sim.group;

import static egoist.sim.group.GroupRuns.GAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.network.PeerResolver;
import egoist.sim.network.Place;
import egoist.sim.random.SeedStreams;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which peers belong to which group. */
class MembershipTest {
    private static final List<Place> PLACES =
            List.of(Place.named("Tokyo"), Place.named("London"), Place.named("Paris"), Place.named("Sydney"));

    private static List<Membership> memberships(int seed, String... overrides) {
        return GroupRuns.read(GAME + "network: {latency: geographic}", overrides).scenarios().values().stream()
                .map(scenario -> scenario.groups()
                        .assign(
                                PeerResolver.of(scenario.peers().get(0), peer -> PLACES.get(peer % 4)),
                                new SeedStreams(seed)))
                .toList();
    }

    private static boolean contains(BitSet large, BitSet small) {
        return small.stream().allMatch(large::get);
    }

    @Test
    void aSweptShareGrowsByAddingPeersAndLeavesTheOtherGroupsAlone() {
        for (String others : List.of("home: {share: 25%}", "home: {share: 25%}, hubs: {count: 3}, own: {names: 0-4}")) {
            List<Membership> points = memberships(
                    1,
                    "peers=40",
                    "groups={a: {share: 0}, " + others + "}",
                    "sweep={groups.a.share: 0%..50% step 10%}");
            assertEquals(6, points.size());
            for (int i = 1; i < points.size(); i++) {
                assertEquals(4 * i, points.get(i).peers("a").cardinality());
                assertTrue(contains(points.get(i).peers("a"), points.get(i - 1).peers("a")));
                for (String fixed : List.of("home", "hubs", "own")) {
                    assertEquals(points.get(0).peers(fixed), points.get(i).peers(fixed), fixed);
                }
            }
        }
    }

    @Test
    void twoSweptGroupsDoNotAffectEachOther() {
        List<Membership> points = memberships(
                1, "groups={a: {count: 1}, b: {count: 1}}", "sweep={groups.a.count: [2, 8], groups.b.count: [3, 8]}");
        assertEquals(points.get(0).peers("a"), points.get(1).peers("a"));
        assertEquals(points.get(0).peers("b"), points.get(2).peers("b"));
        assertTrue(points.get(3).peers("others").isEmpty());
    }

    @Test
    void theSeedSelectsThePeersAndTheSpellingOfTheShareDoesNot() {
        BitSet first = memberships(1, "groups.a.share=25%").get(0).peers("a");
        assertEquals(first, memberships(1, "groups.a.share=0.25").get(0).peers("a"));
        assertEquals(first, memberships(1, "groups.a.count=4").get(0).peers("a"));
        assertNotEquals(first, memberships(2, "groups.a.share=25%").get(0).peers("a"));
    }

    @Test
    void sharesThatAddUpToAllPeersFitAnyNumberOfPeers() {
        Membership halves = memberships(1, "peers=7", "groups={a: {share: 50%}, b: {share: 50%}}")
                .get(0);
        assertEquals(
                List.of(4, 3, 0),
                halves.names().stream()
                        .map(name -> halves.peers(name).cardinality())
                        .toList());
    }

    @Test
    void aPeerThatSeveralGroupsListBelongsToTheFirst() {
        Membership listed = memberships(1, "peers=8", "groups={a: {names: [1, 3-4]}, b: {places: Europe}}")
                .get(0);
        assertEquals("{1, 3, 4}", listed.peers("a").toString());
        assertEquals("{2, 5, 6}", listed.peers("b").toString());
        assertEquals("{0, 7}", listed.peers("others").toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        groups={a: {share: 60%}, b: {count: 8}}          | the groups need 18 peers, but there are only 16
        groups={a: {share: 120%}}                        | must be a number from 0 to 1, or a percentage like 25%, not 120%
        groups={a: {share: 25}}                          | or a percentage like 25%, not 25
        groups={a: {k: 2}}                               | needs one of share, count, names, places and where
        groups={a: {share: 1%, count: 2}}                | not share and count
        groups={others: {count: 2}}                      | so it takes no 'count'
        groups={a.b: {count: 2}}                         | the name of a group must be
        groups={a: {count: 2, k: 16}}                    | k = 16 is too large for 16 peers
        groups={a: {count: 2, accept-links: false}}      | did you mean 'accepts-links'?
        groups={a: {share: 100%, accepts-links: false}}  | none of the 16 peers accepts links
        groups={a: {count: 2, churn: exponential}}       | cannot run in mode game
        groups={a: {count: 2, misbehaviour: {deny: 1}}}  | cannot run in mode game
        groups={a: {count: 2, policy: direct}}           | limits the relays
        groups={a: {places: [europa]}}                   | did you mean 'europe'?
        groups={a: {names: [3-16]}}                      | ids run from 0 to 15
        sweep={groups.adopter.share: [10%]}              | did you mean 'adopters'?
        game.newcomers=2                                 | newcomers cannot join groups
        """)
    void refuses(String override, String message) {
        String problems = GroupRuns.problems(GAME + "mode: game\ngroups: {adopters: {share: 25%, k: 2}}", override);
        assertTrue(problems.contains(message), problems);
    }
}
