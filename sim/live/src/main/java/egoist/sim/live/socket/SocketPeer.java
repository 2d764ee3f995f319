package egoist.sim.live.socket;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.OverlayPeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.StateMachine;
import egoist.protocol.Timer;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.partialview.PartialPeer;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.partialview.Roster;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import egoist.sim.harness.RunConditions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the overlay protocol for one peer in an experiment that uses real sockets (mode {@code live}). An instance lasts
 * from when the peer joins until it leaves. It gives the protocol a clock, timers and a UDP socket, and reports the
 * peer's changes of links. The peer knows only the experiment's settings and the datagrams that it has received. The
 * bootstrap node, which gives joining peers a list of members, also runs in an instance of this class.
 */
final class SocketPeer extends BasicEnvironment {
    /** The number of senders whose starts a peer remembers, which is more than it deals with in a decision. */
    private static final int MAX_STARTS = 512;

    private final HostContext host;
    private final Station station;
    private final int id;
    private final StateMachine machine;
    private final RunConditions.Filter filter;
    private final @Nullable SocketDisseminator disseminator;

    /** When the latest senders started, in the order in which they were heard; null unless the policy reads that. */
    private final @Nullable Map<Integer, Long> starts;

    /** How often each timer has been set. Only its last setting counts. */
    private final long[] settings = new long[Timer.values().length];

    private Wiring reportedWiring = Wiring.EMPTY;
    private Wiring reportedCarrying = Wiring.EMPTY;
    private boolean ended;

    SocketPeer(HostContext host, Station station, int incarnation) {
        this.host = host;
        this.station = station;
        this.id = station.id;
        if (id == Bootstrap.ID) {
            this.machine = new Roster(this, host.simulation.setting().seeds().random("bootstrap"));
            this.filter = (message, peer) -> message;
            this.disseminator = null;
            this.starts = null;
            return;
        }
        this.filter = host.simulation.conditions().filter(id);
        PeerConfig config = host.simulation.conditions().config(id);
        if (host.hasOwnPolicy(id)) {
            config = config.withPolicy(new TakingTurns(config.policy(), host.scriptTurns), config.degree());
        }
        SplitMix64 random = new SplitMix64(host.simulation.conditions().seed(id, incarnation));
        this.machine = PartialViews.newPeer(id, config, this, random, station.loop.workspace);

        this.disseminator = host.messages != null && machine instanceof PartialPeer peer
                ? new SocketDisseminator(host, station, peer, incarnation + 1)
                : null;
        this.starts = LinkFacts.areReadBy(PolicyHooks.forPeer(config.policy(), id), config.degree())
                ? new LinkedHashMap<>()
                : null;
    }

    void start() {
        if (id != Bootstrap.ID) {
            host.log.add(id, new PeerEvent.Joined());
        }
        machine.start();
        reportLinks();
    }

    void end(boolean gracefully) {
        if (gracefully) {
            machine.leave(false);
        }
        ended = true;
        if (disseminator != null) {
            disseminator.end();
        }
        host.log.add(id, new PeerEvent.Left(gracefully ? OverlayEvent.Cause.DEPARTURE : OverlayEvent.Cause.CRASH));
    }

    void publish() {
        Objects.requireNonNull(disseminator).publish();
    }

    void receive(int from, long startedMicros, Message message) {
        if (starts != null) {
            starts.remove(from);
            starts.put(from, startedMicros);
            if (starts.size() > MAX_STARTS) {
                starts.remove(starts.keySet().iterator().next());
            }
        }
        machine.receive(from, message);
        // Requests for costs and lists of distances change no link, and are too frequent to list the links after each.
        if (message.kind() != Message.Kind.SURVEY && message.kind() != Message.Kind.DISTANCES) {
            reportLinks();
        }
    }

    void receive(int from, Packet packet) {
        if (disseminator != null) {
            disseminator.receive(from, packet);
        }
    }

    /** Samples are built from these reports, so that taking one never waits for a peer. */
    private void reportLinks() {
        if (machine instanceof OverlayPeer peer) {
            Wiring wiring = peer.wiring();
            if (!wiring.equals(reportedWiring)) {
                reportedWiring = wiring;
                host.log.add(id, new PeerEvent.OwnLinks(wiring));
            }
            Wiring carrying = peer.carrying();
            if (!carrying.equals(reportedCarrying)) {
                reportedCarrying = carrying;
                host.log.add(id, new PeerEvent.CarryingLinks(carrying));
            }
        }
    }

    @Override
    public long nowMicros() {
        return host.clock.nowMicros();
    }

    @Override
    public void send(int to, Message honest) {
        Message message = filter.apply(honest, machine);
        if (message != null) {
            station.send(to, message);
        }
    }

    @Override
    public void wake(Timer timer, long delayMicros) {
        long setting = ++settings[timer.ordinal()];
        station.timer(nowMicros() + delayMicros, () -> {
            if (!ended && setting == settings[timer.ordinal()]) {
                machine.expire(timer);
                reportLinks();
            }
        });
    }

    @Override
    public void solve(WiringProblem problem) {
        throw new IllegalStateException("a peer with a partial view runs its policy itself");
    }

    @Override
    public boolean carriesBack(int opener, boolean own) {
        return host.simulation.conditions().opensBothWays(opener);
    }

    @Override
    public long uptimeMicros(int member) {
        Long started = member == id ? Long.valueOf(station.joinedMicros()) : starts == null ? null : starts.get(member);
        return started == null ? Long.MAX_VALUE : Math.max(0, nowMicros() - started);
    }

    @Override
    public void floodTargetsChanged() {
        if (disseminator != null) {
            disseminator.neighboursChanged();
        }
    }

    @Override
    public void linkChanged(OverlayEvent.Kind kind, int other, OverlayEvent.Cause cause) {
        host.log.add(id, new PeerEvent.LinkChanged(kind, other, cause));
    }

    @Override
    public void inLinkJudged(int opener, boolean rejected) {
        host.log.add(id, new PeerEvent.LinkJudged(opener, rejected));
    }

    @Override
    public void letterDropped() {
        host.log.lost(Message.Kind.LETTER);
    }

    @Override
    public void recorded(String name, double value) {
        host.log.add(id, new PeerEvent.Recorded(name, value));
    }

    @Override
    public double localLoad() {
        return host.simulation.conditions().load(id, nowMicros());
    }
}
