package egoist.node;

import egoist.io.FileTrouble;
import egoist.journal.JournaledPeer;
import egoist.node.driver.Harness;
import egoist.node.driver.PacketObserver;
import egoist.node.driver.PeerSetup;
import egoist.node.identity.LinkSettings;
import egoist.node.transport.NodeTransport;
import egoist.node.view.NodeProblem;
import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.NodePeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.StateMachine;
import egoist.protocol.ViewKind;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.fullview.Peer;
import egoist.protocol.members.PartialNodePeer;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.ArrivalLog;
import egoist.protocol.random.SplitMix64;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates and holds the protocol state machine that a node runs. For an ordinary node, the state machine is a
 * {@link Peer} or, with a partial view, a {@link PartialNodePeer}. It measures the network and chooses links. If the node is configured to log its inputs for a later
 * replay, the peer is wrapped in a {@link JournaledPeer}. For a bootstrap node, the state machine is a
 * {@link Bootstrap}, which only gives joining nodes a list of members.
 *
 * <p>This class also holds the current neighbour selection policy, and makes read-only copies of the state machine's
 * state for other threads.
 */
final class OwnMachine {
    private final NodeSettings settings;
    private final Harness harness;
    private final NodeTransport transport;
    private final RuleBook rules;
    private final @Nullable JournalFile journal;
    private volatile Policy policy;
    private @Nullable JournaledPeer journaled;
    private @Nullable NodePeer peer;
    private @Nullable Bootstrap roster;
    /** The local ids of the peer's incoming and outgoing neighbours at the last snapshot. */
    private int[] neighbours = {};

    private boolean hadAllLinks;

    /**
     * A policy and its number of links k, with the settings that are derived from them.
     *
     * @param scores null unless the policy scores the deliveries of messages
     */
    record Policy(
            PeerRecipe recipe,
            PeerConfig config,
            LinkSettings stated,
            @Nullable DeliveryScores scores) {}

    OwnMachine(
            NodeSettings settings,
            Harness harness,
            NodeTransport transport,
            RuleBook rules,
            EventDispatcher dispatcher) {
        this.settings = settings;
        this.harness = harness;
        this.transport = transport;
        this.rules = rules;
        this.policy = prepare(settings.peer(), transport);
        this.journal = settings.journal() == null || settings.role() == NodeSettings.Role.BOOTSTRAP
                ? null
                : openJournal(settings.journal(), dispatcher);
    }

    Policy prepare(PeerRecipe recipe) {
        return prepare(recipe, transport);
    }

    private static Policy prepare(PeerRecipe recipe, NodeTransport transport) {
        PeerConfig config = recipe.config();
        DeliveryScores scores = Arrivals.areScoredBy(config.policy(), 0, config.degree())
                ? new DeliveryScores(
                        transport.messageLinks().clock()::micros,
                        PolicyHooks.forPeer(config.policy(), 0)
                                .reads(config.degree())
                                .has(Reads.Input.SILENCE))
                : null;
        return new Policy(recipe, config, LinkSettings.of(recipe), scores);
    }

    /** A journal with a gap cannot be replayed, so one that fails stays closed until the next start. */
    private static @Nullable JournalFile openJournal(Path file, EventDispatcher dispatcher) {
        Consumer<String> report = why -> dispatcher.problems(
                "journal",
                List.of(NodeProblem.warning(NodeProblem.Cause.DISK, why + "; the next start begins a new one")));
        try {
            return new JournalFile(file, JournalFile.MAX_BYTES, report);
        } catch (IOException e) {
            report.accept(FileTrouble.text(e));
            return null;
        }
    }

    /** @param names returns the name of the member with a local id */
    PeerSetup setup(IntFunction<String> names) {
        return new PeerSetup(
                this::make,
                policy.config.policy(),
                this::withDeliveries,
                names,
                policy.config.rewiring().epochMicros());
    }

