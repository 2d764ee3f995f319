package egoist.protocol.forwarding.dissemination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.VirtualClock;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Disseminators on a virtual clock, with uplinks, delays and faults. Each peer learns of a change of the links after a
 * random time, so views differ. Every delivery and gap is checked against the guarantee as it happens.
 */
public final class DisseminationWorld {
    public static final long SECOND = 1_000_000;
    private static final double BYTES_PER_MICRO = 50 / 8.0;
    private static final int QUEUE_BYTES = 64 << 10;

    public final SplitMix64 random;
    public final Member[] members;
    /** The publication time of each message, by stream. */
    final Map<StreamId, List<Long>> published = new HashMap<>();
    /** The topic of each message, by stream. */
    final Map<StreamId, List<String>> topics = new HashMap<>();
    /** Peers on different sides cannot reach each other. */
    public final int[] sides;

    /** The one peer that the others can reach, or -1 if they reach each other. */
    int hub = -1;

    /** Selects packets that never arrive. */
    public Predicate<Packet> dropped = packet -> false;

    public double loss;
    /** The greatest random extra delay, which reorders packets; some are then also duplicated. */
    public long jitterMicros;

    long packets;

    private final ForwardingRule rule;
    private final DisseminationLimits limits;
    private final List<TreeSet<Integer>> links = new ArrayList<>();
    private final double[][] places;
    private final VirtualClock clock = new VirtualClock(1_000 * SECOND);
    private long versions;

    record StreamId(int source, long incarnation) {}

    /** What one peer was given of one stream. */
    static final class Account {
        long first = -1;
        long next;
        final BitSet delivered = new BitSet();
        final BitSet skipped = new BitSet();
    }

    public DisseminationWorld(int peers, String rule, DisseminationLimits limits, long seed) {
        this.random = new SplitMix64(seed);
        this.rule = ForwardingRules.registry().get(rule).create(Map.of());
        this.limits = limits;
        this.members = new Member[peers];
        this.sides = new int[peers];
        this.places = new double[peers][];
        for (int peer = 0; peer < peers; peer++) {
            places[peer] = new double[] {random.nextDouble(), random.nextDouble()};
            links.add(new TreeSet<>());
            members[peer] = new Member(peer);
        }
        rewire(0);
        run(0);
    }

    public void at(long delayMicros, Runnable action) {
        clock.after(delayMicros, action);
    }

    public void run(long micros) {
        clock.run(micros);
    }

    public long now() {
        return clock.now();
    }

    public boolean idle() {
        return clock.isIdle();
    }

    int delay(int from, int to) {
        return 1_000 + (int) (80_000 * Math.hypot(places[from][0] - places[to][0], places[from][1] - places[to][1]));
    }

    public int[] neighbours(int peer) {
        return links.get(peer).stream().mapToInt(Integer::intValue).toArray();
    }

    public void restart(int peer) {
        members[peer].alive = false;
        members[peer] = new Member(peer);
    }

    /** Replaces the links that no longer work, keeps each side connected, and informs each peer within the given time. */
    public void rewire(long withinMicros) {
        for (int peer = 0; peer < members.length; peer++) {
            int self = peer;
            links.get(peer).removeIf(other -> !reaches(self, other));
        }
        for (int peer = 0; peer < members.length; peer++) {
            int self = peer;
            int[] others = IntStream.range(1, members.length)
                    .map(step -> (self + step) % members.length)
                    .filter(other -> reaches(self, other))
                    .toArray();
            for (int i = 0;
                    others.length > 0 && (i == 0 || (i < 4 && links.get(peer).size() < 7));
                    i++) {
                int other = others[i == 0 ? 0 : random.nextInt(others.length)];
                links.get(peer).add(other);
                links.get(other).add(peer);
            }
        }
        Overlay overlay = new Overlay(members.length, 8);
        for (int peer = 0; peer < members.length; peer++) {
            for (int other : links.get(peer)) {
                overlay.add(peer, other, delay(peer, other));
            }
        }
        Profiles profiles =
                new Profiles(Arrays.stream(members).map(Member::profile).toList());
        Topology topology = profiles.addTo(Topology.of(overlay));
        long version = ++versions;
        for (Member member : members) {
            NeighbourSet set = NeighbourSet.of(member.id, topology.neighbours(member.id), topology.costs(member.id));
            at(random.nextLong(withinMicros + 1), () -> {
                if (member.alive && version > member.version) {
                    member.version = version;
                    member.topology = topology;
                    member.profiles = profiles;
                    member.disseminator.setNeighbours(set);
                }
            });
        }
    }

