package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.transport.internal.frame.FakeLinks;
import egoist.node.transport.internal.member.Directory;
import egoist.node.transport.internal.member.KnownNode;
import egoist.node.transport.internal.member.LostMembers;
import egoist.node.view.Refusal;
import egoist.node.wire.SignedRecord;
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
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a node misses, dials and lists as lost, in virtual time with epochs of a minute. Node n listens on port n. */
class RediallerTest {
    private final Directory directory = new Directory(node(9999, false, 1), 4096);
    private final FakeLinks links = new FakeLinks();
    private final Map<Integer, KnownNode> listening = new HashMap<>();
    private final List<String> told = new ArrayList<>();
    private long seconds;
    private LostMembers lost;
    private Redialler redialler;

    @TempDir
    private Path data;

    private static Endpoint address(int number) {
        return new Endpoint("192.0.2.1", number);
    }

    private static KnownNode node(int number, boolean roster, int incarnation) {
        return new KnownNode(
                new GlobalId(number, number),
                new byte[32],
                new byte[] {(byte) incarnation},
                "n" + number,
                address(number),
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
        WallClock clock = new WallClock(() -> seconds * 1000, 0, () -> TimeUnit.SECONDS.toNanos(seconds));
        lost = new LostMembers(
                directory, data, clock, PeerRecipe.bestResponse(2).config());
        redialler = new Redialler(
                directory,
                links,
                lost,
                IntStream.of(bootstraps).mapToObj(RediallerTest::address).toList(),
                PeerRecipe.bestResponse(2).config(),
                clock::nanos,
                local -> told.add("reached " + directory.record(local).name()),
                link -> told.add("asked " + link.node().name()));
    }

    /** Lets seconds pass, and returns the dialled ports. */
    private List<Integer> dialled(int duration) {
        List<Integer> ports = new ArrayList<>();
        for (int second = 0; second < duration; second++) {
            seconds++;
            redialler.poll();
            while (!links.dials.isEmpty()) {
                FakeLinks.Dial dial = links.dials.remove();
                ports.add(dial.callee().endpoint().port());
                KnownNode node = listening.get(dial.callee().endpoint().port());
                if (node != null) {
                    directory.accept(node);
                }
                dial.result().done(node == null ? null : links.connect(directory.local(node.id()), node));
            }
        }
        return ports;
    }

    private List<String> listed() {
        List<Refusal> refusals = List.of(new Refusal(address(7).toString(), "clock-skew", "n7 refused this node", 1));
        return lost.list(refusals, lost::isAlive).stream()
                .map(one -> one.name() + " " + one.since().getEpochSecond() + " "
                        + one.cause().label())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void allMissingMembersAreDialledAtABoundedRateAndOldRecordsDelayNoRecentLoss(int seed) {
        int old = new SplittableRandom(seed).nextInt(1 << seed);
        members(IntStream.range(10, 10 + old).toArray());
        start(1, 2, 4);
        alive(2, 3, 4);
        links.connect(directory.local(new GlobalId(2, 2)), node(2, false, 1));
        dialled(10);
        alive(2);
        directory.drop(directory.record(new GlobalId(4, 4)));
        Set<Integer> all = new HashSet<>();
        for (int window = 0; window < 2 + old / 20; window++) {
            List<Integer> ports = dialled(30);
            assertTrue(ports.size() <= 36 && ports.containsAll(List.of(1, 3)), ports.toString());
            assertEquals(ports.size(), Set.copyOf(ports).size(), "twice in half an epoch");
            all.addAll(ports);
        }
        assertFalse(all.contains(2) || all.contains(4), "alive or removed");
        assertEquals(old + 2, all.size());
    }

    @Test
    void aLostMemberIsFoundAfterADayAndOneThatLeftIsDialledRarely() {
        start();
        alive(1, 2);
        lost.update(Set.of(), Set.of(), members(2));
        dialled(86_400);
        List<Integer> hour = dialled(3600);
        assertEquals(List.of(120, 1), List.of(Collections.frequency(hour, 1), Collections.frequency(hour, 2)));
        listening.put(1, node(1, false, 1));
        dialled(60);
        assertEquals(List.of("reached n1", "asked n1"), told);
    }

    @Test
    void aHealthyOverlayOnlyFindsOutOnceWhoIsAtAnUnadvertisedAddress() {
        start(1, 80, 9999);
        alive(1, 2);
        listening.put(80, node(2, false, 1));
        assertEquals(List.of(80), dialled(3600));
        assertEquals(List.of(), told);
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
        assertFalse(lost.forget("n4"), "it is alive");
        assertTrue(lost.forget("N7"));
        Files.writeString(data.resolve("contacts"), "damaged\n", StandardOpenOption.APPEND);
        start();
        alive(3, 4);
        assertEquals(List.of(), lost.takeMissingSinceStart(), "they may yet be found");
        dialled(30);
        assertEquals(members(1, 2), Set.copyOf(lost.takeMissingSinceStart()));
        assertEquals(List.of(), lost.takeMissingSinceStart());
        assertEquals(List.of("n1 140 no-answer", "n2 100 no-answer"), listed());
        assertTrue(lost.forget(new GlobalId(2, 2).toString()));
        alive(1, 3, 4);
        assertEquals(List.of(), listed());
    }
}
