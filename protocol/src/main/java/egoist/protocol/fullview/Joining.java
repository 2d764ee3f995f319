package egoist.protocol.fullview;

import egoist.protocol.Bootstrap;
import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.Limits;
import egoist.protocol.message.Nack;
import egoist.protocol.overlay.RandomSample;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Makes a new peer a member of the overlay. The peer asks the {@linkplain Bootstrap bootstrap server} or any existing
 * member for the list of members. It then spends a short time measuring what a link to each member would cost, such as
 * its delay, and opens its first links. As long as the peer has no links, it repeats its request for the list with
 * exponential backoff and never gives up.
 *
 * <p>This class also answers the join requests that other new peers send to this peer.
 */
final class Joining {
    private static final long MIN_TICK_MICROS = 10_000;
    /** The longest pause before the next join request after one was refused. */
    private static final long LONGEST_REFUSAL_MICROS = 300_000_000;

    private final int self;
    private final PeerConfig.Joining config;
    private final Environment environment;
    private final RandomGenerator random;
    private final Counters counters;
    private final Links links;
    private final Membership membership;
    private final LinkProber prober;
    private final LinkState linkState;
    private final View view;
    private final Rewirer rewirer;

    private boolean answered;
    private long answeredMicros;
    private int asked;
    private long pauseMicros;
    private long nextAskMicros;
    /** The pause that followed the last refused join request; 0 if none has been refused. */
    private long refusalMicros;

    Joining(
            PeerContext context,
            Links links,
            Membership membership,
            LinkProber prober,
            LinkState linkState,
            View view,
            Rewirer rewirer) {
        this.self = context.id();
        this.config = context.config().joining();
        this.environment = context.environment();
        this.random = context.random();
        this.counters = context.counters();
        this.links = links;
        this.membership = membership;
        this.prober = prober;
        this.linkState = linkState;
        this.view = view;
        this.rewirer = rewirer;
        this.pauseMicros = config.retryMicros();
    }

    void start() {
        ask();
        environment.wake(Timer.JOIN, tickMicros());
    }

    private long tickMicros() {
        return Math.max(MIN_TICK_MICROS, Math.min(config.bootDelayMicros(), config.retryMicros()));
    }

    /**
     * Sends a join request to the next of the configured contacts (bootstrap servers or members). Every second request
     * goes to a member that this peer has learned of instead, if there is one.
     */
    private void ask() {
        counters.joins++;
        int turn = asked++;
        int contact = config.contacts().get(turn / 2 % config.contacts().size());
        if (turn % 2 == 1) {
            contact = anyKnown(contact);
        }
        environment.send(contact, new JoinRequest(true));
        nextAskMicros = environment.nowMicros() + jittered(pauseMicros);
        pauseMicros = Math.min(2 * pauseMicros, config.retryMaxMicros());
    }

    private int anyKnown(int otherwise) {
        int id = membership.nextKnown(random.nextInt(membership.ids()));
        if (id == self) {
            id = membership.nextKnown(id + 1);
        }
        return id < 0 ? otherwise : id;
    }

    /**
     * Returns a random time between half the pause and the full pause, so that peers that lost contact together do not
     * retry together.
     */
    private long jittered(long micros) {
        return micros / 2 + random.nextLong(micros / 2 + 1);
    }

    /**
     * Called when the JOIN timer fires. A peer without links opens its first ones, or repeats its join request if it
     * knows no member. A peer with links renews its entry in the bootstrap server's member list.
     */
    void tick() {
        long now = environment.nowMicros();
        if (links.own() == 0 && !(view.ownsNoLinks() && links.incoming() > 0)) {
            boolean settled = answered && now - answeredMicros >= config.bootDelayMicros();
            boolean linking = settled && rewirer.formOverlay();
            if (!linking && now >= nextAskMicros) {
                rewirer.forgetRefusals();
                ask();
            }
            environment.wake(Timer.JOIN, tickMicros());
            return;
        }
        pauseMicros = config.retryMicros();
        nextAskMicros = now;
        if (config.contacts().contains(Bootstrap.ID)) {
            environment.send(Bootstrap.ID, new JoinRequest(false));
        }
        environment.wake(Timer.JOIN, jittered(config.retryMaxMicros()));
    }

    /** Renews the contact with a member that the driver has reached, unless this peer has a link to it. */
    void reached(int member) {
        if (member < 0 || member == self || links.find(member) != null) {
            return;
        }
        linkState.reached(member);
        if (!membership.alive(member)) {
            // The member may belong to another part of a split overlay, so this peer asks for its members.
            environment.send(member, new JoinRequest(true));
        }
        rewirer.forget(member);
        membership.heardFrom(member);
        if (prober.cost(member) < 0) {
            prober.pingSoon(member);
        } else if (rewirer.isShort()) {
            rewirer.decideSoon();
        }
    }

    void onJoinReply(JoinReply reply) {
        refusalMicros = 0;
        for (int id : reply.members()) {
            membership.learn(id);
        }
        if (membership.knowsOthers()) {
            contacted();
        }
        prober.pingNow();
    }

    /**
     * Backs off after an overloaded contact refused the join request. Waits for the requested time, and after each
     * further refusal at least twice as long as before, with jitter.
     */
    void onNack(Nack nack) {
        if (nack.reason() == Nack.Reason.RETRY_AFTER && !answered) {
            long wait = Math.max(config.retryMicros(), nack.retryMillis() * 1000L);
            refusalMicros = Math.min(LONGEST_REFUSAL_MICROS, Math.max(wait, 2 * refusalMicros));
            long jitter = random.nextLong(refusalMicros / 4 + 1);
            nextAskMicros = environment.nowMicros() + refusalMicros + jitter;
        }
    }

    /** Answers a join request that was sent to this peer instead of the bootstrap server. */
    void onJoinRequest(int from, JoinRequest request) {
        if (request.newcomer()) {
            int[] others =
                    Arrays.stream(view.members()).filter(id -> id != from).toArray();
            int keep = Math.min(others.length, Limits.MEMBERS);
            if (keep < others.length) {
                RandomSample.draw(others, 0, keep, others.length, random);
            }
            environment.send(from, new JoinReply(Arrays.copyOf(others, keep)));
        }
        membership.heardUnasked(from);
    }

    /**
     * Records the first contact with another peer. This starts the boot delay, during which this peer measures members
     * before it opens its first links.
     */
    void contacted() {
        if (!answered) {
            answered = true;
            answeredMicros = environment.nowMicros();
        }
    }
}
