package egoist.node.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.address.AdminClientNames;
import egoist.node.identity.Deployment;
import egoist.node.monitor.OverlaySnapshot;
import egoist.node.view.Member;
import egoist.node.view.NodeView;
import egoist.node.view.Rollout;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the data for the chart on a node's web page, which shows the mean cost of the overlay's paths over time. The
 * chart also marks each crash of a member, and each time that {@code egoist node deploy} changed the members' neighbour
 * selection policy.
 *
 * <p>A deployment gets its {@link Verdict} only among the members that it found. A mean over
 * other members would credit it with the effect of a crash or a join.
 *
 * <p>Each sample requires the best paths between all pairs of members, which is expensive. Samples are therefore less
 * frequent while no browser shows the page. An overlay with more than 50 members is sampled only while a browser shows
 * the page.
 */
final class CostHistory {
    private static final int MAX_SAMPLES = 450;
    private static final int MAX_MARKS = 200;
    private static final int SMALL_OVERLAY = 50;
    private static final long WATCHED_PERIOD_MILLIS = 2_000;
    private static final long IDLE_PERIOD_MILLIS = 10_000;

    /** The chart draws no line across a longer time without samples. */
    private static final int MISSED_PERIODS = 3;

    /** A browser may run the timers of a hidden tab only once a minute. */
    private static final long WATCH_MILLIS = 90_000;

    /** A node gets a deployment late if it joins or is cut off. It then sees members appear at about the same time. */
    private static final long QUIET_BEFORE_MILLIS = 5_000;

    private record Judged(long number, long cost) {}

    private final NodeView view;
    private final Duration improving;

    @GuardedBy("this")
    private final Deque<ObjectNode> samples = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<ObjectNode> marks = new ArrayDeque<>();

    private volatile long askedMillis;
    private volatile @Nullable Judged judged;

    // Only the thread that calls look uses these.
    private long sampledMillis;
    private long sampledPeriodMillis;
    private long deployed;
    /** Since when no member is still to switch to the latest deployment. */
    private long completeMillis = Long.MAX_VALUE;

    private Set<String> alive = Set.of();
    private Set<String> running = Set.of();
    private long membersChangedMillis;
    private Verdict verdict = new Verdict();

    /** @param improving the result of {@link Rollout#improving} */
    CostHistory(NodeView view, Duration improving) {
        this.view = view;
        this.improving = improving;
        verdict.membersChanged(); // a deployment from before this run has found other members
        Deployment stored = view.rollout().latest();
        this.deployed = stored == null ? 0 : stored.number();
    }

    /** Adds the marks since the previous call, and a sample if one is due. */
    void look(OverlaySnapshot overlay, long nowMillis) {
        if (nowMillis < sampledMillis) { // the clock was set back
            clear();
            sampledMillis = 0;
        }
        compareMembers(overlay, nowMillis);
        markDeployment(nowMillis);
        markCrashes(nowMillis);
        DeploymentPage.Progress progress = DeploymentPage.progress(view.rollout(), deployed, overlay);
        completeMillis = progress.waiting() > 0 ? Long.MAX_VALUE : Math.min(completeMillis, nowMillis);
        verdict.passed(nowMillis);
        if (verdict.isFinal()) {
            judged = new Judged(deployed, verdict.cost().orElseThrow());
        }
        boolean watched = Math.abs(nowMillis - askedMillis) < WATCH_MILLIS;
        long size = alive.size();
        long period = watched ? Math.max(WATCHED_PERIOD_MILLIS, size * size / 10) : IDLE_PERIOD_MILLIS;
        if (nowMillis - sampledMillis >= period && (watched || size <= SMALL_OVERLAY) && view.knowsAllLinks()) {
            ObjectNode sample = at(nowMillis);
            if (nowMillis - sampledMillis > MISSED_PERIODS * Math.max(period, sampledPeriodMillis)) {
                sample.put("afterGap", true);
            }
            sampledMillis = nowMillis;
            sampledPeriodMillis = period;
            DeploymentPage.cost(sample, view, overlay);
            if (deployed != 0) {
                addProgress(sample, progress, nowMillis);
            }
            addSample(sample);
        }
    }

