package egoist.protocol.partialview;

import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.message.Message;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.metric.LinkSample;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.LinkGap;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyMessaging;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Bundles what all components of one {@link PartialPeer}, a peer that knows only a sample of the others, have in
 * common. This includes the peer's id, configuration, random generator and counters, and its interface to the network
 * and the clock. The components send their messages through this class. If the peer has a budget for control traffic,
 * this class deducts each message from that budget.
 */
final class PartialPeerContext {
    static final int[] NO_PEERS = {};
    static final long[] NO_ENTRIES = {};
    /** Sessions of a few minutes leave more than this share of the surveys unanswered. */
    private static final double HEAVY_CHURN = 0.04;

    final int id;
    final PeerConfig config;
    final Environment environment;
    final RandomGenerator random;
    /** Whether other peers can open links to this one. */
    final boolean listed;

    final boolean bothWays;
    final boolean talks;
    /** Null if the peer may send as much as its policy needs. A peer that searches by vectors always has one. */
    final @Nullable Budget budget;

    final LinkGap gap = new LinkGap();

    long surveysSent;
    long surveysLost;
    long joins;

    PartialPeerContext(
            int id, PeerConfig config, Environment environment, RandomGenerator random, NeighbourLinks table) {
        this.id = id;
        this.config = config;
        this.environment = environment;
        this.random = random;
        this.listed = PolicyHooks.acceptsLinks(config.policy(), id);
        this.bothWays = PolicyHooks.forPeer(config.policy(), id).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        this.talks = PolicyMessaging.isUsedBy(policy());
        double kbps = Budget.kbps(policy(), config);
        this.budget = kbps > 0 ? new Budget(kbps, config, table, environment.nowMicros()) : null;
    }

    void send(int to, Message message) {
        if (budget != null) {
            budget.charge(to, message, true, now());
        }
        environment.send(to, message);
    }

    /** Passes the records of a call to the driver. */
    void report(Decision decision) {
        decision.records().forEach(each -> environment.listener().recorded(each.name(), each.value()));
    }

    /** Returns whether this peer is in debt, and sees others leave so soon that it cannot expect to repay more. */
    boolean mustSave() {
        return budget != null && surveysLost > HEAVY_CHURN * surveysSent && budget.isInDebt(now());
    }

    /** Returns this peer's own policy. That of the configuration may be a mixture, which needs global ids. */
    WiringPolicy policy() {
        return PolicyHooks.forPeer(config.policy(), id);
    }

    /** Returns the rule of a peer that follows bounded best response. */
    LandmarkRule rule() {
        return (LandmarkRule) PolicyDecorator.unwrap(policy());
    }

    long now() {
        return environment.nowMicros();
    }

    /** Returns the time since this peer's process started. A real node keeps it when a new policy needs a new peer. */
    long uptimeMicros() {
        return Math.min(
                1_000 * SurveyReply.MAX_UPTIME_MILLIS, environment.facts().uptimeMicros(id));
    }

    /** Returns the link cost that the reply to a request measures. */
    int costSince(long sentMicros) {
        return config.metric().cost(new LinkSample(Math.max(0, now() - sentMicros), 0, 0, 0));
    }

    /** Returns a link cost after another sample. */
    int smoothed(int cost, int sample) {
        return cost < 0
                ? sample
                : cost + (int) Math.round((sample - cost) * config.probing().smoothing());
    }
}
