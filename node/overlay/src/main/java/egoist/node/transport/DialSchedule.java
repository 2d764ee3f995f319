package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.DialTargets.Address;
import egoist.node.transport.DialTargets.Target;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.LostMembers;
import egoist.node.view.Seed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which addresses this node dials and when, in order to join its overlay and to find lost members again. It
 * does no I/O itself. Thread-safe.
 *
 * <p>The node dials in rounds. Each round dials at most two of the missing members and bootstrap addresses that
 * {@link DialTargets} lists. There are twelve rounds per epoch, which is the interval at which the node chooses its
 * links. The rounds continue even when the node has links, so that the parts of a split overlay merge after an outage
 * of any length.
 *
 * <p>A node that has no connection makes additional dials, at most four a second. It dials the bootstrap addresses each
 * time it tries to join the overlay. A node that has just restarted also dials the members whose addresses it saved on
 * disk earlier. One connection is enough, because the node learns all other members through it.
 */
final class DialSchedule {
    private static final int ROUNDS_PER_EPOCH = 12;

    /**
     * Members that were lost long ago share one dial in this many rounds. They are therefore never starved, and do not
     * delay the dials to recently lost members.
     */
    private static final int ROUNDS_PER_OLD_DIAL = 3;

    private static final int SEARCH_DIALS_PER_SECOND = 4;
    /** Enough for all addresses of a join token. */
    private static final int SEARCH_BURST = 8;

    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long SEARCH_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int MAX_LAST_CONNECTED = 3;

    private final Directory directory;
    private final FrameLinks links;
    private final LostMembers lost;
    private final DialTargets targets;
    private final LongSupplier nanoClock;
    private final Random random;
    private final Actions actions;
    private final TokenBucket searchRate;

    private long roundNanos;
    private long rounds;
    private boolean starting;
    private long connectedNanos;

    /** The reachable members that this node was last connected to, its rendezvous peers first. */
    private List<GlobalId> lastConnected;

    private @Nullable Request request;

    /**
     * What the schedule does with an answer. No action may block.
     *
     * @param reached tells the peer the local id of a missing member that has accepted a connection
     * @param askForMembers sends a join request, whose reply goes to the peer
     * @param ping sends a datagram with this node's record, whose reply shows that only TCP fails
     */
    record Actions(IntConsumer reached, Consumer<FrameLink> askForMembers, Consumer<KnownNode> ping) {}

    /** The peer's pending request for a connection to a node that can list the members. */
    private record Request(FrameLinks.DialResult result, Deque<Callee> untried, List<Address> tried) {}

    DialSchedule(
            Directory directory,
            FrameLinks links,
            LostMembers lost,
            DialTargets targets,
            LongSupplier nanoClock,
            Random random,
            Actions actions) {
        this.directory = directory;
        this.links = links;
        this.lost = lost;
        this.targets = targets;
        this.nanoClock = nanoClock;
        this.random = random;
        this.actions = actions;
        this.searchRate = new TokenBucket(SEARCH_DIALS_PER_SECOND, SEARCH_BURST, nanoClock);
        this.lastConnected = directory.self().reach().vias();
        this.starting = !directory.others().isEmpty();
        this.roundNanos = nanoClock.getAsLong();
        this.connectedNanos = roundNanos;
    }

    /** Starts the dials that are due. Called once a second. */
    synchronized void poll() {
        long now = nanoClock.getAsLong();
        searchSeeds(now);
        searchMembers(now);
        if (now - roundNanos >= targets.epochNanos() / ROUNDS_PER_EPOCH
                && !directory.self().roster()) {
            roundNanos = now;
            round(now);
        }
    }