    private void compareMembers(OverlaySnapshot overlay, long nowMillis) {
        Set<String> now = DeploymentPage.running(overlay);
        if (!running.isEmpty() && !running.equals(now)) {
            membersChangedMillis = nowMillis;
            verdict.membersChanged();
        }
        running = now;
    }

    /** Tells how far the latest deployment is. Right after the last switch, the cost is that of a mix of old and new links. */
    private void addProgress(ObjectNode sample, DeploymentPage.Progress progress, long nowMillis) {
        long sinceComplete = nowMillis - completeMillis;
        boolean settled = sinceComplete >= improving.toMillis();
        boolean hasAllPaths =
                sample.has("meanCost") && sample.path("missingPaths").asLong() == 0;
        if (sinceComplete >= Rollout.SETTLING.toMillis() && hasAllPaths) {
            verdict.sampled(nowMillis, sample.path("meanCost").asLong(), settled);
        }
        ObjectNode state = sample.putObject("deployment")
                .put("running", progress.running())
                .put("switched", progress.switched())
                .put("waiting", progress.waiting())
                .put("settled", settled)
                .put("final", verdict.isFinal())
                .put("sameMembers", !verdict.isInterrupted());
        verdict.cost().ifPresent(cost -> state.put("costAfter", cost));
    }

    /** Adds the time to settle to the document {@code /v1/deployment}, and the final verdict if it is about that deployment. */
    ObjectNode withVerdict(ObjectNode deployment) {
        deployment.put("settlingSeconds", improving.toSeconds());
        Judged last = judged;
        return last != null && last.number == deployment.path("number").asLong()
                ? deployment.put("settledCost", last.cost)
                : deployment;
    }

    private void markDeployment(long nowMillis) {
        Deployment latest = view.rollout().latest();
        if (latest != null && latest.number() != deployed) {
            deployed = latest.number();
            completeMillis = Long.MAX_VALUE;
            verdict = new Verdict();
            if (Math.abs(nowMillis - membersChangedMillis) <= QUIET_BEFORE_MILLIS) {
                verdict.membersChanged();
            }
            ObjectNode mark = at(nowMillis)
                    .put("kind", "deployment")
                    .put("text", latest.links().words());
            latest.costBefore().ifPresent(cost -> mark.put("costBefore", cost));
            addMark(mark);
        }
    }

    private void markCrashes(long nowMillis) {
        List<Member> members = view.members();
        for (Member member : members) {
            if (member.state() == Member.State.FAILED
                    && alive.contains(member.id())
                    && !AdminClientNames.includes(member.name())) {
                String name = member.name().isEmpty() ? OverlaySnapshot.brief(member.id()) : member.name();
                addMark(at(nowMillis).put("kind", "crash").put("text", name));
            }
        }
        alive = members.stream()
                .filter(member -> member.state() == Member.State.ALIVE)
                .map(Member::id)
                .collect(Collectors.toSet());
    }

    private static ObjectNode at(long millis) {
        return JsonNodeFactory.instance.objectNode().put("at", millis);
    }

    private synchronized void addSample(ObjectNode sample) {
        samples.addLast(sample);
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    private synchronized void addMark(ObjectNode mark) {
        marks.addLast(mark);
        if (marks.size() > MAX_MARKS) {
            marks.removeFirst();
        }
    }

    synchronized void clearUnlessMarked() {
        if (marks.isEmpty()) {
            samples.clear();
        }
    }

    private synchronized void clear() {
        samples.clear();
        marks.clear();
    }

    /** Returns the samples and marks, oldest first, and makes samples frequent for a while. */
    ObjectNode document(long nowMillis) {
        askedMillis = nowMillis;
        ObjectNode document =
                Documents.document().put("unit", Units.of(view.status().metric()));
        synchronized (this) {
            document.putArray("samples").addAll(samples);
            document.putArray("marks").addAll(marks);
        }
        return document;
    }
}
