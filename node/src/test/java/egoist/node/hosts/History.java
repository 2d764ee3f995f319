package egoist.node.hosts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A random history of a small overlay, after which its members can still be connected. The members are numbered from 1.
 * The <em>founders</em> have met when the history begins, and the others join during it.
 *
 * <p>A seed draws two to six members, their kind of links, their relays, and a minute of joins, restarts, pauses and
 * cuts. A cut lies between two members or two sites, in one direction or both. It stops all packets, TCP, UDP or only
 * new connections, and may remain. Before that minute, two members swap addresses, one is reinstalled, a stranger gets
 * one's address, or all restart with losses that are months old. Most histories join through a host name with several
 * addresses.
 *
 * <p>A negative seed has a shared key and plain messages. Any other has durable messages and an authority, which renews the
 * certificates, deploys, withdraws an invitation and may remove the last member. Half of those overlays are chains, in which
 * each member reaches only the two beside it. In a quarter, the last member is a guest instead, whose certificate ends while
 * another member is stopped.
 */
final class History {
    static final int SECONDS = 60;

    /** The time at which the founders start. */
    static final int BEFORE = -1;

    private static final int NEVER = Integer.MAX_VALUE;

    final boolean certified;
    final boolean chain;

    /** Whether the member that is removed is a guest, whose certificate ends. */
    final boolean guest;

    /** The member that is removed or expires, or 0. */
    final int removed;

    final int size;
    final int founders;
    final boolean bothWays;
    final int k;

    /** Whether services are used all the time. That leaves stale connections, but also makes nodes dial. */
    final boolean busy;

    /** Whether each member joins through a host name, which also lists its own address and a dead one. */
    final boolean named;

    final Incident incident;
    /** The founders in a random order. The incident concerns the first, or the first two. */
    final List<Integer> affected;

    final List<Integer> relays;
    final List<Event> events = new ArrayList<>();

    private final SplittableRandom random;
    private final List<Integer> bootstraps = new ArrayList<>();
    private final List<Integer> renewalSeconds = new ArrayList<>();
    private final List<Cut> cuts = new ArrayList<>();

    enum Action {
        START,
        STOP,
        CRASH,
        PAUSE,
        RESUME,
        CHANGE_CUTS,
        /** A member that has crashed starts from its backup. */
        RESTORE,
        DEPLOY,
        /** The authority deploys a policy of a later version. */
        DEPLOY_UNKNOWN,
        REMOVE,
        EXPIRE,
        WITHDRAW
    }

    /** What happens to the founders' machines after they have met, and before the events. */
    enum Incident {
        SWAPPED_ADDRESSES,
        REINSTALLATION,
        /** A member moves, and a node with another key gets its address. */
        STRANGER,
        /** All restart, and their files say that they lost each other months ago. */
        MONTHS_APART,
        /** A member is stopped for a backup, which it later returns to. */
        BACKUP
    }

    record Event(int second, Action action, int member) {}

    /** What a host does with the packets from another, as a rule of nftables. */
    enum Filter {
        ALL("drop"),
        TCP("meta l4proto tcp drop"),
        UDP("meta l4proto udp drop"),
        FIREWALL("ct state new drop"),
        DROP_DIALS("tcp flags & (syn | ack) == syn drop"),
        REFUSE_DIALS("tcp flags & (syn | ack) == syn reject with tcp reset");

        final String rule;

        Filter(String rule) {
            this.rule = rule;
        }
    }

    private record Cut(Filter filter, List<Integer> from, List<Integer> to, boolean mutual, int start, int end) {
        boolean applies(int sender, int receiver, int second) {
            boolean forwards = from.contains(sender) && to.contains(receiver);
            boolean backwards = mutual && from.contains(receiver) && to.contains(sender);
            return start <= second && second < end && (forwards || backwards);
        }

        @Override
        public String toString() {
            return filter + " " + from + (mutual ? " <-> " : " -> ") + to + " from " + start
                    + (end == NEVER ? " on" : " to " + end);
        }
    }