    /** Starts one round of dials. The first goes to the most urgent target, and the second to the most overdue one. */
    private void round(long now) {
        List<Target> missing = targets.missing(now);
        Consumer<Target> attempt = target -> attempt(target.callee(), now);
        due(missing, true, now).findFirst().ifPresent(attempt);
        boolean oldHaveTurn = rounds++ % ROUNDS_PER_OLD_DIAL == 0;
        // Of two members that were lost long ago, the one lost later has the shorter pause, and so gets more turns.
        Comparator<Target> overdue =
                Comparator.comparingDouble(one -> (double) one.address().idleNanos(now) / one.pauseNanos());
        Optional<Target> old = oldHaveTurn ? due(missing, false, now).max(overdue) : Optional.empty();
        old.or(() -> due(missing, true, now).max(overdue)).ifPresent(attempt);
    }

    private static Stream<Target> due(List<Target> missing, boolean recent, long now) {
        return missing.stream()
                .filter(one -> one.recent() == recent && one.address().idleNanos(now) >= one.pauseNanos());
    }

    private void attempt(Callee callee, long now) {
        FrameLink open = targets.linkTo(callee);
        if (open == null) {
            dial(callee.quietly(), false, now);
        } else {
            targets.address(callee).begin(now);
            targets.address(callee).end();
            targets.answered(callee, AnsweringNode.from(open.node().id()));
            merge(callee, open, false);
        }
    }

    /**
     * Finds a connection for the peer's join requests: to a seed, or else to any node. Only one request may be pending
     * at a time.
     */
    synchronized void findContact(FrameLinks.DialResult result) {
        long now = nanoClock.getAsLong();
        List<Callee> contacts = targets.contacts();
        Collections.shuffle(contacts, random);
        Optional<FrameLink> open = contacts.stream()
                .flatMap(seed -> Stream.ofNullable(targets.linkTo(seed)))
                .findFirst();
        if (open.isPresent()) {
            result.done(open.get());
            return;
        }
        request = new Request(result, new ArrayDeque<>(contacts), new ArrayList<>());
        searchSeeds(now);
        if (contacts.isEmpty()) {
            searchMembers(now);
        }
    }

    /**
     * Dials one seed, because a slow machine cannot finish many first handshakes in time. If that fails, dials all others
     * at once, or each dead address would cost a timeout.
     */
    private void searchSeeds(long now) {
        Request current = request;
        if (current == null) {
            return;
        }
        while (!current.untried.isEmpty() && !hasHeadStart(current, now) && searchRate.tryTake(1)) {
            Callee seed = current.untried.remove();
            Address address = targets.address(seed);
            current.tried.add(address);
            if (address.idleNanos(now) >= 0) {
                // A node that knows members does not depend on its seeds.
                dial(directory.others().isEmpty() ? seed : seed.quietly(), true, now);
            }
        }
        if (current.untried.isEmpty() && !isDialling(current, now)) {
            request = null;
            current.result.done(links.links().stream().findFirst().orElse(null));
        }
    }

    private static boolean hasHeadStart(Request request, long now) {
        return request.tried.size() == 1 && isDialling(request, now);
    }

    private static boolean isDialling(Request request, long now) {
        return request.tried.stream().anyMatch(address -> address.idleNanos(now) < 0);
    }

    /** Searches as after a start, because the members may have refused this node for its clock. */
    synchronized void searchAgain() {
        starting = true;
        connectedNanos = nanoClock.getAsLong();
    }

    /**
     * Dials the stored members while this node is not connected to a reachable one. Nobody can dial a node behind a NAT
     * or firewall, so such a node searches after every outage, and keeps trying the members that it was last connected
     * to.
     */
    private void searchMembers(long now) {
        if (noteConnections(now)) {
            return;
        }
        boolean hidden = directory.self().isHidden();
        boolean all = (starting || hidden) && now - connectedNanos < SEARCH_NANOS;
        Predicate<KnownNode> last = node -> hidden && lastConnected.contains(node.id());
        ToLongFunction<KnownNode> idle =
                node -> targets.address(Callee.of(node)).idleNanos(now);
        List<KnownNode> nodes = directory.others();
        nodes.removeIf(node -> node.isHidden() || !(all || last.test(node)) || targets.linkTo(Callee.of(node)) != null);
        Map<GlobalId, Long> ages = new HashMap<>();
        nodes.forEach(node ->
                ages.put(node.id(), lost.ageNanos(node.id()).orElse(lost.isAlive(node.id()) ? 0 : Long.MAX_VALUE)));
        nodes.sort(Comparator.comparing(last::test)
                .thenComparingLong(idle)
                .thenComparingLong(node -> -ages.getOrDefault(node.id(), 0L))
                .thenComparingLong(KnownNode::issuedMicros)
                .reversed());
        int dials = 0;
        for (KnownNode node : nodes) {
            if (dials < SEARCH_DIALS_PER_SECOND
                    && idle.applyAsLong(node) >= SEARCH_PAUSE_NANOS
                    && searchRate.tryTake(1)) {
                dial(Callee.of(node).quietly(), true, now);
                dials++;
            }
        }
    }

