package egoist.protocol.partialview;

import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.OverlayPeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.message.Letter;
import egoist.protocol.message.Message;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.OverlayEvent.Kind;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.BriefProblems;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.protocol.policy.runtime.Mailbox;
import egoist.protocol.policy.runtime.SurplusLinks;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A minimal simulated peer for experiments with gossip protocols. The gossip protocol is implemented as a neighbour
 * selection policy that can send and receive messages, and the peer does nothing but run that policy. The setting
 * {@code upkeep: none} selects this kind of peer.
 *
 * <p>As in the simulator PeerSim, a link is only an entry in the peer's own table. The peer at the other end never
 * learns of the link, and the link stays until the policy drops it. Apart from the policy's messages, the peer
 * communicates only with the bootstrap server, from which it gets its first {@link Contacts}.
 */
public final class BarePeer implements OverlayPeer {
    private final int id;
    private final PeerConfig config;
    private final Environment environment;
    private final RandomGenerator random;
    private final Contacts contacts;
    private final Mailbox mailbox = new Mailbox();

    /** Since when each neighbour has been one; null unless the policy reads {@link LinkFacts}. */
    private final @Nullable TreeMap<Integer, Long> linkedSince;

    private Memory memory = Memory.NONE;
    private Wiring links = Wiring.EMPTY;
    private boolean gone;

    /** Whether this peer has the links that it was given at its start, and has not reached its first epoch. */
    private boolean waiting;

    BarePeer(int id, PeerConfig config, Environment environment, RandomGenerator random) {
        WiringPolicy policy = PolicyHooks.forPeer(config.policy(), id);
        PartialViews.needOfUpkeep(policy, config.degree()).ifPresent(need -> {
            throw new RefusalException("the policy cannot run with 'upkeep: none': " + need);
        });
        this.id = id;
        this.config = config;
        this.environment = environment;
        this.random = random;
        this.contacts = new Contacts(config, environment, random, PolicyHooks.acceptsLinks(config.policy(), id));
        this.linkedSince = LinkFacts.areReadBy(policy, config.degree()) ? new TreeMap<>() : null;
    }

    @Override
    public void start() {
        contacts.start();
        Wiring fixed = FixedLinks.of(config.policy(), id);
        Wiring first = fixed != null ? fixed : environment.facts().firstLinks();
        if (first != null) {
            waiting = true;
            adopt(first);
        }
        if (fixed == null && config.rewiring().epochMicros() > 0) {
            environment.wake(
                    Timer.REWIRE,
                    config.joining().bootDelayMicros()
                            + random.nextLong(config.rewiring().epochMicros()));
        }
    }

    @Override
    public void receive(int from, Message message) {
        if (gone || from == id) {
            return;
        }
        if (from >= 0 && message instanceof Letter letter) {
            onLetter(new Envelope(from, letter));
        } else if (from == Bootstrap.ID && message instanceof Shuffle reply) {
            contacts.onReply(reply);
            roundIfDue();
        }
    }

    @Override
    public void expire(Timer timer) {
        if (gone) {
            return;
        }
        switch (timer) {
            case JOIN -> contacts.tick(links.size() > 0);
            case REWIRE -> {
                environment.wake(Timer.REWIRE, Decisions.nextEpochMicros(config, random));
                dropSurplus();
                waiting = false;
                mailbox.nextEpoch();
                roundIfDue();
            }
            case POLICY -> {
                mailbox.deliverTimers(environment.nowMicros(), this::onLetter);
                sleep();
            }
            case PROBE, KEEP_ALIVE, ANNOUNCE, FLOOD, EXPIRE, MEMBER_LIST -> {}
        }
    }

    private void roundIfDue() {
        if (!waiting && mailbox.isRoundDue() && links.size() + contacts.peers().length > 0) {
            mailbox.beginRound();
            Wiring current = links;
            int[] known = contacts.peers();
            mailbox.heardOf(known);
            call(() -> SortedIds.union(current.toArray(), known), null);
        }
    }

    private void onLetter(Envelope envelope) {
        if (FixedLinks.of(config.policy(), id) != null) {
            environment.listener().letterDropped();
            return;
        }
        dropSurplus();
        Wiring current = links;
        mailbox.heardOf(envelope.peer());
        mailbox.heardOf(envelope.letter().peers());
        call(() -> Mailbox.candidates(current, envelope), envelope);
    }

    private void dropSurplus() {
        if (waiting) {
            adopt(SurplusLinks.without(links, config.degree(), random));
        }
    }

    private void call(Supplier<int[]> candidates, @Nullable Envelope envelope) {
        long now = environment.nowMicros();
        WiringPolicy policy = PolicyHooks.forPeer(config.policy(), id);
        mailbox.heardOf(id);
        Observations observed = Observations.ofCall(facts(now), mailbox.call(links, envelope, now));
        WiringProblem problem = BriefProblems.talkingOnDemand(
                new Chooser(id, config.degree(), PathAlgebra.ADDITIVE),
                candidates,
                links,
                random.nextLong(),
                memory,
                observed);
        Decision decision = Decision.of(policy, problem);
        memory = decision.nextMemory(policy, problem);
        mailbox.send(decision, now, (letter, to) -> environment.send(to, letter));
        decision.records().forEach(each -> environment.listener().recorded(each.name(), each.value()));
        sleep();
        adopt(decision.links());
    }

    private void sleep() {
        mailbox.sleep(environment.nowMicros(), delay -> environment.wake(Timer.POLICY, delay));
    }

    private @Nullable LinkFacts facts(long now) {
        if (linkedSince == null) {
            return null;
        }
        LinkFacts.Partner[] partners = linkedSince.entrySet().stream()
                .map(link -> new LinkFacts.Partner(link.getKey(), false, PathAlgebra.NO_LINK, link.getValue()))
                .toArray(LinkFacts.Partner[]::new);
        return new LinkFacts(now, 0, partners, null);
    }

    @Override
    public void adopt(Wiring next) {
        if (gone || next.equals(links)) {
            return;
        }
        Wiring before = links;
        links = next;
        for (int opened : next.neighboursNotIn(before)) {
            environment.listener().linkChanged(Kind.OPEN, opened, Cause.CHOICE);
            if (linkedSince != null) {
                linkedSince.put(opened, environment.nowMicros());
            }
        }
        for (int closed : before.neighboursNotIn(next)) {
            environment.listener().linkChanged(Kind.CLOSE, closed, Cause.CHOICE);
            if (linkedSince != null) {
                linkedSince.remove(closed);
            }
        }
    }

    @Override
    public void leave(boolean restarts) {
        if (!gone) {
            gone = true;
            links = Wiring.EMPTY;
            contacts.leave();
        }
    }

    @Override
    public boolean gone() {
        return gone;
    }

    @Override
    public boolean leaving() {
        return gone;
    }

    @Override
    public Wiring wiring() {
        return links;
    }

    @Override
    public Wiring carrying() {
        return links;
    }
}
