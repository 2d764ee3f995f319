package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.StreamRefusal;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the round-trip time, packet loss and throughput of several routes to a member, for the command
 * {@code egoist node test}. The test traffic is authorized, encrypted and relayed exactly like forwarded UDP traffic.
 * First, pings over UDP measure the loss on all routes at once. Then the throughput is measured over TCP on one route
 * at a time, because the routes may share a bottleneck.
 */
final class RouteTester implements EntryAssociation.Listener {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long ASK_NANOS = 10 * SECOND;
    private static final long CONNECT_NANOS = 8 * SECOND;
    private static final long PROBE_NANOS = 4 * SECOND;
    private static final int PROBES = 400;

    private final FlowContext context;
    private final GlobalId member;
    private final RouteTestPlan plan;
    private final @Nullable Route named;
    private final CompletableFuture<RouteTestResult> result = new CompletableFuture<>();
    /** Reaches the member on any route, to ask for its permission and for its round trips to relays. */
    private final EntryAssociation first;

    private final List<Subject> subjects = new ArrayList<>();
    private Phase phase = Phase.ASK;
    private long beganNanos;
    private boolean permitted;
    private int probes;

    private enum Phase {
        ASK,
        /** Waits for the member's round trips to relays. */
        LISTEN,
        CONNECT,
        PROBE,
        LOAD
    }

    /** One route under test. */
    private static final class Subject {
        private final EntryAssociation association;
        /** The download, followed by the upload. */
        private final List<LoadRun> runs = new ArrayList<>();

        private Route route;
        private String failure = "";
        private long roundTripNanos = -1;
        private @Nullable FlowRoute probed;
        private LossCount loss = LossCount.NONE;
        private int finishedRuns;

        private Subject(EntryAssociation association, Route route) {
            this.association = association;
            this.route = route;
        }

        private @Nullable LoadRun running() {
            return failure.isEmpty() && runs.size() > finishedRuns ? runs.get(finishedRuns) : null;
        }

        private RouteTestResult.Route result() {
            boolean counted = loss.sent() > 0;
            return new RouteTestResult.Route(
                    route.relayIds(),
                    roundTripNanos < 0 ? -1 : TimeUnit.NANOSECONDS.toMicros(roundTripNanos),
                    (int) loss.sentOut(),
                    counted ? loss.rate(1) : -1,
                    counted ? loss.rate(0) : -1,
                    finishedRuns > 1 ? runs.get(1).bytesPerSecond() : -1,
                    finishedRuns > 0 ? runs.get(0).bytesPerSecond() : -1,
                    failure);
        }
    }

    RouteTester(FlowContext context, GlobalId member, RouteTestPlan plan) throws FlowFailure {
        this.context = context;
        this.member = member;
        this.plan = plan;
        this.named = plan.via() == null ? null : context.network.pin(plan.via(), member);
        this.beganNanos = context.network.nanos();
        this.first = new EntryAssociation(context, member, null, this);
        first.connect(beganNanos);
        first.sendInCarrier(new Message.Load(false));
    }

    CompletableFuture<RouteTestResult> result() {
        return result;
    }

    List<EntryAssociation> associations() {
        return subjects.isEmpty()
                ? List.of(first)
                : subjects.stream().map(subject -> subject.association).toList();
    }

    /** Advances the test, and returns whether it is still running. */
    boolean maintain(long now) {
        if (!result.isDone() && context.denies(member)) {
            fail(new FlowFailure("denied", context.network.label(member) + " is no longer admitted"));
        }
        if (!result.isDone()) {
            associations().forEach(association -> association.maintain(now));
            switch (phase) {
                case ASK -> ask(now);
                case LISTEN -> listen(now);
                case CONNECT -> connect(now);
                case PROBE -> probe(now);
                case LOAD -> load(now);
            }
        }
        if (result.isDone()) {
            associations().forEach(EntryAssociation::close);
        }
        return !result.isDone();
    }

    private void enter(Phase next, long now) {
        phase = next;
        beganNanos = now;
    }

    private void ask(long now) {
        if (permitted) {
            enter(Phase.LISTEN, now);
        } else if (now - beganNanos >= ASK_NANOS) {
            fail(first.whySilent());
        }
    }