    private boolean reaches(int from, int to) {
        return members[from].alive
                && members[to].alive
                && sides[from] == sides[to]
                && (hub < 0 || from == hub || to == hub);
    }

    /** Publishes a batch unless the source is dead or must wait, and returns whether it did. */
    public boolean publish(int source, int count, int bytes) {
        return publish(source, bytes, Collections.nCopies(count, "topic"));
    }

    /** Publishes a batch with one message on each of the given topics, like {@link #publish(int, int, int)}. */
    boolean publish(int source, int bytes, List<String> names) {
        int count = names.size();
        Member member = members[source];
        if (!member.alive || member.disseminator.publishDelayMicros(bytes) > 0) {
            return false;
        }
        Batch batch = member.disseminator.nextBatch(
                count, bytes, names.stream().mapToInt(TopicClasses::key).toArray());
        topics.computeIfAbsent(new StreamId(source, batch.incarnation()), id -> new ArrayList<>())
                .addAll(names);
        List<Long> times =
                published.computeIfAbsent(new StreamId(source, batch.incarnation()), id -> new ArrayList<>());
        IntStream.range(0, count).forEach(i -> times.add(clock.now()));
        member.disseminator.publish(batch, contents(batch));
        return true;
    }

    private static List<Object> contents(Batch batch) {
        return IntStream.range(0, batch.chunks())
                .<Object>mapToObj(index -> batch.first() * 1_000 + index)
                .toList();
    }

    /** Returns the number of pieces that peers received for each one that they needed. */
    public double copies() {
        long pieces = 0;
        long duplicates = 0;
        for (Member member : members) {
            pieces += member.disseminator.counts().pieces();
            duplicates += member.disseminator.counts().duplicates();
        }
        return (double) pieces / (pieces - duplicates);
    }

    /**
     * Checks that every live peer was given each message of the live sources that was published after it started, and
     * returns the number of these messages that it was given only as gaps.
     */
    public long missed(String context) {
        long missed = 0;
        for (Member source : members) {
            StreamId id = new StreamId(source.id, source.startedMicros);
            List<Long> times = published.getOrDefault(id, List.of());
            for (Member member : members) {
                Account account = member.accounts.getOrDefault(id, new Account());
                for (int number = 0; source.alive && member.alive && number < times.size(); number++) {
                    if (times.get(number) >= member.startedMicros
                            && !account.delivered.get(number)
                            && !account.skipped.get(number)) {
                        boolean reported = account.first >= 0 && account.first <= number && number < account.next;
                        assertTrue(
                                reported, context + ": peer " + member.id + " silently lacks " + number + " of " + id);
                        missed++;
                    }
                }
            }
        }
        return missed;
    }

    /** One incarnation of a peer. */
    public final class Member implements DisseminationEnvironment {
        final int id;
        final long startedMicros = clock.now();
        public final Disseminator disseminator;
        final Map<StreamId, Account> accounts = new HashMap<>();
        /** Whether its driver reports each chunk that it sends as certain to arrive. */
        boolean reliable;

        private final List<List<Object>> inFlight = new ArrayList<>();

        public boolean alive = true;
        /** Whether it sends no pieces, although its notices offer them. */
        public boolean withholds;
        /** Whether nothing that is sent to it leaves the sender's queue. */
        boolean stalled;

        /** The uplink rate that it announces when the world is next rewired; 0 for none. */
        public double announcedMbps;
        /** The number of pieces that it has sent or withheld. */
        long sentPieces;

        public boolean relays = true;
        /** The time since which it has had each of its filters: a topic, or a prefix followed by #. */
        private final Map<String, Long> filters = new HashMap<>(Map.of("#", clock.now()));

        private Profiles profiles = Profiles.UNKNOWN;

        public double uplinkBytesPerMicro = BYTES_PER_MICRO;

        /** The time for which its clock has stood still. */
        long sleptMicros;

        long deliveredMicros;
        private final Map<Integer, Long> incarnations = new HashMap<>();
        private final int[] queued = new int[members.length];
        private Topology topology = Topology.of(new Overlay(0, 1));
        private long version;
        private long wakeMicros;
        private long freeMicros;

        Member(int id) {
            this.id = id;
            this.disseminator = new Disseminator(id, clock.now(), nowMicros(), rule, limits, this, random.nextLong());
        }

        /** Replaces its filters. The other peers learn of that when the world is next rewired. */
        void subscribe(String... next) {
            filters.keySet().retainAll(List.of(next));
            Arrays.stream(next).forEach(filter -> filters.putIfAbsent(filter, clock.now()));
            disseminator.setInterest(profile().interest());
        }