    History(long seed) {
        random = new SplittableRandom(seed);
        certified = seed >= 0;
        chain = certified && seed % 2 == 0;
        guest = certified && (seed % 8 == 1 || seed % 8 == 2);
        int drawn = chain ? random.nextInt(4, 7) : Math.max(random.nextInt(2, 7), random.nextInt(2, 7));
        int fewestRemaining = chain ? 4 : 2;
        size = guest ? Math.max(drawn, fewestRemaining + 1) : drawn;
        removed = guest || (certified && size > fewestRemaining && random.nextBoolean()) ? size : 0;
        founders = guest ? size : Math.max(2, size - random.nextInt(3));
        bothWays = random.nextBoolean();
        busy = random.nextBoolean();
        relays = someMembers();
        incident = Incident.values()[Math.floorMod(seed, Incident.values().length)];
        affected = shuffled(members().subList(0, founders));
        for (int member : members()) {
            bootstraps.add(member == 1 || chain ? member - 1 : random.nextInt(1, member));
            renewalSeconds.add(random.nextInt(2 * SECONDS));
            drawEvents(member);
            if (chain && member + 2 <= size) {
                cuts.add(
                        new Cut(Filter.ALL, List.of(member), members().subList(member + 1, size), true, BEFORE, NEVER));
            }
        }
        if (certified) {
            drawOrders();
        }
        for (int wanted = cuts.size() + random.nextInt(2, 7); cuts.size() < wanted; ) {
            cuts.add(drawCut());
            if (!canBeConnected()) {
                cuts.remove(cuts.size() - 1);
            }
        }
        cuts.stream()
                .flatMapToInt(cut -> IntStream.of(cut.start, cut.end))
                .filter(second -> second != BEFORE && second != NEVER)
                .forEach(second -> events.add(new Event(second, Action.CHANGE_CUTS, 0)));
        events.sort(Comparator.comparingInt(Event::second));
        // If some pairs cannot connect, one member may need a link to every other.
        boolean allConnect = members().stream().allMatch(a -> members().stream().allMatch(b -> connects(a, b)));
        k = !allConnect ? 6 : bothWays ? 4 : 2;
        named = random.nextBoolean() || incident == Incident.SWAPPED_ADDRESSES || incident == Incident.STRANGER;
    }