    private void listen(long now) {
        if (now - beganNanos < SECOND / 2 + 2 * first.roundTripNanos()) {
            return;
        }
        List<Route> single =
                first.routes().bestRelays().stream().map(Route::via).toList();
        boolean detour = !first.route().isDirect() && single.stream().noneMatch(first.route()::equals);
        Stream<Route> relayed = named != null
                ? Stream.of(named)
                : Stream.concat(
                        single.stream().limit(plan.relays()), detour ? Stream.of(Route.SHORTEST) : Stream.empty());
        Stream.concat(Stream.of(Route.DIRECT), relayed)
                .distinct()
                .forEach(route -> subjects.add(new Subject(new EntryAssociation(context, member, route, this), route)));
        first.close();
        subjects.forEach(subject -> subject.association.connect(now));
        enter(Phase.CONNECT, now);
    }

    private void connect(long now) {
        boolean waiting = subjects.stream()
                .anyMatch(subject -> subject.failure.isEmpty()
                        && (Route.SHORTEST.equals(subject.route) // which carries no datagrams
                                ? !subject.association.isConnected()
                                : subject.association.selected() == null));
        if (waiting && now - beganNanos < CONNECT_NANOS) {
            return;
        }
        for (Subject subject : subjects) {
            if (subject.failure.isEmpty() && !subject.association.isConnected()) {
                subject.failure = "no answer";
            }
            if (Route.SHORTEST.equals(subject.route) && subject.association.isConnected()) {
                subject.route = subject.association.route();
            }
            subject.probed = subject.association.routes().current();
        }
        enter(Phase.PROBE, now);
    }

    private void probe(long now) {
        long due = Math.min(PROBES, (now - beganNanos) * PROBES / PROBE_NANOS);
        for (; probes < due; probes++) {
            for (Subject subject : subjects) {
                if (subject.probed != null) {
                    subject.association.ping(subject.probed, false, now);
                }
            }
        }
        for (Subject subject : subjects) {
            long nanos = subject.association.roundTripNanos();
            if (nanos >= 0 && (subject.roundTripNanos < 0 || nanos < subject.roundTripNanos)) {
                subject.roundTripNanos = nanos;
            }
            subject.loss = subject.probed == null ? LossCount.NONE : subject.probed.loss.total();
        }
        if (now - beganNanos >= PROBE_NANOS + SECOND / 2) {
            enter(Phase.LOAD, now);
        }
    }

    private void load(long now) {
        for (Subject subject : subjects) {
            LoadRun run = subject.running();
            if (run != null && !run.isOver(now)) {
                return;
            }
            subject.finishedRuns += run == null ? 0 : 1;
            if (subject.failure.isEmpty() && subject.finishedRuns < 2 && plan.seconds() > 0) {
                boolean upload = subject.finishedRuns == 1;
                subject.runs.add(new LoadRun(upload, plan.seconds() * SECOND, subject.roundTripNanos, now));
                wake(subject.association);
                return;
            }
        }
        result.complete(new RouteTestResult(
                member.toString(), subjects.stream().map(Subject::result).toList()));
    }

    private static void wake(EntryAssociation association) {
        Carrier carrier = association.carrier();
        if (carrier != null) {
            carrier.requestDrained();
        }
    }

    private @Nullable LoadRun running(EntryAssociation association) {
        for (Subject subject : subjects) {
            if (subject.association == association) {
                return subject.running();
            }
        }
        return null;
    }

    void fail(FlowFailure failure) {
        result.completeExceptionally(failure);
        associations().forEach(EntryAssociation::close);
    }

    @Override
    public void drained(EntryAssociation association, Carrier carrier) {
        LoadRun run = running(association);
        if (run != null) {
            run.feed(carrier, context.network.nanos());
        }
    }

    @Override
    public void answered(EntryAssociation from, Message.Load answer) {
        permitted = true;
        LoadRun run = running(from);
        if (run != null) {
            run.answered(answer, context.network.nanos());
            wake(from);
        }
    }

    @Override
    public void received(EntryAssociation from, Message.Data data) {}

    @Override
    public void refused(EntryAssociation from, Message.Refused message) {
        StreamRefusal refusal = message.refusal();
        fail(new FlowFailure(
                FlowFailure.reason(refusal), context.network.label(member) + " refuses the test: " + refusal.text()));
    }

    @Override
    public void failed(EntryAssociation association, FlowFailure failure) {
        if (subjects.isEmpty()) {
            fail(failure);
        }
        String cause = String.valueOf(failure.getMessage());
        subjects.stream()
                .filter(subject -> subject.association == association)
                .forEach(subject -> subject.failure = cause);
    }
}
