package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.rig.Effort;
import egoist.node.runtime.WallClock;
import egoist.node.transport.frame.FakeLinks;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.LostMembers;
import egoist.node.view.Refusal;
import egoist.node.view.Seed;
import egoist.node.wire.SignedRecord;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a node misses, dials and lists as lost, in virtual time with epochs of a minute. At first, node n listens on port n. */
@Tag("slow")
class DialScheduleTest {
    private static final int SELF = 9999;
    private static final int DAY = 86_400;
    private static final Endpoint NAME = new Endpoint("seeds.example", 1);

    private final Directory directory = new Directory(node(SELF, false, 1), 4096);
    private final FakeLinks links = new FakeLinks();
    private final Map<Integer, KnownNode> listening = new HashMap<>();
    private final List<String> told = new ArrayList<>();
    private final Set<Integer> strangers = new HashSet<>();
    private final List<Endpoint> resolved = new ArrayList<>();
    private final Set<String> pinged = new HashSet<>();
    private long seconds;
    private LostMembers lost;
    private DialSchedule schedule;

    @TempDir
    private Path data;

    private static Endpoint address(int number) {
        return new Endpoint("192.0.2.1", number);
    }

    private static KnownNode node(int number, boolean roster, int incarnation) {
        return node(number, roster, incarnation, number);
    }

    private static KnownNode node(int number, boolean roster, int incarnation, int port) {
        return new KnownNode(
                new GlobalId(number, number),
                new byte[32],
                new byte[] {(byte) incarnation},
                "n" + number,
                List.of(address(port)),
                incarnation,
                roster,
                SignedRecord.getDefaultInstance());
    }

    /** Stores the records of members, and returns their ids. */
    private Set<String> members(int... numbers) {
        IntStream.of(numbers).forEach(number -> directory.accept(node(number, false, 1)));
        return IntStream.of(numbers)
                .mapToObj(number -> new GlobalId(number, number).toString())
                .collect(Collectors.toSet());
    }

    private void alive(int... numbers) {
        lost.update(members(numbers), members(numbers), Set.of());
    }

    private void start(int... bootstraps) {
        start(IntStream.of(bootstraps).mapToObj(DialScheduleTest::address).toList());
    }

    private void start(List<Endpoint> bootstraps) {
        WallClock clock = TestClock.of(() -> seconds * 1000, 0, () -> TimeUnit.SECONDS.toNanos(seconds));
        PeerConfig config = PeerRecipe.bestResponse(2).config();
        lost = new LostMembers(directory, data, clock, config);
        DialTargets.Resolver resolver = (entry, doubtful) -> entry.equals(NAME) ? resolved : List.of(entry);
        schedule = new DialSchedule(
                directory,
                links,
                lost,
                new DialTargets(directory, links, lost, bootstraps, resolver, config),
                clock::nanos,
                new Random(1),
                new DialSchedule.Actions(
                        local -> told.add("reached " + directory.record(local).name()),
                        link -> told.add("asked " + link.node().name()),
                        node -> pinged.add(node.name())));
    }

    /** Lets seconds pass, and returns the dialled ports. */
    private List<Integer> dialled(int duration) {
        List<Integer> ports = new ArrayList<>();
        for (int second = 0; second < duration; second++) {
            seconds++;
            schedule.poll();
            while (!links.dials.isEmpty()) {
                FakeLinks.Dial dial = links.dials.remove();
                int port = dial.callee().endpoint().port();
                ports.add(port);
                KnownNode node = listening.get(port);
                if (node != null) {
                    directory.accept(node);
                } else if (port >= SELF) {
                    dial.result()
                            .failed(new AnsweringNode(
                                    AnsweringNode.Kind.SELF, directory.self().id()));
                } else if (strangers.contains(port)) {
                    dial.result().failed(new AnsweringNode(AnsweringNode.Kind.STRANGER, new GlobalId(-port, 0)));
                } else if (port == 7) {
                    dial.result().failed(new AnsweringNode(AnsweringNode.Kind.REFUSED, new GlobalId(7, 7)));
                }
                dial.result().done(node == null ? null : links.connect(directory.local(node.id()), node));
            }
        }
        return ports;
    }