    <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, new Random(random.nextLong()));
        return copy;
    }

    List<Integer> members() {
        return IntStream.rangeClosed(1, size).boxed().toList();
    }

    /** Returns the members that are not removed. */
    List<Integer> remaining() {
        return members().stream().filter(member -> member != removed).toList();
    }

    /** Returns the member that is reinstalled or restored, or 0. */
    int withLostData() {
        return incident == Incident.REINSTALLATION || incident == Incident.BACKUP ? affected.get(0) : 0;
    }

    /** Returns when a member's certificate is due, counted from before the founders start. */
    int renewalSecond(int member) {
        return renewalSeconds.get(member - 1);
    }

    /** Returns the member through which another joins, or 0 for the first. */
    int bootstrap(int member) {
        return bootstraps.get(member - 1);
    }

    /** Draws at least one member, but not all. */
    private List<Integer> someMembers() {
        int bits = random.nextInt(1, (1 << size) - 1);
        return members().stream()
                .filter(member -> (bits & (1 << (member - 1))) != 0)
                .toList();
    }

    private void drawEvents(int member) {
        int start = random.nextInt(SECONDS - 10);
        if (member > founders) {
            events.add(new Event(start, Action.START, member));
        } else if (incident == Incident.BACKUP && member == affected.get(0)) {
            events.add(new Event(start, Action.CRASH, member));
            events.add(new Event(random.nextInt(start + 1, SECONDS), Action.RESTORE, member));
        } else if (random.nextBoolean()) {
            Action action = pick(List.of(Action.STOP, Action.CRASH, Action.PAUSE));
            Action end = action == Action.PAUSE ? Action.RESUME : Action.START;
            events.add(new Event(start, action, member));
            events.add(new Event(random.nextInt(start + 1, SECONDS), end, member));
        }
    }

    private void drawOrders() {
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            Action action = random.nextInt(3) == 0 ? Action.DEPLOY_UNKNOWN : Action.DEPLOY;
            events.add(new Event(random.nextInt(SECONDS), action, 1));
        }
        events.add(new Event(random.nextInt(SECONDS), Action.WITHDRAW, 1));
        if (guest) {
            drawExpiry();
        } else if (removed != 0) {
            events.add(new Event(random.nextInt(SECONDS), Action.REMOVE, removed));
        }
    }

    /** One member is stopped for so long before the expiry that the guest publishes meanwhile. */
    private void drawExpiry() {
        int end = random.nextInt(20, SECONDS - 10);
        int stopped = pick(
                remaining().stream().filter(member -> member != withLostData()).toList());
        Set<Action> outages = Set.of(Action.START, Action.STOP, Action.CRASH, Action.PAUSE, Action.RESUME);
        events.removeIf(event -> event.member == stopped && outages.contains(event.action));
        events.add(new Event(random.nextInt(end - 12), pick(List.of(Action.STOP, Action.CRASH)), stopped));
        events.add(new Event(end, Action.EXPIRE, removed));
        events.add(new Event(random.nextInt(end + 3, SECONDS), Action.START, stopped));
    }

    /** Returns when the guest's certificate ends. There must be a guest. */
    int expirySecond() {
        return events.stream()
                .filter(event -> event.action == Action.EXPIRE)
                .findAny()
                .orElseThrow()
                .second;
    }

    /** Draws a cut between two sites, or between one member of each. */
    private Cut drawCut() {
        List<Integer> site = someMembers();
        List<Integer> rest =
                members().stream().filter(member -> !site.contains(member)).toList();
        boolean onePair = random.nextBoolean();
        int start = random.nextInt(4) == 0 ? BEFORE : random.nextInt(SECONDS / 2);
        return new Cut(
                pick(List.of(Filter.values())),
                onePair ? List.of(pick(site)) : site,
                onePair ? List.of(pick(rest)) : rest,
                random.nextBoolean(),
                start,
                random.nextBoolean() ? NEVER : random.nextInt(start + 5, SECONDS));
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    /** Returns whether every member can join, and the founders can connect in the end. */
    private boolean canBeConnected() {
        List<Integer> staying =
                remaining().stream().filter(member -> member <= founders).toList();
        Set<Integer> reached = new HashSet<>(Set.of(1));
        for (int round = 1; round < founders; round++) {
            for (int member : staying) {
                if (reached.stream().anyMatch(other -> connects(member, other))) {
                    reached.add(member);
                }
            }
        }
        return reached.size() == staying.size()
                && members().stream()
                        .allMatch(member -> dials(member, bootstrap(member), member > founders ? SECONDS : BEFORE));
    }

    List<Filter> filters(int sender, int receiver, int second) {
        return cuts.stream()
                .filter(cut -> cut.applies(sender, receiver, second))
                .map(Cut::filter)
                .toList();
    }

    private boolean dials(int from, int to, int second) {
        return filters(from, to, second).stream().allMatch(filter -> filter == Filter.UDP)
                && filters(to, from, second).stream().noneMatch(filter -> filter == Filter.ALL || filter == Filter.TCP);
    }

    /** Returns whether either member can dial the other after the history. */
    boolean connects(int a, int b) {
        return dials(a, b, SECONDS) || dials(b, a, SECONDS);
    }

    @Override
    public String toString() {
        String actions = events.stream()
                .filter(event -> event.action != Action.CHANGE_CUTS)
                .map(event -> event.action + " " + event.member + " at " + event.second)
                .collect(Collectors.joining(", "));
        return "%d members, bootstraps %s, relays %s, k %d, both ways %b, busy %b, named %b%n%s of %s%n%s%n%s"
                .formatted(size, bootstraps, relays, k, bothWays, busy, named, incident, affected, actions, cuts);
    }
}
