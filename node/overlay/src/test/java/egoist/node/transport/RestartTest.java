package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.address.DnsCache;
import egoist.node.identity.GlobalId;
import egoist.node.rig.Await;
import egoist.node.transport.frame.FakeLinks;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.AddressBook;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.LostMembers;
import egoist.node.transport.member.Reachability;
import egoist.node.transport.member.Sightings;
import egoist.node.transport.member.StoredReach;
import egoist.node.transport.peer.RosterSender;
import egoist.node.view.Member;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.SignedRecord;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How nodes find each other after a restart, without sockets and in virtual time. */
class RestartTest {
    private static final Reachability HIDDEN = Reachability.hidden(List.of());

    private final Directory directory = new Directory(node(0, Reachability.OPEN, 1), 64);
    private final FakeLinks links = new FakeLinks();
    private final List<String> dropped = new ArrayList<>();
    private long nanos;

    @TempDir
    private Path data;

    private static KnownNode node(int number, Reachability reach, int incarnation) {
        return new KnownNode(
                new GlobalId(number, number),
                new byte[32],
                new byte[] {(byte) incarnation},
                "n" + number,
                List.of(new Endpoint("192.0.2." + number, 1), new Endpoint("2001:db8::" + number, 1)),
                incarnation,
                false,
                SignedRecord.newBuilder()
                        .setPayload(
                                reach.writeTo(NodeRecord.newBuilder()).build().toByteString())
                        .build());
    }

    private KnownNode store(int number, Reachability reach) {
        KnownNode node = node(number, reach, 1);
        directory.accept(node);
        return node;
    }

    private DialSchedule schedule(Endpoint... bootstraps) {
        PeerConfig config = PeerRecipe.bestResponse(2).config();
        LostMembers lost = new LostMembers(directory, data, TestClock.of(() -> 0, 0, () -> nanos), config);
        DialTargets targets = new DialTargets(
                directory, links, lost, List.of(bootstraps), (entry, doubtful) -> List.of(entry), config);
        return new DialSchedule(
                directory,
                links,
                lost,
                targets,
                () -> nanos,
                new Random(1),
                new DialSchedule.Actions(local -> {}, link -> {}, node -> {}));
    }

    private RosterSender roster(DialSchedule schedule) {
        return new RosterSender(directory, schedule::findContact, (frame, reason) -> dropped.add(frame.kind()));
    }

