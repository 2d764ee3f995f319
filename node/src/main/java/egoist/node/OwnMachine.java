package egoist.node;

import egoist.journal.JournaledPeer;
import egoist.node.transport.NodeTransport;
import egoist.node.view.NodeEvent;
import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.Peer;
import egoist.protocol.PeerConfig;
import egoist.protocol.StateMachine;
import egoist.protocol.random.SplitMix64;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The state machine that a node runs: a peer, with a journal if one is configured, or the roster of a bootstrap. */
final class OwnMachine {
    private final NodeSettings settings;
    private final PeerConfig config;
    private final UnaryOperator<Environment> lens;
    private final NodeTransport transport;
    private final RuleBook rules;
    private final @Nullable JournalFile journal;
    private @Nullable Peer peer;
    private @Nullable Bootstrap roster;
    /** Whom the peer was linked with when the last picture was drawn. */
    private int[] partners = {};

    OwnMachine(
            NodeSettings settings,
            PeerConfig config,
            UnaryOperator<Environment> lens,
            NodeTransport transport,
            RuleBook rules,
            Announcer announcer)
            throws IOException {
        this.settings = settings;
        this.config = config;
        this.lens = lens;
        this.transport = transport;
        this.rules = rules;
        this.journal = settings.journal() == null || settings.role() == NodeSettings.Role.BOOTSTRAP
                ? null
                : new JournalFile(
                        settings.journal(),
                        JournalFile.GREATEST,
                        why -> announcer.happened(NodeEvent.Kind.WARNING, "", "file", why));
    }

    StateMachine make(Environment driver) {
        Environment world = lens.apply(driver);
        long seed = new SecureRandom().nextLong();
        if (settings.role() == NodeSettings.Role.BOOTSTRAP) {
            Bootstrap made = new Bootstrap(world, new SplitMix64(seed));
            roster = made;
            return made;
        }
        if (journal != null) {
            JournaledPeer made =
                    new JournaledPeer(0, seed, settings.peer(), transport::place, rules::bias, world, journal::line);
            peer = made.peer();
            return made;
        }
        Peer made = new Peer(0, config.withRing(transport::place).withBias(rules::bias), world, new SplitMix64(seed));
        peer = made;
        return made;
    }

    /** Whether its peer has won or lost a link since the last picture. Called by the thread that runs the machine. */
    boolean hasOtherLinks() {
        Peer now = peer;
        return now != null && !Arrays.equals(partners, now.floodTargets());
    }

    /** Called by the thread that runs the machine. */
    NodePicture picture(Readiness readiness, long nowMicros) {
        Peer drawn = peer;
        if (drawn != null) {
            partners = drawn.floodTargets();
            return NodePicture.of(
                    drawn, transport, settings, id -> rules.bias(id).excluded(), readiness, nowMicros);
        }
        Bootstrap keeper = roster;
        return NodePicture.ofRoster(keeper == null ? new int[0] : keeper.members(), transport, settings);
    }

    void flush() {
        if (journal != null) {
            journal.flush();
        }
    }

    void close() {
        if (journal != null) {
            journal.close();
        }
    }
}
