package egoist.protocol.partialview;

import egoist.protocol.message.LinkOpen;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the requests for links while a real node runs the policy's rule for in-links on another thread. The node's
 * answer names a request only by the requester's id in the problem, and may come twice if the rule is slow.
 */
final class PendingScreens {
    /** Strangers take so many ids in turn, so that a late answer is not taken for that to a later request. */
    private static final int STRANGERS_IDS = 64;

    /**
     * @param requester the peer that has asked for a link; negative in a review
     * @param request null in a review, and in a second answer
     * @param closed the peers whose in-links the rule closes
     */
    record Verdict(int requester, @Nullable LinkOpen request, int[] closed) {}

    /** @param peers the peer of each id of the problem; null if those are the peers' own ids */
    private record Screen(int requester, int @Nullable [] peers) {
        int peer(int id) {
            return peers == null ? id : id < peers.length ? peers[id] : -1;
        }
    }

    private final PartialPeerContext self;
    private final Map<Integer, Screen> screens = new HashMap<>();
    private final Map<Integer, LinkOpen> requests = new HashMap<>();
    private int turn;

    PendingScreens(PartialPeerContext self) {
        this.self = self;
    }

    void hold(int requester, LinkOpen request) {
        requests.put(requester, request);
    }

    /** Moves a requester without a lasting id to the next of the strangers' ids. Those below {@code lasting} last. */
    int[] apart(int[] peers, int requester, int lasting) {
        if (requester < 0 || Arrays.stream(peers, lasting, peers.length).noneMatch(peer -> peer == requester)) {
            return peers;
        }
        int id = (peers.length / STRANGERS_IDS + 1) * STRANGERS_IDS + turn;
        turn = (turn + 1) % STRANGERS_IDS;
        int[] moved = new int[id + 1];
        Arrays.setAll(moved, at -> at < peers.length && peers[at] != requester ? peers[at] : -1);
        moved[id] = requester;
        return moved;
    }

    void pose(WiringProblem problem, int requesterId, int requester, int @Nullable [] peers) {
        screens.put(requesterId, new Screen(requester, peers));
        self.environment.screen(problem, requesterId);
    }

    Verdict answered(int requesterId, Wiring closed) {
        Screen screen = screens.get(requesterId);
        if (screen == null) {
            return new Verdict(-1, null, PartialPeerContext.NO_PEERS);
        }
        int[] peers = Arrays.stream(closed.toArray()).map(screen::peer).toArray();
        return new Verdict(screen.requester, requests.remove(screen.requester), peers);
    }
}
