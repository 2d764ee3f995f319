package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.StrongConnectivity;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.SeeksAllPaths;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.LinkAcceptance;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.RingDonation;
import egoist.protocol.policy.runtime.RingSetting;
import java.util.Arrays;

/**
 * Keeps the overlay connected when the links that the peers choose for themselves would leave some peer unreachable.
 * This class decides which of the following kinds of link this peer opens for that purpose:
 *
 * <ul>
 *   <li>A ring link leads to the next peer in a circular order of all peers, so the ring links together connect
 *       everyone. This class adds the ring link to the peer's chosen links, using {@link RingDonation}.
 *   <li>A rescue link leads directly to one unreachable peer. {@link RescueLinks} computes these links.
 * </ul>
 */
final class ConnectingLinks {
    private final int self;
    private final PeerContext context;
    private final Environment environment;
    private final Links links;
    private final View view;
    private boolean enabled;

    /** Whether some member's announcement is missing because there is no path to that member. */
    private boolean announcementOverdue;

    /** With delayed repair, a peer follows the papers until it has had to open a rescue link. */
    private boolean keepsPaths;

    ConnectingLinks(PeerContext context, Links links, View view) {
        this.self = context.id();
        this.context = context;
        this.environment = context.environment();
        this.links = links;
        this.view = view;
        readPolicy();
    }

    /** Must be called when the policy changes. */
    void readPolicy() {
        boolean immediate = context.config().rewiring().repair() == PeerConfig.Repair.IMMEDIATE;
        // Best response links to unreachable members by itself, but not before its next decision.
        boolean covered = hasRing() || (immediate && isBestResponse(context.ownPolicy()));
        enabled = covered && context.config().rewiring().epochMicros() > 0;
        keepsPaths = enabled && immediate;
    }

    private static boolean isBestResponse(WiringPolicy policy) {
        return !RingSetting.isSet(policy) && PolicyDecorator.unwrap(policy) instanceof SeeksAllPaths;
    }

    /** Returns whether this peer opens rescue links. */
    boolean enabled() {
        return enabled;
    }

    /** Returns whether this peer keeps a link that its policy drops, if that link is the last path to some member. */
    boolean keepsPaths() {
        return keepsPaths;
    }

    void rescueOpened() {
        keepsPaths = true;
    }

    void announcementOverdue(boolean overdue) {
        announcementOverdue = overdue;
    }

    boolean hasRing() {
        return LinkAcceptance.donates(context.policy(), self);
    }

    boolean bothWays() {
        return context.policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /** Returns whether only a cycle can connect the overlay, because each peer has a single one-way link. */
    boolean needsCycle() {
        return context.degree() == 1 && !bothWays();
    }

    RescueLinks rescues(WiringProblem problem) {
        int[] inbound = Arrays.stream(links.incomingIds())
                .filter(neighbour -> environment.facts().carriesBack(neighbour, bothWays()))
                .toArray();
        return new RescueLinks(problem, inbound, hasRing());
    }

    /**
     * Applies the ring rule (EGOIST, CoNEXT 2008, section 3.2). If the links that peers chose for themselves do not
     * make the overlay strongly connected, this peer replaces its most expensive link with a donated link to its
     * successor on the ring of ids. The test ignores donated links, so that all peers with the same view reach the
     * same result. A donated link is kept as long as the successor stays the same.
     */
    Wiring withRing(WiringProblem problem, Wiring chosen, Wiring answer) {
        if (!hasRing()) {
            return answer;
        }
        int successor = RingDonation.successor(problem);
        boolean given = successor >= 0 && donatedTo(successor, chosen);
        // A newcomer's announcement is worth waiting for, but one from another part of a split overlay never arrives.
        boolean informed = announcementOverdue || view.isComplete(problem);
        return given || (informed && !connected(problem, answer)) ? RingDonation.donate(problem, answer) : answer;
    }

    private static boolean donatedTo(int neighbour, Wiring chosen) {
        for (int i = 0; i < chosen.size(); i++) {
            if (chosen.neighbour(i) == neighbour) {
                return chosen.donated(i);
            }
        }
        return false;
    }

    private boolean connected(WiringProblem problem, Wiring answer) {
        Overlay selfish = view.selfish(problem.members(), problem.overlay().peers());
        selfish.clear(self);
        for (int i = 0; i < answer.size(); i++) {
            if (answer.neighbour(i) < selfish.peers()) {
                selfish.add(self, answer.neighbour(i), 0);
            }
        }
        return new StrongConnectivity()
                .stronglyConnected(selfish, LinkAcceptance.reachable(context.policy(), problem.members()));
    }
}