    private List<String> listed() {
        List<Refusal> refusals = List.of(new Refusal(address(7).toString(), "clock-skew", "n7 refused this node", 1));
        return lost.list(refusals, (node, since) -> lost.isAlive(node.id())).lost().stream()
                .map(one -> one.name() + " " + one.since().getEpochSecond() + " "
                        + one.cause().label())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void allMissingMembersAreDialledAtABoundedRateAndOldRecordsDelayNoRecentLoss(int seed) {
        int old = new SplittableRandom(seed).nextInt(1 << seed);
        members(IntStream.range(10, 10 + old).toArray());
        start(1, 2);
        alive(2, 3, 4);
        links.connect(directory.local(new GlobalId(2, 2)), node(2, false, 1));
        dialled(10);
        alive(2);
        directory.drop(directory.record(new GlobalId(4, 4)));
        Set<Integer> all = new HashSet<>();
        for (int window = 0; window < 3 + old / 2; window++) {
            List<Integer> ports = dialled(30);
            assertTrue(ports.size() <= 12 && ports.containsAll(List.of(1, 3)), ports.toString());
            assertEquals(ports.size(), Set.copyOf(ports).size(), "twice in half an epoch");
            all.addAll(ports);
        }
        assertFalse(all.contains(2) || all.contains(4), "alive or removed");
        assertEquals(old + 2, all.size());
    }

    /** Gives this node a partner that stays. */
    private void keepNeighbour() {
        alive(8);
        links.connect(directory.local(new GlobalId(8, 8)), node(8, false, 1));
    }

    static IntStream seeds() {
        return IntStream.range(0, Effort.cases(24, 1000));
    }

    /** Each machine is an island of its own, so the schedule must find every one. */
    @ParameterizedTest
    @MethodSource("seeds")
    void whoeverHasAKnownAddressIsFoundAtABoundedRateAndEachLossHasItsCause(int seed) throws IOException {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Integer> ports = IntStream.concat(IntStream.range(10, 12 + random.nextInt(12)), IntStream.of(SELF + 1))
                .boxed()
                .toList();
        start(List.of(NAME));
        alive(ports.stream().mapToInt(port -> port).toArray());
        keepNeighbour();
        boolean months = random.nextBoolean();
        if (months) {
            lost.save();
            seconds += random.nextInt(30, 400) * (long) DAY;
            start(List.of(NAME));
            keepNeighbour();
        }
        dialled(random.nextInt(400));

        reassign(ports.subList(0, ports.size() - 1), random);
        listening.put(50, node(50, false, 1));
        strangers.add(51);
        IntStream.of(10, 50, 51, 52, SELF, SELF + 2).forEach(port -> resolved.add(address(port)));
        Collections.shuffle(resolved, random);
        assertTrue(heal(1).contains("n50"), "a seed comes first");
        Set<String> found = heal(months ? 33 : 1);
        // The address of a member that was found elsewhere is no longer known, unless it is a seed.
        listening.forEach((port, node) -> assertTrue(
                found.contains(node.name()) || (port != 10 && found.contains("n" + port)),
                node.name() + " at " + port));

        Map<String, String> expected = new TreeMap<>();
        ports.forEach(port -> expected.put("n" + port, expectedLoss(port, months)));
        expected.keySet().removeAll(found);
        assertEquals(expected, losses());
        Map<Integer, String> answers = new TreeMap<>();
        schedule.seeds(address -> false)
                .forEach(one -> answers.put(Endpoint.parse(one.address()).port(), one.answer()));
        answers.remove(10);
        assertEquals(Map.of(50, "member", 51, "stranger", 52, "nobody", SELF, "self", SELF + 2, "self"), answers);
        for (Seed one : schedule.seeds(address(52)::equals)) {
            assertEquals(Endpoint.parse(one.address()).port() == 52, one.text().startsWith("unknown host"), one.text());
        }

        List<Integer> later = dialled(600);
        for (int port : ports.subList(1, ports.size())) {
            boolean rare = months || listening.containsKey(port) || port > SELF || found.contains("n" + port);
            int dials = Collections.frequency(later, port);
            assertTrue(rare ? dials <= 1 : dials >= 6, dials + " dials of " + port);
        }
    }

    /** Gives each address to a returning member, which may have had another, a reinstalled machine, a stranger or nobody. */
    private void reassign(List<Integer> ports, Random random) {
        List<Integer> owners = new ArrayList<>(ports);
        Collections.shuffle(owners.subList(0, random.nextInt(owners.size() + 1)), random);
        for (int i = 0; i < ports.size(); i++) {
            int port = ports.get(i);
            switch (random.nextInt(5)) {
                case 0, 1 -> listening.put(port, node(owners.get(i), false, 2, port));
                case 2 -> listening.put(port, node(100 + port, false, 2, port));
                case 3 -> strangers.add(port);
                default -> {}
            }
        }
    }

    /** Lets epochs pass in which the peer links to whomever it is told of, and returns their names. */
    private Set<String> heal(int epochs) {
        for (int round = 0; round < 12 * epochs; round++) {
            assertTrue(dialled(5).size() <= 2, "the rate");
            alive(IntStream.concat(
                            IntStream.of(8),
                            told.stream().mapToInt(line -> Integer.parseInt(line.replaceAll("\\D", ""))))
                    .toArray());
        }
        return told.stream().map(line -> line.substring(line.indexOf(' ') + 1)).collect(Collectors.toSet());
    }

    private String expectedLoss(int port, boolean months) {
        if (port > SELF) {
            return "former own-address";
        }
        if (listening.containsKey(port)) {
            return "former replaced";
        }
        return strangers.contains(port) ? "former stranger" : (months ? "former" : "lost") + " no-answer";
    }

    private Map<String, String> losses() {
        LostMembers.Listing listing = lost.list(List.of(), (node, since) -> false);
        Map<String, String> causes = new TreeMap<>();
        listing.lost()
                .forEach(one -> causes.put(one.name(), "lost " + one.cause().label()));
        listing.former()
                .forEach(one -> causes.put(one.name(), "former " + one.cause().label()));
        return causes;
    }

    @Test
    void deadWorkersWithOneAddressShareOneDialAndOneWarningUntilAPatternForgetsThem() throws IOException {
        start();
        IntStream.range(100, 130).forEach(number -> directory.accept(node(number, false, number, 20)));
        alive(IntStream.range(100, 130).toArray());
        keepNeighbour();
        assertEquals(List.of(20, 20), dialled(60));
        assertEquals(List.of("n129 0 no-answer"), listed());
        assertEquals(Set.of("n129"), pinged);

        assertEquals(List.of(), lost.forget("n1.*"));
        assertEquals(Set.of("n109", "n119", "n129"), Set.copyOf(lost.forget("N*1*9")));
        assertEquals(27, lost.forget("*").size());
        assertEquals(Map.of(), losses());
    }

    @Test
    void hundredsOfRecentLossesAreAllDialledWithinTheRate() {
        start();
        alive(IntStream.range(100, 300).toArray());
        keepNeighbour();
        List<Integer> ports = dialled(17 * 60);
        assertEquals(
                List.of(17 * 24, 200), List.of(ports.size(), Set.copyOf(ports).size()));
    }

    @Test
    void aLossAgesUnlessTheNodeIsAlone() {
        start();
        alive(1, 2);
        lost.update(Set.of(), Set.of(), members(2));
        keepNeighbour();
        assertEquals(120, Collections.frequency(dialled(3600), 1));
        seconds += DAY - 3600;
        List<Integer> hour = dialled(3600);
        assertEquals(List.of(5, 2), List.of(Collections.frequency(hour, 1), Collections.frequency(hour, 2)));

        alive();
        links.open.clear();
        listening.put(1, node(1, false, 1));
        dialled(60);
        assertEquals(List.of("reached n1", "asked n1"), told);
    }

    @Test
    void anUnadvertisedSeedIsDialledEverMoreRarelyBecauseALoadBalancerMayLeadElsewhere() {
        start(1, 80, 9999);
        alive(1, 2);
        listening.put(80, node(2, false, 1));
        links.connect(directory.local(new GlobalId(1, 1)), node(1, false, 1));
        assertEquals(List.of(80, 80, 80, 80), dialled(240));
        assertEquals(Set.of(80), Set.copyOf(dialled(7200)));
        assertEquals(6, dialled(3600).size());
        assertEquals(List.of(), told);
        listening.put(80, node(3, false, 1));
        dialled(600);
        assertEquals("reached n3", told.get(0));
    }

    @Test
    void aRosterIsAskedAgainOnlyAfterAnOutageOrItsRestart() {
        start(1);
        listening.put(1, node(1, true, 1));
        assertEquals(List.of(1), dialled(3600));
        assertEquals(List.of("asked n1"), told);
        links.open.clear();
        assertEquals(List.of(1), dialled(120));
        links.open.clear();
        listening.put(1, node(1, true, 2));
        directory.accept(listening.get(1));
        assertEquals(List.of(1), dialled(30));
        assertEquals(Collections.nCopies(3, "asked n1"), told);
    }

    @Test
    void onlyPingsAfterALossBlameTcp() throws IOException {
        start();
        alive(1, 2);
        dialled(100);
        lost.update(members(1), members(1), members());
        dialled(40);
        for (long answeredSeconds : List.of(99L, 101L)) {
            long answered = TimeUnit.SECONDS.toNanos(answeredSeconds);
            assertEquals(
                    answeredSeconds < 100 ? "no-answer" : "no-tcp",
                    lost.list(List.of(), (node, since) -> answered > since)
                            .lost()
                            .get(0)
                            .cause()
                            .label());
        }
    }

    @Test
    void lostMembersAreListedWithTheirCausesAcrossARestartUntilTheyAreForgotten() throws IOException {
        start();
        alive(1, 2, 3, 4, 5, 6, 7);
        dialled(100);
        lost.update(members(1, 3, 4), members(1), members(5));
        listening.put(4, node(4, false, 1));
        directory.drop(directory.record(new GlobalId(6, 6)));
        assertEquals(List.of(), listed(), "a repair may be under way");
        dialled(40);
        assertEquals(List.of("n2 100 no-answer", "n3 100 no-tcp", "n4 100 no-path", "n7 100 refused"), listed());
        assertEquals(List.of(), lost.forget("n4"), "it is alive");
        assertEquals(List.of("n7"), lost.forget("N7"));
        Files.writeString(data.resolve("contacts"), "damaged\n", StandardOpenOption.APPEND);
        start();
        alive(3, 4);
        assertEquals(List.of(), lost.takeMissingSinceStart(), "they may yet be found");
        dialled(30);
        assertEquals(members(1, 2), Set.copyOf(lost.takeMissingSinceStart()));
        assertEquals(List.of(), lost.takeMissingSinceStart());
        assertEquals(List.of("n1 140 no-answer", "n2 100 no-answer"), listed());
        assertEquals(List.of("n2"), lost.forget(new GlobalId(2, 2).toString()));
        alive(1, 3, 4);
        assertEquals(List.of(), listed());
    }

    @Test
    void aMemberThatRanBesideAnotherWithItsAddressIsLostAndNotReplaced() {
        for (int together : new int[] {20, 600}) {
            start();
            directory.accept(node(1, false, 1));
            directory.accept(node(2, false, 2, 1));
            alive(1, 2);
            seconds += together;
            alive(2);
            seconds += 60;
            LostMembers.Listing listing = lost.list(List.of(), (node, since) -> false);
            assertEquals(together == 600 ? 1 : 0, listing.lost().size());
            assertEquals(together == 600 ? 0 : 1, listing.former().size());
        }
    }
}