        private MemberProfile profile() {
            return MemberProfile.of(
                    announcedMbps, relays, Interest.of(filters.keySet()).under(rule, relays));
        }

        @Override
        public Profiles profiles() {
            return profiles;
        }

        @Override
        public void skipped(int source, long incarnation, long first, long end) {
            account(source, incarnation, first, end).skipped.set((int) first, (int) end);
            StreamId stream = new StreamId(source, incarnation);
            for (int number = (int) first; number < end; number++) {
                String topic = topics.get(stream).get(number);
                long micros = published.get(stream).get(number);
                filters.forEach((filter, since) -> assertTrue(
                        micros < since
                                || !(filter.endsWith("#")
                                        ? topic.startsWith(filter.replace("#", ""))
                                        : topic.equals(filter)),
                        () -> "peer " + id + " skips a message on " + topic));
            }
        }

        @Override
        public long nowMicros() {
            return clock.now() - sleptMicros;
        }

        @Override
        public long sleptMicros() {
            return sleptMicros;
        }

        @Override
        public void wake(long atMicros) {
            assertTrue(atMicros >= nowMicros());
            wakeMicros = atMicros;
            at(atMicros - nowMicros(), () -> {
                if (alive && wakeMicros == atMicros) {
                    disseminator.expire();
                }
            });
        }

        @Override
        public boolean isInFlight(int neighbour, Batch batch, int index) {
            return inFlight.contains(List.of(neighbour, batch, index));
        }

        @Override
        public boolean hasRoom(int neighbour) {
            return queued[neighbour] < QUEUE_BYTES && !members[neighbour].stalled;
        }

        @Override
        public void send(int to, Packet packet) {
            packets++;
            sentPieces += packet instanceof Packet.Piece ? 1 : 0;
            if (withholds
                    && packet instanceof Packet.Piece piece
                    && piece.batch().source() != id) {
                return;
            }
            if (reliable && packet instanceof Packet.Piece piece) {
                inFlight.add(List.of(to, piece.batch(), piece.index()));
            }
            int bytes = packet.wireBytes();
            freeMicros = Math.max(freeMicros, clock.now()) + (long) (bytes / uplinkBytesPerMicro);
            queued[to] += bytes;
            at(freeMicros - clock.now(), () -> {
                queued[to] -= bytes;
                int copies = random.nextDouble() < loss ? 0 : jitterMicros > 0 && random.nextInt(50) == 0 ? 2 : 1;
                for (int copy = 0; alive && copy < copies; copy++) {
                    at(delay(id, to) + random.nextLong(jitterMicros + 1), () -> {
                        if (members[to].alive && !members[to].stalled && sides[id] == sides[to]) {
                            members[to].receive(id, packet);
                        }
                    });
                }
                if (alive) {
                    disseminator.writable(to);
                }
            });
        }

        private void receive(int from, Packet packet) {
            if (!dropped.test(packet)) {
                disseminator.receive(from, packet);
            }
        }

        @Override
        public void deliver(Batch batch, List<Object> contents) {
            assertEquals(contents(batch), contents);
            Long latest = incarnations.put(batch.source(), batch.incarnation());
            assertTrue(latest == null || latest <= batch.incarnation(), "an earlier incarnation follows a later one");
            account(batch.source(), batch.incarnation(), batch.first(), batch.end())
                    .delivered
                    .set((int) batch.first(), (int) batch.end());
            deliveredMicros = clock.now();
            assertTrue(disseminator.storedBytes() <= limits.totalBytes() + DisseminationLimits.charge(Batch.MAX_BYTES));
        }

        @Override
        public void gap(int source, long incarnation, long first, long end) {
            account(source, incarnation, first, end);
        }

        private Account account(int source, long incarnation, long first, long end) {
            StreamId stream = new StreamId(source, incarnation);
            assertTrue(
                    first < end
                            && end <= published.getOrDefault(stream, List.of()).size(),
                    "no such messages");
            Account account = accounts.computeIfAbsent(stream, key -> new Account());
            if (account.first < 0) {
                account.first = first;
            } else {
                assertEquals(account.next, first, "peer " + id + " repeats or skips a message of " + stream);
            }
            account.next = end;
            return account;
        }

        @Override
        public Topology topology() {
            return topology;
        }

        Account of(int source) {
            return accounts.getOrDefault(new StreamId(source, members[source].startedMicros), new Account());
        }
    }

    public long total(ToLongFunction<DisseminationCounts> count) {
        return Arrays.stream(members)
                .mapToLong(member -> count.applyAsLong(member.disseminator.counts()))
                .sum();
    }
}
