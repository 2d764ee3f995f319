package egoist.node.driver;

import egoist.config.InvalidProgramException;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.PeerInput;
import egoist.node.runtime.WallClock;
import egoist.protocol.BasicEnvironment;
import egoist.protocol.Environment;
import egoist.protocol.StateMachine;
import egoist.protocol.Timer;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.Message;
import egoist.protocol.message.Pong;
import egoist.protocol.message.ViewMessage;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyMessaging;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The event loop that runs the protocol code ({@link egoist.protocol.fullview.Peer}) of a real node. A single thread
 * takes the next input from a bounded queue, or waits for the next timer, and calls the peer, which therefore needs no
 * locks. The peer sends messages and sets timers through this class, which implements {@link Environment}. The policy
 * that chooses the links runs on another thread, and its results return through the queue.
 *
 * <p>The peer's clock stands still while this process is paused, for example by a long garbage collection or a
 * suspended machine. Otherwise the peer would mistake its own pause for silence of the other nodes, and declare them
 * failed.
 */
public final class PeerDriver extends BasicEnvironment implements PeerInput, AutoCloseable {
    private static final int MAX_MESSAGES = 16_384;
    private static final long MAX_WAIT_MICROS = 250_000;
    private static final long LOAD_MICROS = 1_000_000;
    private static final long RETRY_MICROS = 1_000_000;
    private static final long NEVER = Long.MAX_VALUE;
    private static final OperatingSystemMXBean MACHINE = ManagementFactory.getOperatingSystemMXBean();

    private final WallClock clock;
    private final NodeCounters counters;
    private final PeerOutputs outputs;
    private final StateMachine machine;
    private final LinkedBlockingQueue<Input> inbox = new LinkedBlockingQueue<>();
    private final AtomicInteger messagesWaiting = new AtomicInteger();
    private final long[] dueMicros = new long[Timer.values().length];
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final NodeThreads.Standing thread;
    private final NodeThreads.Standing ticker;
    private volatile long turnMicros;
    private final PeerClock peerClock;
    private final FadingPeak late = new FadingPeak(60_000_000);
    private final Function<WiringPolicy, PolicyRunner> runners;
    private volatile PolicyRunner runner;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** The latest number that the policy has recorded under each name. */
    private final Map<String, Double> records = new ConcurrentHashMap<>();

    private final UnaryOperator<WiringProblem> deliveries;
    private long nowMicros;
    private long loadMicros;
    private double load;

    /**
     * An entry of the inbox.
     *
     * @param arrivalMicros the arrival time by the wall clock; an input that arrived before a timer was due is handled
     *     before that timer
     */
    private record Input(Runnable action, long arrivalMicros) {}

    /** Creates a driver whose threads belong to the node's supervised {@code threads}. */
    public PeerDriver(
            NodeThreads threads, WallClock clock, NodeCounters counters, PeerSetup setup, PeerOutputs outputs) {
        this.clock = clock;
        this.counters = counters;
        this.outputs = outputs;
        this.deliveries = setup.deliveries();

        this.peerClock = new PeerClock(clock::micros, () -> counters.rejected("stall"));
        Arrays.fill(dueMicros, NEVER);
        this.nowMicros = clock.micros();
        this.turnMicros = nowMicros;
        this.machine = setup.machines().apply(this);
        this.thread = threads.standing("peer", this::runOnce);
        this.runners = policy -> new PolicyRunner(
                policy, threads, clock, outputs, new LetterFailures(setup.names(), setup.epochMicros()), this::input);
        this.runner = runners.apply(setup.policy());
        this.ticker = threads.standing("clock", peerClock::tick);
    }

    /** Starts the peer. */
    public void start() {
        add(machine::start);
        peerClock.start();
        ticker.start();
        thread.start();
        runner.start();
    }

    // The input methods below may be called from any thread.

    private void add(Runnable action) {
        inbox.add(new Input(action, clock.micros()));
    }

    private void input(Consumer<StateMachine> input) {
        add(() -> input.accept(machine));
    }

    /**
     * Replaces the policy, and drops the pending results of the earlier policy. Returns when that is done.
     *
     * @param change gives the policy to the peer, on its thread
     */
    public void changePolicy(WiringPolicy policy, Runnable change) {
        PolicyRunner next = runners.apply(policy);
        next.start();
        CompletableFuture<?> changed = ask(() -> {
            runner.close();
            runner = next;
            records.clear();
            change.run();
            return next;
        });
        CompletableFuture.anyOf(changed, ended).join();
        if (ended.isDone()) {
            next.close();
        }
    }

    @Override
    public void message(int from, Message message) {
        queue(() -> machine.receive(from, message));
    }

    @Override
    public void surveyed(int from, ViewMessage reply) {
        queue(() -> machine.receive(from, reply.retimed(time -> nowMicros + time)));
    }

    private void queue(Runnable delivery) {
        if (messagesWaiting.get() >= MAX_MESSAGES) {
            counters.rejected("inbox-full");
            return;
        }
        messagesWaiting.incrementAndGet();
        add(() -> {
            messagesWaiting.decrementAndGet();
            delivery.run();
        });
    }

    @Override
    public void pong(int from, long roundTripMicros, int loadThousandths, boolean anew) {
        add(() -> machine.receive(from, new Pong(nowMicros - roundTripMicros, loadThousandths, anew)));
    }

