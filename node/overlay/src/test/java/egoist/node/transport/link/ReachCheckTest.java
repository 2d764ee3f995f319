package egoist.node.transport.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.transport.CallRig;
import egoist.node.transport.CallRig.Member;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.member.Reachability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the detection of a hidden node on a virtual clock. */
class ReachCheckTest implements ReachCheck.NodeState {
    /** The seconds that a checker dials before it reports a failure. */
    private static final int DIAL_SECONDS = 4;

    private final CallRig rig = new CallRig();
    private final Member node = rig.add();
    private final ReachCheck check = new ReachCheck(node.requests, this);
    private final Map<Member, Result> results = new LinkedHashMap<>();
    private final List<ReachCheck.Checker> checkers = new ArrayList<>();
    private final List<Integer> askedAt = new ArrayList<>();
    private boolean refused;
    private boolean hidden;
    private int second;

    enum Result {
        ARRIVES,
        FAILS,
        NOTHING
    }

    @Override
    public List<ReachCheck.Checker> checkers() {
        return checkers;
    }

    @Override
    public List<Endpoint> endpoints() {
        return node.self().endpoints();
    }

    @Override
    public void updateEndpoints() {
        askedAt.add(second);
    }

    @Override
    public boolean refusedRecently() {
        return refused;
    }

    private void connect(int count, Result result, boolean outside) {
        for (int i = 0; i < count; i++) {
            Member checker = rig.add();
            node.wire(checker);
            results.put(checker, result);
            checkers.add(new ReachCheck.Checker(checker.id, outside, false));
        }
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            rig.advanceSeconds(1);
            second++;
            hidden = check.poll(rig.nanos);
            results.forEach(this::act);
        }
    }

    private void act(Member checker, Result result) {
        if (checker.calls.isEmpty()
                || (result == Result.FAILS && second < askedAt.get(askedAt.size() - 1) + DIAL_SECONDS)) {
            return;
        }
        CallRig.Call call = checker.calls.remove(0);
        call.done().run();
        if (result == Result.ARRIVES) {
            node.requests.requestOf(checker.answer(call)).answer(null);
        } else if (result == Result.FAILS) {
            checker.requests
                    .frames(
                            node.self(),
                            ProbeRecord.CHECK_FAILED,
                            call.request().t1())
                    .forEach(checker.wire(node)::send);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3,0,0,false",
        "2,1,0,false",
        "1,2,0,true",
        "0,3,0,true",
        "0,1,0,true",
        "1,1,0,true",
        "0,1,2,true",
        "1,0,2,false",
        "0,0,3,false"
    })
    void theMajorityOfResultsDecidesWithinTenSeconds(int arrive, int fail, int silent, boolean expected) {
        connect(arrive, Result.ARRIVES, false);
        connect(fail, Result.FAILS, false);
        connect(silent, Result.NOTHING, false);
        run(4);
        assertFalse(hidden, "a node counts as open until it is checked");
        run(3);
        assertEquals(expected, hidden);
    }

    @Test
    void theVerdictIsConfirmedAfterAMinuteAndThenEveryTenMinutes() {
        connect(5, Result.FAILS, true);
        run(1);
        assertEquals(
                3,
                results.keySet().stream()
                        .filter(checker -> !checker.calls.isEmpty())
                        .count());
        run(699);
        assertEquals(List.of(1, 66, 671), askedAt);
    }

    @Test
    void aNewAddressIsCheckedAtOnce() {
        connect(1, Result.FAILS, true);
        run(100);
        assertTrue(hidden);
        results.replaceAll((checker, result) -> Result.ARRIVES);
        node.publish(Reachability.OPEN, "198.51.100.1");
        run(2);
        assertFalse(hidden);
    }

    @Test
    void aLateCallIsExpectedForHalfAMinuteButDecidesNothing() {
        connect(2, Result.ARRIVES, true);
        List<Member> slow = List.copyOf(results.keySet());
        results.clear();
        connect(1, Result.FAILS, true);
        run(10);
        List<ProbeRecord> late = slow.stream()
                .flatMap(checker -> checker.calls.stream().map(checker::answer))
                .toList();
        assertEquals(2, late.size());
        assertTrue(node.requests.requestOf(late.get(0)).answer(null));
        run(25);
        assertTrue(hidden);
        assertTrue(node.requests.expectsAnswer());
        run(5);
        assertFalse(node.requests.expectsAnswer());
        assertNull(node.requests.requestOf(late.get(1)));
    }

    @Test
    void anOutageKeepsTheVerdict() {
        connect(1, Result.FAILS, true);
        run(10);
        results.replaceAll((checker, result) -> Result.NOTHING);
        run(1000);
        assertTrue(hidden);
    }

    @Test
    void membersOnTheSameLanDoNotOutvoteOneOutside() {
        connect(4, Result.ARRIVES, false);
        run(100);
        assertFalse(hidden);
        connect(1, Result.FAILS, true);
        run(7);
        assertTrue(hidden);
    }

    @Test
    void aNodeAtItsConnectionLimitIsNotHidden() {
        connect(3, Result.FAILS, true);
        refused = true;
        run(100);
        assertFalse(hidden);
    }
}