    /** Returns whether this node is connected to a reachable member. */
    private boolean noteConnections(long now) {
        List<GlobalId> vias = directory.self().reach().vias();
        List<GlobalId> connected = links.links().stream()
                .flatMap(link -> Stream.ofNullable(directory.record(link.node().id())))
                .filter(node -> !node.isHidden() && !node.roster())
                .map(KnownNode::id)
                .sorted(Comparator.comparing(id -> !vias.contains(id)))
                .toList();
        if (connected.isEmpty()) {
            return false;
        }
        // Members often stop one after another, and any of them may be the first to return.
        lastConnected = Stream.concat(connected.stream(), lastConnected.stream())
                .distinct()
                .limit(MAX_LAST_CONNECTED)
                .toList();
        starting = false;
        connectedNanos = now;
        return true;
    }

    private void dial(Callee callee, boolean urgent, long now) {
        Address address = targets.address(callee);
        address.begin(now);
        boolean started = links.dial(callee, urgent, new FrameLinks.DialResult() {
            private AnsweringNode answer = AnsweringNode.NOBODY;

            @Override
            public void failed(AnsweringNode given) {
                answer = given;
            }

            @Override
            public void done(@Nullable FrameLink link) {
                dialled(callee, address, link, link == null ? answer : answerOf(callee, link.node()));
            }
        });
        if (!started) {
            address.end();
        }
    }

    /**
     * Returns who has answered a dial. A member's further addresses are often private ones, at which an unrelated
     * machine may answer.
     */
    private static AnsweringNode answerOf(Callee callee, KnownNode found) {
        KnownNode expected = callee.node();
        boolean unrelated = expected != null
                && !expected.id().equals(found.id())
                && expected.endpoints().size() > 1
                && !found.endpoints().contains(expected.endpoint());
        return unrelated ? AnsweringNode.NOBODY : AnsweringNode.from(found.id());
    }

    private synchronized void dialled(Callee callee, Address address, @Nullable FrameLink link, AnsweringNode answer) {
        address.end();
        List<KnownNode> members = targets.answered(callee, answer);
        Request current = request;
        if (link != null && current != null && current.tried.contains(address)) {
            request = null;
            current.result.done(link);
        } else if (link != null) {
            merge(callee, link, true);
        } else if (answer.kind() == AnsweringNode.Kind.NOBODY) {
            members.stream()
                    .filter(node -> lost.ageNanos(node.id()).isPresent())
                    .max(Comparator.comparingLong(KnownNode::issuedMicros))
                    .ifPresent(actions.ping);
        }
        searchSeeds(nanoClock.getAsLong());
    }

    /** Lets the peer learn the members that the answering node knows. */
    private void merge(Callee callee, FrameLink link, boolean isNew) {
        KnownNode node = link.node();
        if (lost.isAlive(node.id()) || directory.self().roster()) {
            return;
        }
        if (node.roster()) {
            targets.address(callee).asked(node, nanoClock.getAsLong());
        }
        if (isNew && !node.roster()) {
            actions.reached.accept(link.local());
        } else {
            actions.askForMembers.accept(link); // an old connection proves nothing until its other end replies
        }
    }

    synchronized List<Seed> seeds(Predicate<Endpoint> unknown) {
        return targets.describeSeeds(unknown);
    }
}
