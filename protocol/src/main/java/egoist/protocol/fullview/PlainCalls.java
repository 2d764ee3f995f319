package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;

/**
 * Handles the results of an ordinary neighbour selection policy, that is, one that exchanges no messages of its own
 * with other peers. {@link TalkingCalls} handles the policies that do.
 *
 * <p>In two cases, the peer does not adopt all the links that an ordinary policy has chosen. If the chosen links would
 * improve the peer's paths by no more than {@linkplain SmallGains the measurement noise}, the peer keeps its current
 * links. If a neighbour is leaving the overlay, the peer {@linkplain Replacement replaces only the link to that
 * neighbour}.
 */
final class PlainCalls implements PolicyCalls {
    private final PeerContext context;
    private final Environment environment;
    private final LinkStateDatabase database;
    private final Membership membership;
    private final LinkProber prober;
    private final ConnectingLinks connecting;
    private Memory memory = Memory.NONE;

    PlainCalls(
            PeerContext context,
            LinkStateDatabase database,
            Membership membership,
            LinkProber prober,
            ConnectingLinks connecting) {
        this.context = context;
        this.environment = context.environment();
        this.database = database;
        this.membership = membership;
        this.prober = prober;
        this.connecting = connecting;
    }

    @Override
    public Memory memory() {
        return memory;
    }

    @Override
    public void arrived(Envelope envelope) {
        environment.listener().letterDropped();
    }

    @Override
    public Wiring finish(WiringProblem problem, Decision answer, Wiring chosen) {
        memory = answer.nextMemory(context.policy(), problem);
        answer.records().forEach(each -> environment.listener().recorded(each.name(), each.value()));
        Wiring next = connecting.withRing(problem, chosen, membership.withoutTheDead(answer.links()));
        if (Replacement.isDue(chosen, database)) {
            return Replacement.of(problem, chosen, next, database);
        }
        return context.config().ignoresNoise()
                        && SmallGains.isNoise(context.config(), problem, chosen, next, prober.noise())
                ? chosen
                : next;
    }
}
