package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.address.DnsCache;
import egoist.node.rig.Effort;
import egoist.node.transport.CallRig.Member;
import egoist.node.transport.member.AddressBook;
import egoist.node.transport.member.DiallablePairs.Approach;
import egoist.node.transport.member.Reachability;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.StreamPong;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks how a node decides to reach open and hidden members, and at which addresses. */
class ReachTest {
    private final CallRig rig = new CallRig();
    private final Member vps = rig.add();
    private final Member laptop = rig.add().hide(vps);
    private final Member nas = rig.add().hide(vps);

    private Approach approach() {
        return laptop.reach.approach(nas.self());
    }

    private void dial(boolean connects) {
        assertEquals(Approach.DIAL, approach());
        laptop.reach.tried(nas.self(), Approach.DIAL, connects);
    }

    private void assertPause(long seconds) {
        rig.advanceSeconds(seconds - 1);
        assertEquals(Approach.NONE, approach());
        assertTrue(laptop.reach.isCutOff(nas.self()));
        rig.advanceSeconds(1);
    }

    @Test
    void openMembersAreDialledAndHiddenOnesCallBack() {
        assertEquals(Approach.DIAL, laptop.reach.approach(vps.self()));
        assertEquals(Approach.CALL_BACK, rig.add().reach.approach(nas.self()));
        assertEquals(Approach.DIAL, nas.reach.approach(nas.self()));
        assertFalse(vps.reach.needsRelay(nas.id));
    }

    /** One attempt is made each second, while the firewall and the records change at random. */
    @Test
    void aPairFindsTheApproachThatWorksWhateverItsRecordsState() {
        for (int seed = 0; seed < Effort.cases(200, 20_000); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            laptop.reach.forget(nas.id);
            for (int change = 0; change < 8; change++) {
                for (Member member : List.of(laptop, nas)) {
                    member.publish(random.nextBoolean() ? Reachability.OPEN : Reachability.hidden(List.of(vps.id)));
                }
                Set<Approach> working = EnumSet.of(Approach.DIAL, Approach.CALL_BACK);
                working.removeIf(approach -> random.nextBoolean());
                boolean answersPings = random.nextBoolean();
                for (int left = 15 + random.nextInt(60); left > 0; left--) {
                    attempt(working, answersPings);
                }
                assertEquals(!working.isEmpty(), working.contains(approach()), "seed " + seed);
                assertEquals(working.isEmpty(), laptop.reach.isApart(nas.id), "seed " + seed);
            }
        }
    }

    private void attempt(Set<Approach> working, boolean answersPings) {
        if (working.contains(approach())) {
            laptop.reach.tried(nas.self(), approach(), true);
        } else {
            laptop.reach.failed(nas.self(), approach());
        }
        rig.advanceSeconds(1);
        Approach trial = laptop.reach.dueTrial(nas.self(), answersPings);
        if (trial != Approach.NONE) {
            laptop.reach.tried(nas.self(), trial, working.contains(trial));
        }
    }

    @Test
    void anOpenMemberIsDialledAgainWhenItsFirewallHasGone() {
        nas.publish(Reachability.OPEN);
        for (int second = 0; second < 3600; second++) {
            attempt(Set.of(Approach.CALL_BACK), true);
            assertEquals(Approach.CALL_BACK, approach());
        }
        rig.advanceSeconds(600);
        attempt(Set.of(Approach.CALL_BACK, Approach.DIAL), true);
        assertEquals(Approach.DIAL, approach());
    }

    @Test
    void twoHiddenMembersTryOnceAndThenRarely() {
        assertTrue(laptop.reach.isUnproven(nas.self()));
        assertFalse(laptop.reach.needsRelay(nas.id));
        for (long pause = 600; pause <= 2400; pause *= 2) {
            dial(false);
            laptop.reach.tried(nas.self(), Approach.DIAL, false);
            assertTrue(laptop.reach.needsRelay(nas.id));
            assertPause(pause);
        }
    }

