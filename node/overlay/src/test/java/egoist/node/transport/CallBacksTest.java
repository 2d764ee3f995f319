package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.transport.CallRig.Member;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.member.Reachability;
import egoist.node.wire.LinkEnvelope;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sends call-back requests between nodes without sockets or threads. */
class CallBacksTest {
    private final CallRig rig = new CallRig();
    private final Member caller = rig.add();
    private final Member first = rig.add();
    private final Member second = rig.add();
    private final Member nas = rig.add().hide(first, second);

    private CallRequests.Request request() {
        CallRequests.Request request = caller.requests.open(nas.id, ProbeRecord.CALL_FOR_HOP);
        request.send(false);
        return request;
    }

    private OutgoingFrame frame(Member from) {
        return from.requests.frames(nas.self(), ProbeRecord.CALL_FOR_HOP, 7).get(0);
    }

    @Test
    void aRequestThroughBothViasCausesOneCall() {
        request();
        assertEquals(1, nas.calls.size());
        assertEquals(caller.self(), nas.calls.get(0).caller());
        assertEquals(List.of(), nas.rejected);
        for (Member via : List.of(first, second)) {
            assertEquals(
                    List.of(LinkEnvelope.BodyCase.RECORDS, LinkEnvelope.BodyCase.CALL_ME),
                    via.wire(nas).sent.stream().map(LinkEnvelope::getBodyCase).toList());
        }
    }

    @Test
    void whenOneViaDiesTheOtherServes() {
        first.stop();
        request();
        assertEquals(1, nas.calls.size());
    }

    @Test
    void aConnectionThatTheNatForgotIsBypassedThroughTheVias() {
        caller.wire(nas).silent = true;
        CallRequests.Request request = request();
        assertEquals(List.of(), first.wire(nas).sent, "an open connection is tried alone at first");
        request.send(true);
        assertEquals(1, nas.calls.size());
    }

    @Test
    void aRequestWithAnyChangedByteIsDropped() {
        caller.wire(nas).silent = true;
        request();
        ByteString record = caller.wire(nas).sent.get(0).getCallMe().getRecord();
        for (int at = 0; at < record.size(); at++) {
            byte[] changed = record.toByteArray();
            changed[at] ^= 1;
            first.wire(nas).send(LinkFrames.callMe(nas.id, changed));
        }
        assertEquals(List.of(), nas.calls);
        assertEquals(ProbeRecord.BYTES, nas.rejected.size());
        assertEquals(
                List.of("call-malformed", "call-forged"),
                nas.rejected.stream().distinct().toList());
    }

    @Test
    void aViaCannotAskInAnotherMembersName() {
        ProbeRecord record = new ProbeRecord(ProbeRecord.CALL_FOR_HOP, caller.id, 1, 1, 0);
        first.wire(nas).send(LinkFrames.callMe(nas.id, record.encode(CallRig.TAG, first.keys.with(nas.self()))));
        assertEquals(List.of("call-forged"), nas.rejected);
        assertEquals(List.of(), nas.calls);
    }

    @Test
    void aRepeatedRequestIsDropped() {
        OutgoingFrame frame = frame(caller);
        caller.wire(first).send(frame);
        rig.advanceSeconds(600);
        first.wire(nas).send(frame);
        assertEquals(List.of("call-repeated"), nas.rejected);
        assertEquals(1, nas.calls.size());
    }

    @Test
    void aViaForwardsOnlyItsSendersRequestsAndOnlyOverOpenConnections() {
        second.wire(first).send(frame(caller));
        assertEquals(List.of("call-forged"), first.rejected);
        Member stranger = rig.add();
        caller.wire(stranger).send(frame(caller));
        assertEquals(List.of(), stranger.rejected);
        nas.stop();
        caller.wire(second).send(frame(caller));
        assertEquals(List.of("call-no-connection"), second.rejected);
        assertEquals(List.of(), nas.calls);
    }

    @Test
    void anOpenMemberIsAskedThroughAConnectedMember() {
        nas.publish(Reachability.OPEN);

        caller.wire(first);
        request();
        assertEquals(1, nas.calls.size());
    }

    @Test
    void aMemberWhoseViasAreOutOfReachIsAskedByDatagram() {
        first.stop();
        second.stop();
        nas.receivesDatagrams = true;
        request().send(true);
        assertEquals(1, nas.calls.size());
    }

    @Test
    void aFloodGetsThirtyTwoPendingCallsAndDoesNotAffectOtherCallers() {
        caller.wire(nas);
        for (int i = 0; i < 100; i++) {
            request();
        }
        assertEquals(32, nas.calls.size());
        assertEquals(Collections.nCopies(68, "call-rate"), nas.rejected);
        first.wire(nas).send(frame(first));
        assertEquals(33, nas.calls.size());

        CallRequests.Request dropped = request();
        nas.calls.get(0).done().run();
        dropped.send(true);
        assertEquals(34, nas.calls.size(), "the next copy of a dropped request is served");
    }

    @Test
    void aFloodOfCallsThatEndAtOnceIsLimitedAtViaAndCallee() {
        for (int i = 0; i < 300; i++) {
            request();
            nas.calls.forEach(call -> call.done().run());
            nas.calls.clear();
        }
        assertEquals(100, first.rejected.size());
        assertEquals(200, nas.rejected.size(), "of the 400 copies that the vias forwarded");
        rig.advanceSeconds(1);
        request();
        assertEquals(1, nas.calls.size());
    }

    @Test
    void anAnswerCountsOnceAndOnlyFromTheCallee() {
        CallRequests.Request request = request();
        CallRig.Call call = nas.calls.get(0);
        assertNull(caller.requests.requestOf(first.answer(call)));
        assertSame(request, caller.requests.requestOf(nas.answer(call)));
        assertTrue(request.answer(null));
        assertNull(caller.requests.requestOf(nas.answer(call)));
        assertFalse(caller.requests.expectsAnswer());
    }
}