    /** Lets seconds pass in which every dial fails, and returns the names of the dialled nodes. */
    private List<String> dialled(DialSchedule schedule, int seconds) {
        List<String> names = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            schedule.poll();
            while (!links.dials.isEmpty()) {
                FakeLinks.Dial dial = links.dials.remove();
                names.add(dial.callee().node().name());
                dial.result().done(null);
            }
        }
        return names;
    }

    @Test
    void aKnownMemberIsDialledAtAllItsAddresses() throws InterruptedException {
        KnownNode member = store(1, Reachability.OPEN);
        DialSchedule schedule = schedule(member.endpoint());
        roster(schedule).send(OutgoingFrame.of(new byte[1], "join"));
        links.dials.remove().result().done(null);
        assertEquals(List.of("join"), dropped);
        schedule.poll();
        try (AddressBook book = new AddressBook(new DnsCache(InetAddress::getAllByName), null)) {
            assertEquals(
                    member.endpoints().stream().map(Endpoint::resolve).toList(),
                    links.dials.remove().callee().addresses(book, directory.self()));
        }
    }

    @Test
    void whenOneSeedFailsTheOthersAreDialledAtOnceAndTheFramesWaitInOrder() {
        DialSchedule schedule = schedule(IntStream.rangeClosed(1, 8)
                .mapToObj(port -> new Endpoint("lost.example", port))
                .toArray(Endpoint[]::new));
        RosterSender roster = roster(schedule);
        List.of("1", "2").forEach(kind -> roster.send(OutgoingFrame.of(new byte[1], kind)));
        assertEquals(1, links.dials.size());
        links.dials.remove().result().done(null);
        assertEquals(
                7, links.dials.stream().map(FakeLinks.Dial::callee).distinct().count());

        links.dials.remove().result().done(null);
        FakeLinks.Link link = links.connect(1, store(1, Reachability.OPEN));
        links.dials.removeLast().result().done(link);
        assertEquals(List.of("1", "2"), link.sent(), "without waiting for the silent addresses");
        links.dials.forEach(dial -> dial.result().done(null));
        roster.send(OutgoingFrame.of(new byte[1], "3"));
        assertEquals(List.of("1", "2", "3"), link.sent());
    }

    @Test
    void aNameWithManyAddressesCrowdsOutNeitherAnotherFamilyNorAnotherEndpoint() throws Exception {
        DnsCache.Resolver resolver = host -> {
            InetAddress[] all = new InetAddress[20];
            Arrays.setAll(all, i -> literal(i < 19 ? "198.51.100." + i : "2001:db8::7"));
            return all;
        };
        List<Endpoint> endpoints = List.of(new Endpoint("many.invalid", 1), new Endpoint("192.0.2.1", 1));
        KnownNode node = new KnownNode(
                new GlobalId(1, 1),
                new byte[32],
                new byte[32],
                "n1",
                endpoints,
                1,
                false,
                SignedRecord.getDefaultInstance());
        try (AddressBook book = new AddressBook(new DnsCache(resolver), null)) {
            book.names().await("many.invalid", Await.DEADLINE);
            List<InetSocketAddress> wanted =
                    List.of(new InetSocketAddress("192.0.2.1", 1), new InetSocketAddress("2001:db8::7", 1));
            assertTrue(book.toCall(node).containsAll(wanted));
            assertTrue(book.forDatagrams(node).containsAll(wanted));
        }
    }

    private static InetAddress literal(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aRestartedFounderAsksTheFirstMemberThatConnectsForTheOthers() {
        KnownNode laptop = store(1, HIDDEN);
        RosterSender roster = roster(schedule());
        roster.send(OutgoingFrame.of(new byte[1], "join"));
        FakeLinks.Link link = links.connect(1, laptop);
        roster.connected(link);
        roster.connected(link);
        assertEquals(List.of("join"), link.sent());
    }

    @Test
    void aHiddenNodeDialsItsLastMemberEveryTwoSecondsHoweverLongItIsAway() {
        directory.renew(node(0, HIDDEN, 1));
        links.connect(1, store(1, Reachability.OPEN));
        store(2, Reachability.OPEN);
        DialSchedule schedule = schedule();
        assertEquals(List.of(), dialled(schedule, 10));
        links.open.clear();
        assertEquals(Set.of("n1", "n2"), new HashSet<>(dialled(schedule, 3600)));
        List<String> minute = dialled(schedule, 60);
        assertEquals(30, Collections.frequency(minute, "n1"));
        assertEquals(2, Collections.frequency(minute, "n2"));
    }

    @Test
    void aRestartedOpenNodeTriesAllStoredOpenMembersAndThenSlowsDown() {
        for (int number = 1; number <= 20; number++) {
            store(number, number <= 16 ? Reachability.OPEN : HIDDEN);
        }
        DialSchedule schedule = schedule();
        assertEquals(16, new HashSet<>(dialled(schedule, 4)).size());
        assertEquals(16, new HashSet<>(dialled(schedule, 30)).size());
        assertTrue(dialled(schedule, 60).size() <= 10);
    }

    private static List<Member> listing(KnownNode node, Member.State state) {
        return List.of(new Member(node.id().toString(), node.name(), "", state, false, -1, -1, "none"));
    }

    private static List<String> states(List<Member> members) {
        return members.stream()
                .map(one -> one.name() + " " + one.state().label())
                .toList();
    }

    @Test
    void aMemberThatConnectsHasItsNameBeforeThePeerListsIt() {
        KnownNode laptop = store(1, HIDDEN);
        store(2, HIDDEN);
        store(3, HIDDEN);
        Sightings sightings = new Sightings(directory, false, () -> nanos);
        assertEquals(List.of(), sightings.addTo(List.of()), "a stored record alone may be years old");
        sightings.seen(laptop.id());
        assertEquals(List.of("n1 alive"), states(sightings.addTo(List.of())));
        assertTrue(sightings.isCatchingUp());
        sightings.listed(new int[] {2});
        assertFalse(sightings.isCatchingUp());
        assertEquals(Set.of("n1 alive", "n2 alive"), Set.copyOf(states(sightings.addTo(List.of()))));
        nanos += TimeUnit.MINUTES.toNanos(1);
        assertEquals(List.of(), sightings.addTo(List.of()));
    }

    @Test
    void onlyANewIncarnationOutdatesADeparture() {
        KnownNode server = store(1, Reachability.OPEN);
        Sightings sightings = new Sightings(directory, false, () -> nanos);
        List<Member> left = listing(server, Member.State.LEFT);
        sightings.seen(server.id());
        sightings.renewed(server, server);
        assertEquals(left, sightings.addTo(left));
        sightings.renewed(server, node(1, Reachability.OPEN, 2));
        assertEquals(List.of("n1 alive"), states(sightings.addTo(left)));
        sightings.forgetListed(listing(server, Member.State.ALIVE));
        assertEquals(left, sightings.addTo(left), "it has left a second time");
    }

    @Test
    void aHiddenNodeRemembersItsLastVias() throws IOException {
        Reachability hidden = Reachability.hidden(List.of(new GlobalId(1, 1)));
        StoredReach stored = new StoredReach(data);
        stored.save(hidden);
        stored.save(HIDDEN);
        assertEquals(hidden, new StoredReach(data).get());
        stored.save(Reachability.OPEN);
        assertEquals(Reachability.OPEN, new StoredReach(data).get());
        Files.writeString(data.resolve("reach"), "damaged");
        assertEquals(Reachability.OPEN, new StoredReach(data).get());
    }
}