    @Test
    void aNewAddressEndsThePause() {
        dial(false);
        nas.publish(nas.self().reach(), "198.51.100.1");
        dial(false);
        laptop.publish(laptop.self().reach(), "198.51.100.2");
        dial(true);
        assertFalse(laptop.reach.isUnproven(nas.self()));
    }

    @Test
    void anOutageOnTheLanIsRetriedSoon() {
        dial(true);
        for (long pause : new long[] {1, 2, 4, 8, 16, 30, 30}) {
            dial(false);
            assertPause(pause);
        }
        laptop.reach.accepted(nas.self());
        assertFalse(laptop.reach.needsRelay(nas.id));
    }

    @Test
    void aConnectionToAnAddressThatTwoMembersHaveDoesNotShowThatEitherIsWithinReach() {
        Member far = rig.add();
        vps.reach.tried(far.self(), Approach.DIAL, false);
        vps.reach.tried(far.self(), Approach.CALL_BACK, false);
        Member near = rig.add().publish(Reachability.OPEN, far.self().endpoint().host());
        vps.reach.accepted(far.self());
        assertTrue(vps.reach.isApart(far.id));
        near.publish(Reachability.OPEN, "198.51.100.1");
        vps.reach.accepted(far.self());
        assertFalse(vps.reach.isApart(far.id));
    }

    @Test
    void aHiddenMemberThatCanDialThisOneCallsBack() {
        dial(false);
        laptop.reach.tried(nas.self(), Approach.CALL_BACK, true);
        assertEquals(Approach.CALL_BACK, approach());
        assertFalse(laptop.reach.needsRelay(nas.id));
    }

    @Test
    void theSourceOfAPingIsPingedButNeverDialled() throws InterruptedException {
        InetSocketAddress advertised = nas.self().endpoint().resolve();
        InetSocketAddress mapped = new InetSocketAddress("198.51.100.1", 40_000);
        try (AddressBook book = new AddressBook(new DnsCache(InetAddress::getAllByName), null)) {
            book.heardFrom(nas.self(), mapped);
            assertEquals(List.of(mapped, advertised), book.forDatagrams(nas.self()));
            assertNull(book.confirmed(nas.self()));
            book.answered(nas.self(), mapped);
            book.heardFrom(nas.self(), new InetSocketAddress("203.0.113.1", 1));
            assertEquals(List.of(mapped), book.forDatagrams(nas.self()), "a replay from elsewhere changes nothing");
            assertEquals(List.of(advertised), book.toCall(vps.self(), nas.self()));
            laptop.publish(laptop.self().reach(), nas.self().endpoint().host());
            assertEquals(List.of(), book.toCall(laptop.self(), nas.self()), "the same private address on another LAN");
        }
    }

    @Test
    void onlyViasReportTheUdpAddress() {
        StreamPong pong = StreamPong.newBuilder()
                .setSeenAddress(ByteString.copyFrom(new byte[] {(byte) 203, 0, 113, 1}))
                .setSeenPort(40_000)
                .build();
        nas.reach.observed(laptop.id, pong);
        assertEquals(List.of(), nas.reach.observedAddresses());
        nas.reach.observed(vps.id, pong);
        assertEquals(List.of(new InetSocketAddress("203.0.113.1", 40_000)), nas.reach.observedAddresses());
        nas.reach.observed(vps.id, pong.toBuilder().setSeenPort(70_000).build());
        assertEquals(List.of(), nas.reach.observedAddresses());
    }

    @Test
    void malformedAndSurplusViasAreIgnored() {
        NodeRecord.Builder record =
                NodeRecord.newBuilder().setReach(NodeRecord.Reach.HIDDEN).addVia(ByteString.copyFromUtf8("short"));
        List.of(vps, vps, laptop, nas).forEach(via -> record.addVia(ByteString.copyFrom(via.id.bytes())));

        assertEquals(Reachability.hidden(List.of(vps.id, laptop.id)), Reachability.of(record.build()));
    }
}
