package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.tcp.ServiceShare;
import egoist.node.stream.tcp.StreamEnd;
import egoist.node.view.Carried;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps track of the forwarded TCP connections (<em>streams</em>) that start or end at this node, and enforces the
 * limit on their number. It also holds the current forwarding settings, the latest failures, and the totals for
 * metrics. Any thread may read it.
 */
final class StreamRegistry {
    private static final int MAX_FAILURES = 200;

    private final StreamContext context;
    private final int capacity;
    private final ReachedLimits limits;
    private final AtomicLong numbers = new AtomicLong();

    private final Set<Line> open = ConcurrentHashMap.newKeySet();

    @GuardedBy("failures")
    private final Deque<Carried.Failure> failures = new ArrayDeque<>();

    private final Map<String, LongAdder> failed = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> opened = new ConcurrentHashMap<>();
    private final Map<Role, ByteCounts> moved = new ConcurrentHashMap<>();
    private volatile StreamRules rules = StreamRules.NONE;
    private volatile boolean leaving;

    /**
     * Creates an empty registry.
     *
     * @param capacity the number of streams that fit into the heap
     */
    StreamRegistry(StreamContext context, int capacity) {
        this.context = context;
        this.capacity = capacity;
        this.limits = new ReachedLimits(context);
    }

    /** The role of this node in a stream. */
    enum Role {
        ENTRY,
        RELAY,
        EXIT;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The bytes that local applications sent and received in finished streams. */
    private record ByteCounts(LongAdder sent, LongAdder received) {}

    /** An open stream. */
    static final class Line {
        private final long number;
        private final Role role;
        private final GlobalId peer;
        private final int service;
        private final String from;
        private final long sinceMillis = System.currentTimeMillis();
        private volatile @Nullable StreamEnd stream;
        private volatile boolean pinned;

        private Line(long number, Role role, GlobalId peer, int service, String from) {
            this.number = number;
            this.role = role;
            this.peer = peer;
            this.service = service;
            this.from = from;
        }

        void track(StreamEnd end) {
            stream = end;
        }

        /** All members' streams to one service of this node count as streams to the same service. */
        private boolean hasServiceOf(Line other) {
            return role == other.role && service == other.service && (role == Role.EXIT || peer.equals(other.peer));
        }

        void pin() {
            pinned = true;
        }

        boolean isPinned() {
            return pinned;
        }

        long number() {
            return number;
        }

        Role role() {
            return role;
        }

        /** Returns the id of the node at the other end of the stream. */
        GlobalId peer() {
            return peer;
        }

        int service() {
            return service;
        }

        /** Returns the address of the local application, or an empty string. */
        String from() {
            return from;
        }

        long sinceMillis() {
            return sinceMillis;
        }

        Route route() {
            StreamEnd now = stream;
            return now == null ? Route.DIRECT : now.route();
        }

        @Nullable
        StreamEnd stream() {
            return stream;
        }

        long sent() {
            StreamEnd now = stream;
            return now == null ? 0 : now.sentBytes();
        }

        long received() {
            StreamEnd now = stream;
            return now == null ? 0 : now.receivedBytes();
        }
    }

    StreamRules rules() {
        return rules;
    }

    void rules(StreamRules now) {
        rules = now;
    }

    /** Returns the configured limit on streams, or fewer if the heap is too small for it. */
    int maxStreams() {
        return Math.min(capacity, rules.limits().streams());
    }

    ReachedLimits limits() {
        return limits;
    }

    boolean isLeaving() {
        return leaving;
    }

    void leave() {
        leaving = true;
    }

    /**
     * Registers a new stream.
     *
     * @throws StreamFailure if the limit on streams, or the {@link ServiceShare} of it, is reached
     */
    synchronized Line begin(Role role, GlobalId peer, int service, String from) throws StreamFailure {
        int used = open.size();
        if (used >= maxStreams()) {
            limits.reached("this node refuses streams, because it has reached limits.streams (" + maxStreams() + ")");
            throw new StreamFailure(
                    StreamFailure.Reason.BUSY,
                    context.selfName() + " has reached its limit of streams (limits.streams)");
        }
        Line line = new Line(number(), role, peer, service, from);
        // The first test saves looking at the streams.
        if (!ServiceShare.admits(used, used, maxStreams()) && !hasShareLeft(line, used)) {
            GlobalId client = role == Role.EXIT ? peer : context.self();
            GlobalId exit = role == Role.EXIT ? context.self() : peer;
            throw new StreamFailure(
                    StreamFailure.Reason.BUSY,
                    limits.share(client, exit, service, "limits.streams of " + context.selfName()));
        }
        open.add(line);
        return line;
    }