    private StateMachine make(Environment driver) {
        Environment environment = harness.wrap(driver);
        long seed = new SecureRandom().nextLong();
        if (settings.role() == NodeSettings.Role.BOOTSTRAP) {
            Bootstrap made = new Bootstrap(environment, new SplitMix64(seed));
            roster = made;
            return made;
        }
        Harness.Hosted hosted = harness.host(environment);
        if (hosted != null) {
            peer = hosted.peer();
            return hosted.inputs();
        }
        if (journal != null) {
            JournaledPeer made = new JournaledPeer(
                    0, seed, settings.peer(), transport::place, rules::bias, environment, journal::line);
            journaled = made;
            peer = made.peer();
            return made;
        }
        PeerConfig config = policy.config.withRing(transport::place);
        NodePeer made = config.viewing().partial()
                ? new PartialNodePeer(0, config, environment, new SplitMix64(seed), transport::isDialable)
                : new Peer(0, config.withBias(rules::bias), environment, new SplitMix64(seed));
        peer = made;
        return made;
    }

    /**
     * Returns whether the peer has other neighbours than at the last snapshot, or has fetched the members' links since. Must be called on the peer's thread.
     */
    boolean hasOtherLinks() {
        NodePeer now = peer;
        return now != null && (!Arrays.equals(neighbours, now.floodTargets()) || hadAllLinks != now.linksFetched());
    }

    /**
     * Returns the observers that must see the packets of published messages.
     *
     * @param peerThread runs an action on the peer's thread
     */
    List<PacketObserver> packetObservers(Executor peerThread) {
        PacketObserver scoring = new PacketObserver() {
            @Override
            public void received(int from, Packet packet) {
                DeliveryScores scores = policy.scores;
                if (scores != null
                        && transport.view()
                                == ViewKind.PARTIAL) { // that peer keeps the arrivals itself, as in a simulation
                    ArrivalLog.messageIn(packet, 0)
                            .ifPresent(
                                    message -> peerThread.execute(() -> withPeer(own -> own.delivered(from, message))));
                } else if (scores != null) {
                    scores.received(from, packet);
                }
            }
        };
        return Stream.concat(harness.packetObservers().stream(), Stream.of(scoring))
                .toList();
    }

    /** Must be called on the peer's thread after each input. */
    void afterInput() {
        DeliveryScores scores = policy.scores;
        if (scores != null && peer != null) {
            scores.follow(peer.wiring());
        }
    }

    /**
     * Adds the arrival times of real messages to the policy's input, if the policy uses them. Must be called on the
     * peer's thread.
     */
    private WiringProblem withDeliveries(WiringProblem problem) {
        return withDeliveries(problem, policy.scores);
    }

    private WiringProblem withDeliveries(WiringProblem problem, @Nullable DeliveryScores scores) {
        return scores == null || peer == null || transport.view() == ViewKind.PARTIAL
                ? problem
                : scores.addTo(problem, peer.neighbourSet(neighbour -> true).ids());
    }

    Policy policy() {
        return policy;
    }

    /**
     * Returns the input that a new policy would get for its first choice of links, if there is any. Must be called on
     * the peer's thread.
     */
    Optional<WiringProblem> trial(Policy next) {
        return Optional.ofNullable(peer == null ? null : peer.trial(next.config.policy(), next.config.degree()))
                .map(problem -> withDeliveries(problem, next.scores));
    }

    /** Must be called on the peer's thread. */
    void changePolicy(Policy next) {
        policy = next;
        if (journaled != null) {
            journaled.changePolicy(next.recipe);
        } else if (peer != null) {
            peer.changePolicy(next.config.policy(), next.config.degree());
        }
    }

    /** Passes the peer to an action, unless this is a bootstrap node. Must be called on the peer's thread. */
    void withPeer(Consumer<NodePeer> action) {
        if (peer != null) {
            action.accept(peer);
        }
    }

    /** Takes a snapshot of the state machine. Must be called on the peer's thread. */
    NodeSnapshot snapshot(Readiness readiness, long nowMicros) {
        NodePeer current = peer;
        if (current != null) {
            neighbours = current.floodTargets();
            hadAllLinks = current.linksFetched();
            return NodeSnapshot.of(
                    current,
                    transport,
                    settings,
                    policy.config,
                    id -> rules.bias(id).excluded(),
                    readiness,
                    nowMicros);
        }
        Bootstrap keeper = roster;
        return NodeSnapshot.ofRoster(keeper == null ? new int[0] : keeper.members(), transport, settings);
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
