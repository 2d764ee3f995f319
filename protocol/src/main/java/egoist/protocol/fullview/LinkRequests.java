package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Decides whether this peer accepts a link that another peer asks to open to it. If the neighbour selection policy has
 * an {@link InLinkRule}, that rule may refuse the request, or close other incoming links to make room. A request that
 * the rule does not refuse goes to {@link LinkHandshakes}, which accepts it unless the peer already has its maximum number of
 * incoming links.
 */
final class LinkRequests {
    private final PeerContext context;
    private final Environment environment;
    private final RandomGenerator random;
    private final LinkHandshakes handshakes;
    private final OwnFacts facts;
    private final Rewirer rewirer;

    /** The digest of each request for which the driver is running the rule, by requester. */
    private final TreeMap<Integer, Long> waiting = new TreeMap<>();

    LinkRequests(PeerContext context, LinkHandshakes handshakes, OwnFacts facts, Rewirer rewirer) {
        this.context = context;
        this.environment = context.environment();
        this.random = context.random();
        this.handshakes = handshakes;
        this.facts = facts;
        this.rewirer = rewirer;
    }

    void onLinkOpen(int from, LinkOpen open) {
        InLinkRule rule = context.ownPolicy().inLinkRule();
        if (rule == null
                || open.donated()
                || handshakes.hasChosenThis(from)
                || environment.facts().isFirstLink(from)) {
            handshakes.onLinkOpen(from, open);
        } else if (waiting.put(from, open.digest()) == null) {
            ask(rule, from);
        }
    }

    /** Lets a policy that has declared a review close in-links after a decision. */
    void review() {
        WiringPolicy own = context.ownPolicy();
        InLinkRule rule = own.inLinkRule();
        if (rule != null && own.reads(context.degree()).has(Reads.Input.REVIEW)) {
            ask(rule, InLinkRule.NO_REQUEST);
        }
    }

    private void ask(InLinkRule rule, int requester) {
        WiringProblem problem = facts.request(requester, rewirer.memory(), random.nextLong());
        if (!environment.screen(problem, requester)) {
            screened(requester, Wiring.of(rule.close(problem, requester)));
        }
    }

    /** Closes in-links and answers a request. If that was already accepted, the rule was late, and may still close it. */
    void screened(int requester, Wiring closed) {
        Long digest = waiting.remove(requester);
        if (digest == null && requester != InLinkRule.NO_REQUEST && !handshakes.linksHere(requester)) {
            return;
        }
        for (int peer : closed.toArray()) {
            handshakes.evict(peer);
        }
        if (digest != null && closed.contains(requester)) {
            handshakes.refuse(requester);
        } else if (digest != null) {
            handshakes.onLinkOpen(requester, new LinkOpen(false, digest));
        }
    }
}
