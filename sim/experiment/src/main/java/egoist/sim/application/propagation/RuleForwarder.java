package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.Members;
import egoist.protocol.forwarding.Piece;
import egoist.protocol.forwarding.Pieces;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.TreeRule;
import egoist.protocol.forwarding.dissemination.FixedOverlay;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.random.SplitMix64;
import egoist.sim.application.ApplicationContext;
import egoist.sim.engine.Carriage;
import egoist.sim.group.Group;
import egoist.sim.network.transfer.SendingSettings;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets a pluggable forwarding algorithm ({@link ForwardingRule}), such as gossip, decide to whom each simulated peer
 * passes a broadcast message. The algorithm sees the deciding peer's current neighbours. For all other peers, it sees a
 * fixed snapshot of the overlay's links.
 */
final class RuleForwarder implements Forwarder {
    private final ApplicationContext context;
    private final ForwardingRule rule;
    private final FixedOverlay overlay;
    /** What a rule that plans paths must add to the delay of each hop. */
    private final long hopMicros;

    private final int bytes;
    private final double[] uplinkMbps;
    private final Members members;
    /** The peers that have announced an interest in the messages; null if all have. */
    private final @Nullable BitSet audience;

    private final @Nullable PieceLinks pieceLinks;
    /** Added to the seed, so that each message of a source gets its own random choices. */
    private final long seedOffset;

    /** Creates the forwarder of peers that all want the messages, and that announce their true uplinks. */
    RuleForwarder(
            ApplicationContext context, ForwardingRule rule, double[] uplinkMbps, long validationMicros, int bytes) {
        this(
                context,
                rule,
                uplinkMbps,
                validationMicros,
                bytes,
                peer -> new Topology.Member(uplinkMbps[peer], context.routing().mostRelays() > 0),
                null);
    }

    RuleForwarder(
            ApplicationContext context,
            ForwardingRule rule,
            double[] uplinkMbps,
            long validationMicros,
            int bytes,
            IntFunction<Topology.Member> announced,
            @Nullable BitSet audience) {
        this.context = context;
        this.rule = rule;
        this.hopMicros = rule.needsOverlay() ? validationMicros : 0;
        this.bytes = bytes;
        this.uplinkMbps = uplinkMbps;
        this.members = Members.of(context.present(), context.stakes(), uplinkMbps);
        this.audience = audience;
        this.seedOffset = 0;
        Overlay links = context.inDelay();
        Arrays.setAll(links.costs(), link -> cost(links.costs()[link]));
        this.overlay = new FixedOverlay(
                audience != null && rule instanceof TreeRule tree ? tree.prunedTo(audience) : rule,
                Topology.of(links).withMembers(announced),
                context.seed());
        this.pieceLinks = rule.pieces() == null
                ? null
                : new PieceLinks(
                        links.peers(),
                        overlay::neighbours,
                        rule.meshDegree() > 0,
                        context.groups().peersWith(Group::acceptsLinks, links.peers()));
    }

    /**
     * Creates the forwarder for one message. {@code earlier} is the number of messages that its source has published
     * before.
     */
    RuleForwarder(RuleForwarder shared, long earlier) {
        this.context = shared.context;
        this.rule = shared.rule;
        this.hopMicros = shared.hopMicros;
        this.bytes = shared.bytes;
        this.uplinkMbps = shared.uplinkMbps;
        // {@code Members} caches the random draws of one message, so each message needs its own instance.
        this.members = Members.of(context.present(), context.stakes(), uplinkMbps);
        this.audience = shared.audience;
        this.seedOffset = earlier << Integer.SIZE;
        this.overlay = shared.overlay;
        this.pieceLinks = shared.pieceLinks;
    }

    private int cost(int delay) {
        return (int)
                Math.min(Topology.additiveCost(PathAlgebra.ADDITIVE, delay) + hopMicros, PathAlgebra.MAX_LINK_COST);
    }

    @Override
    public Forwarding forward(int peer, int source, int sender, int[] neighbours) {
        return forward(peer, source, sender, neighbours, null);
    }

    /**
     * As on real nodes, a peer that has not subscribed gets a message only from a rule that knows the overlay, and only
     * to relay it.
     */
    Forwarding forward(int peer, int source, int sender, int[] neighbours, @Nullable Piece piece) {
        Forwarding chosen = decide(peer, source, sender, neighbours, piece);
        BitSet interested = audience;
        if (interested == null) {
            return chosen;
        }
        return new Forwarding(
                Arrays.stream(chosen.push())
                        .filter(to -> rule.needsOverlay() || interested.get(to))
                        .toArray(),
                Arrays.stream(chosen.notice()).filter(interested::get).toArray(),
                chosen.tag());
    }

    /**
     * The extra receivers of a source, besides its neighbours, get a notice if the rule sends only notices, and
     * otherwise the message. A rule that may send to any member has no extra receivers.
     */
    private Forwarding decide(int peer, int source, int sender, int[] neighbours, @Nullable Piece piece) {
        long seed = SplitMix64.mix(context.seed()) + source + seedOffset;
        FixedOverlay.Neighbours current =
                overlay.neighbours(peer, neighbours, to -> cost(context.delays().cost(peer, to, context.atMicros())));
        Forwarding chosen = overlay.forward(peer, current, source, sender, bytes, seed, piece);
        if (peer != source
                || (piece != null && (piece.direct() || chosen.push().length + chosen.notice().length == 0))) {
            return chosen;
        }
        int[] outburst = Propagation.outburst(context, source);
        return chosen.push().length == 0 && chosen.notice().length > 0
                ? new Forwarding(
                        chosen.push(), Forwarder.withOutburst(chosen.notice(), outburst, neighbours), chosen.tag())
                : new Forwarding(
                        Forwarder.withOutburst(chosen.push(), outburst, neighbours), chosen.notice(), chosen.tag());
    }

    @Override
    public long waitMicros() {
        return rule.waitMicros();
    }

    @Override
    public boolean forwardsChunks() {
        return rule.forwardsChunks();
    }

    @Override
    public PiecedMessage.@Nullable Setup pieced(Carriage links, SendingSettings settings, Relaying relaying) {
        Pieces pieces = rule.pieces();
        if (pieces == null || pieceLinks == null) {
            return null;
        }
        String refusal = PieceLimits.whyTooLarge(pieces, bytes, links.peers());
        if (!refusal.isEmpty()) {
            throw new RefusalException(refusal);
        }
        SendingSettings own = new SendingSettings(
                settings.uplinkMbps(),
                settings.downlinkMbps(),
                settings.shared(),
                settings.slowStart() && !pieces.direct());
        return new PiecedMessage.Setup(links, this, own, relaying, pieces, pieceLinks, bytes);
    }

    Members members() {
        return members;
    }

    /** Returns the {@link Piece#sharedSeed} of a source's message. */
    long sharedSeed(int source) {
        return SplitMix64.mix(SplitMix64.mix(~context.seed()) + source + seedOffset);
    }
}