    private boolean hasShareLeft(Line line, int used) {
        List<Line> ofService = open.stream().filter(line::hasServiceOf).toList();
        long ofMember =
                ofService.stream().filter(one -> one.peer.equals(line.peer)).count();
        return ServiceShare.admitsMember(ofMember, ofService.size(), used, maxStreams());
    }

    void end(Line line) {
        if (open.remove(line)) {
            ByteCounts sums = moved(line.role);
            sums.sent.add(line.sent());
            sums.received.add(line.received());
        }
    }

    private ByteCounts moved(Role role) {
        return moved.computeIfAbsent(role, one -> new ByteCounts(new LongAdder(), new LongAdder()));
    }

    /** Counts a stream from this node that reached its service. */
    void opened(Route route) {
        opened.computeIfAbsent(route.isDirect() ? "direct" : "relayed", one -> new LongAdder())
                .increment();
    }

    /** Returns the serial number for a new stream. */
    long number() {
        return numbers.incrementAndGet();
    }

    /** Records a stream from this node that failed to start, or broke. */
    void failed(GlobalId peer, String from, String to, String reason, String text) {
        count(reason);
        synchronized (failures) {
            if (failures.size() >= MAX_FAILURES) {
                failures.removeFirst();
            }
            failures.addLast(new Carried.Failure(System.currentTimeMillis(), from, to, reason, text));
        }
        context.warn(peer.equals(context.self()) ? "" : peer.toString(), "stream-" + reason, text);
    }

    /** Records a rejected request. */
    void refused(String reason, GlobalId member, String text) {
        count(reason);
        context.reporter().rejected(member.toString(), "stream-" + reason, text);
    }

    /** Counts an unsupported SOCKS request. */
    void unfit(String text) {
        count("unfit");
        context.warn("", "stream-unfit", text);
    }

    private void count(String reason) {
        failed.computeIfAbsent(reason, one -> new LongAdder()).increment();
    }

    /** Returns whether a stream from or to that member has a working route. The caller must hold the {@link CoreLock}. */
    boolean hasWorkingStream(GlobalId member) {
        return open.stream()
                .filter(line -> line.peer.equals(member))
                .flatMap(line -> Stream.ofNullable(line.stream))
                .anyMatch(StreamEnd::isWorking);
    }

    /** Returns the open streams, oldest first. */
    List<Line> open() {
        List<Line> all = new ArrayList<>(open);
        all.sort(Comparator.comparingLong(Line::number));
        return all;
    }

    /** Returns the latest failures, oldest first. */
    List<Carried.Failure> failures() {
        synchronized (failures) {
            return List.copyOf(failures);
        }
    }

    /** Returns the number of streams opened from this node, counted separately for direct and relayed routes. */
    Map<String, Long> opened() {
        return sums(opened);
    }

    /** Returns the number of failed and refused streams, by reason. */
    Map<String, Long> failed() {
        return sums(failed);
    }

    private static Map<String, Long> sums(Map<String, LongAdder> counts) {
        Map<String, Long> sums = new TreeMap<>();
        counts.forEach((name, adder) -> sums.put(name, adder.sum()));
        return sums;
    }

    /**
     * Returns the bytes sent towards services in finished streams, for each role that this node had in a stream, such
     * as the client's or the service's end.
     */
    Map<String, Long> sentBytes() {
        return Map.of(
                Role.ENTRY.label(),
                moved(Role.ENTRY).sent.sum(),
                Role.EXIT.label(),
                moved(Role.EXIT).received.sum());
    }

    /**
     * Returns the bytes received from services in finished streams, for each role that this node had in a stream, such
     * as the client's or the service's end.
     */
    Map<String, Long> receivedBytes() {
        return Map.of(
                Role.ENTRY.label(),
                moved(Role.ENTRY).received.sum(),
                Role.EXIT.label(),
                moved(Role.EXIT).sent.sum());
    }
}
