package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.WiringProblem;
import egoist.sim.network.Proximity;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Collects the nearest peers for one of the {@link Shortlists}, in the deciding peer's order of preference. */
final class NearestPeers implements Proximity.Nearest {
    private final WiringProblem problem;
    private final IntUnaryOperator delayTo;
    private final IntPredicate hasRoom;
    private final IntPredicate skippable;
    private final int[] peers;
    private final int[] delays;
    private final IntStream.Builder passedOver = IntStream.builder();
    private int count;

    /** @param skippable whether the policy may skip a peer, which is then listed without counting */
    NearestPeers(
            WiringProblem problem, int wanted, IntUnaryOperator delayTo, IntPredicate hasRoom, IntPredicate skippable) {
        this.problem = problem;
        this.delayTo = delayTo;
        this.hasRoom = hasRoom;
        this.skippable = skippable;
        this.peers = new int[wanted];
        this.delays = new int[wanted];
    }

    @Override
    public int worst() {
        return count < peers.length ? Integer.MAX_VALUE : delays[count - 1];
    }

    @Override
    public void offer(int peer) {
        int delay = peer == problem.self() ? PathAlgebra.NO_LINK : delayTo.applyAsInt(peer);
        if (delay == PathAlgebra.NO_LINK || !isNearEnough(peer, delay) || !hasRoom.test(peer)) {
            return;
        }
        if (skippable.test(peer)) {
            passedOver.add(peer);
            return;
        }
        count = Math.min(count + 1, peers.length);
        int at = count - 1;
        for (; at > 0 && precedes(peer, delay, at - 1); at--) {
            peers[at] = peers[at - 1];
            delays[at] = delays[at - 1];
        }
        peers[at] = peer;
        delays[at] = delay;
    }

    /** Returns the nearest peers, and the skippable ones among them. Call it once. */
    int[] result() {
        IntStream nearer = passedOver.build().filter(peer -> isNearEnough(peer, delayTo.applyAsInt(peer)));
        return IntStream.concat(Arrays.stream(peers, 0, count), nearer).toArray();
    }

    private boolean isNearEnough(int peer, int delay) {
        return count < peers.length || precedes(peer, delay, count - 1);
    }

    private boolean precedes(int peer, int delay, int at) {
        return delay == delays[at] ? problem.tieOrder(peer) < problem.tieOrder(peers[at]) : delay < delays[at];
    }
}