    /**
     * Tells the peer that its connection to another node was lost. The peer sees the loss as if that node had closed
     * the overlay links in both directions.
     */
    @Override
    public void neighbourLost(int local) {
        add(() -> {
            machine.receive(local, new LinkClose(true));
            machine.receive(local, new LinkClose(false));
        });
    }

    @Override
    public void reached(int local) {
        add(() -> machine.reached(local));
    }

    @Override
    public void idReused() {
        if (PolicyMessaging.isUsedBy(runner.policy)) {
            add(machine::idReused);
        }
    }

    /**
     * Makes the peer leave. The future completes when the peer has left and has passed its last messages to the
     * transport.
     *
     * @param restarts whether the peer announces that it will return
     */
    public CompletableFuture<Void> leave(boolean restarts) {
        add(() -> machine.leave(restarts));
        return gone;
    }

    /** Runs an action on the peer's thread. */
    public void run(Runnable action) {
        add(action);
    }

    /**
     * Computes a value on the peer's thread. If that throws, the future fails, and the failure is reported as for any
     * input.
     */
    public <T> CompletableFuture<T> ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        add(() -> {
            try {
                answer.complete(question.get());
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(e);
                throw e;
            }
        });
        return answer;
    }

    /** Returns the start of the last loop iteration of the peer's thread, in microseconds since 1970. */
    public long turnMicros() {
        return turnMicros;
    }

    /** Returns the total time for which this process has been stalled, in microseconds. */
    public long stalledMicros() {
        return peerClock.stalledMicros();
    }

    /** Returns the maximum recent lateness of a timer, in microseconds. The value decays over a minute. */
    public long lateMicros() {
        return late.at(clock.micros());
    }

    /** Returns why the policy does not choose links at present, or an empty string if it does. */
    public String policyWarning() {
        return runner.warning();
    }

    /** Returns the latest number that the policy has recorded under each name. */
    public SortedMap<String, Double> records() {
        return new TreeMap<>(records);
    }

    // The event loop.

    private void runOnce() throws InterruptedException {
        long wait = Math.max(0, Math.min(MAX_WAIT_MICROS, nextDue() - peerClock.read()));
        Input input = inbox.poll(wait, TimeUnit.MICROSECONDS);
        turnMicros = clock.micros();
        late.note(peerClock.read() - nextDue(), turnMicros);
        try {
            turn(input);
        } catch (RuntimeException e) {
            if (e instanceof InvalidProgramException) { // a policy's memory is computed on this thread
                runner.decisions.failed(e);
            }
            outputs.failed().accept(e);
        }
    }

    private void turn(@Nullable Input input) {
        nowMicros = Math.max(nowMicros, peerClock.read());
        if (nowMicros - loadMicros > LOAD_MICROS) {
            loadMicros = nowMicros;
            load = Math.max(0, MACHINE.getSystemLoadAverage());
        }
        if (input != null) {
            input.action.run();
        }
        long handled = Math.min(nowMicros, handledMicros());
        for (Timer timer : Timer.values()) {
            if (dueMicros[timer.ordinal()] <= handled) {
                expire(timer);
            }
        }
        if (machine.gone()) {
            gone.complete(null);
        }
        outputs.afterInput().run();
    }

    /** Fires a timer. If the peer throws, the timer is rescheduled, because otherwise it might never fire again. */
    private void expire(Timer timer) {
        dueMicros[timer.ordinal()] = NEVER;
        try {
            machine.expire(timer);
        } catch (RuntimeException e) {
            dueMicros[timer.ordinal()] = Math.min(dueMicros[timer.ordinal()], nowMicros + RETRY_MICROS);
            throw e;
        }
    }

    /**
     * Returns the time up to which the peer has handled all input. Later timers must wait, so that the peer reads
     * queued replies before it declares a member failed.
     */
    private long handledMicros() {
        Input next = inbox.peek();
        return next == null ? NEVER : next.arrivalMicros - peerClock.stalledMicros();
    }

    private long nextDue() {
        long next = NEVER;
        for (long due : dueMicros) {
            next = Math.min(next, due);
        }
        return next;
    }

    // The methods of Environment, called on the peer's thread.

    @Override
    public long nowMicros() {
        return nowMicros;
    }

    @Override
    public void send(int to, Message message) {
        outputs.sender().accept(to, message);
    }

    @Override
    public void wake(Timer timer, long delayMicros) {
        dueMicros[timer.ordinal()] = nowMicros + delayMicros;
    }

    @Override
    public void solve(WiringProblem problem) {
        runner.solve(problem);
    }

    @Override
    public boolean screen(WiringProblem problem, int requester) {
        return runner.screen(problem, requester);
    }

    @Override
    public WiringProblem withDeliveryCosts(WiringProblem problem) {
        return deliveries.apply(problem);
    }

    @Override
    public void linkChanged(OverlayEvent.Kind kind, int other, OverlayEvent.Cause cause) {
        outputs.linkChanges().accept(new OverlayEvent(nowMicros - clock.startMicros(), kind, 0, other, cause));
    }

    @Override
    public void letterDropped() {
        counters.rejected("letter-queue");
    }

    @Override
    public void recorded(String name, double value) {
        records.put(name, value);
    }

    @Override
    public double localLoad() {
        return load;
    }

    @Override
    public void close() {
        ended.complete(null);
        thread.end();
        ticker.end();
        runner.close();
    }
}
