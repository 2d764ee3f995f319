package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.LostMembers;
import egoist.node.view.Seed;
import egoist.protocol.PeerConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lists the addresses that this node should keep dialling, and computes how often to dial each. They belong to members
 * with which the node has lost contact, and to the nodes through which it joins the overlay (the setting
 * {@code overlay.bootstrap}). Each IP address to which that setting currently resolves is a separate target, called a
 * <em>seed</em>.
 *
 * <p>{@link DialSchedule} picks the next address to dial from this list. Callers must hold the lock of
 * {@code DialSchedule}.
 */
final class DialTargets {
    /** The pause for a lost member is the age of the loss divided by this, so it begins to grow after 60 epochs. */
    private static final int AGE_PER_PAUSE = 120;

    /**
     * The same divisor for a member that is not expected back. If that member returns, it dials this node itself,
     * unless a firewall prevents that.
     */
    private static final int ABSENCE_PER_PAUSE = 8;

    private static final int MAX_PAUSE_EPOCHS = 30;

    /** The pause at an address that leads to this node or a live member. A load balancer may lead elsewhere next time. */
    private static final int TAKEN_PAUSE_EPOCHS = 10;

    /** The number of most recently lost members whose pause does not grow while this node is alone. */
    private static final int LAST_RESORTS = 3;

    /** With partial views, about this many nodes dial a lost member, however large the overlay is. */
    private static final int DIALLERS_PER_MEMBER = 16;

    private final Directory directory;
    private final FrameLinks links;
    private final LostMembers lost;
    private final List<Endpoint> bootstraps;
    private final Resolver resolver;
    private final long epochNanos;

    /** The time without a connection after which this node has missed a renewal of its entry at a bootstrap node. */
    private final long listedNanos;

    private final Map<Object, Address> addresses = new HashMap<>();

    /** Since when each stored member has been missing in this run. */
    private Map<GlobalId, Long> missedNanos = new HashMap<>();

    /** Resolves host names without blocking. */
    interface Resolver {
        /**
         * Returns the present addresses of an entry, or the entry itself if they are not known.
         *
         * @param doubtful whether the name should be looked up again soon
         */
        List<Endpoint> addresses(Endpoint entry, boolean doubtful);
    }

    /**
     * What is known about an address. All seeds and members that have had the address share one object, so one dial
     * serves them all.
     */
    static final class Address {
        private OptionalLong triedNanos = OptionalLong.empty();
        private boolean dialling;
        private @Nullable AnsweringNode answer;

        /** The record of the node that has answered the latest dial: this node, a member or a bootstrap node. */
        private @Nullable KnownNode holder;

        /** The bootstrap node that was last asked for its members here. */
        private @Nullable KnownNode asked;

        private long connectedNanos;

        /** The number of dials in a row that this node or a member has answered while this node was not alone. */
        private int answers;

        /** Returns the time since the latest dial began, or -1 while it lasts. */
        long idleNanos(long now) {
            if (dialling) {
                return -1;
            }
            return triedNanos.isEmpty() ? Long.MAX_VALUE : now - triedNanos.getAsLong();
        }

        void begin(long now) {
            triedNanos = OptionalLong.of(now);
            dialling = true;
        }

        void end() {
            dialling = false;
        }

        void asked(KnownNode roster, long now) {
            asked = roster;
            connectedNanos = now;
        }
    }

    /**
     * A seed or member that is missing.
     *
     * @param ageNanos how long it has been missing; -1 for a seed, which therefore comes first
     * @param recent whether it is a seed or a recent loss, and neither this node nor a live member has its address
     */
    record Target(Callee callee, Address address, long pauseNanos, long ageNanos, boolean recent) {}

    DialTargets(
            Directory directory,
            FrameLinks links,
            LostMembers lost,
            List<Endpoint> bootstraps,
            Resolver resolver,
            PeerConfig config) {
        this.directory = directory;
        this.links = links;
        this.lost = lost;
        this.bootstraps = bootstraps;
        this.resolver = resolver;
        this.epochNanos = TimeUnit.MICROSECONDS.toNanos(config.rewiring().epochMicros());
        this.listedNanos = TimeUnit.MICROSECONDS.toNanos(config.joining().retryMaxMicros()) + epochNanos / 4;
    }

    long epochNanos() {
        return epochNanos;
    }

    Address address(Callee callee) {
        return addresses.computeIfAbsent(key(callee), key -> new Address());
    }

    /** Members behind different NATs often have the same private address, so each of them has a key of its own. */
    private static Object key(Callee callee) {
        KnownNode node = callee.node();
        if (node == null) {
            return List.of(callee.endpoint());
        }
        return node.isHidden() ? node.id() : node.endpoints();
    }

    /** Returns each seed with the entry of {@code overlay.bootstrap} that it comes from. */
    private Map<Endpoint, Endpoint> seeds() {
        Map<Endpoint, Endpoint> seeds = new LinkedHashMap<>();
        for (Endpoint entry : bootstraps) {
            resolver.addresses(entry, lost.isAlone()).forEach(seed -> seeds.putIfAbsent(seed, entry));
        }
        return seeds;
    }

    private static boolean advertises(KnownNode node, Endpoint seed, Endpoint entry) {
        return node.endpoints().contains(seed) || node.endpoints().contains(entry);
    }

    /** Returns this node or the live member that advertises a seed, or null. */
    private @Nullable KnownNode owner(Endpoint seed, Endpoint entry) {
        if (advertises(directory.self(), seed, entry)) {
            return directory.self();
        }
        return directory.others().stream()
                .filter(node -> advertises(node, seed, entry) && lost.isAlive(node.id()))
                .max(Comparator.comparingLong(KnownNode::issuedMicros))
                .orElse(null);
    }

    /** Returns the current record of the node that has answered at an address, or null if it has moved since. */
    private @Nullable KnownNode holder(Address address) {
        KnownNode then = address.holder;
        if (then == null) {
            return null;
        }
        KnownNode now = directory.record(then.id());
        return now != null && now.endpoints().equals(then.endpoints()) ? now : null;
    }

    /** Returns an open connection that makes a dial unnecessary, or null. */
    @Nullable
    FrameLink linkTo(Callee callee) {
        KnownNode node = callee.node() == null ? holder(address(callee)) : callee.node();
        if (callee.node() == null && node != null && !node.roster() && isTaken(callee, address(callee))) {
            return null; // only a new connection shows whether a load balancer also leads elsewhere
        }
        FrameLink link = node == null ? null : links.link(directory.local(node.id()));
        return link == null && callee.node() == null ? links.linkTo(callee.endpoint()) : link;
    }

    /**
     * Returns the seeds for the peer's join requests. A node that has joined only renews its entry at bootstrap nodes.
     */
    List<Callee> contacts() {
        List<Callee> contacts = new ArrayList<>();
        seeds().forEach((seed, entry) -> {
            KnownNode holder = holder(address(Callee.at(seed)));
            if (lost.isAlone() ? !advertises(directory.self(), seed, entry) : holder != null && holder.roster()) {
                contacts.add(Callee.at(seed));
            }
        });
        return contacts;
    }

    /** Returns what is missing: the seeds, and then the members from the latest loss on. */
    List<Target> missing(long now) {
        List<Target> targets = new ArrayList<>();
        Set<Object> keys = new HashSet<>();
        seeds().forEach((seed, entry) -> {
            Callee callee = Callee.at(seed);
            keys.add(key(callee));
            KnownNode owner = owner(seed, entry);
            if (owner == null || isDoubtful(owner, seed, entry)) {
                renewListing(callee, now);
                // A bootstrap node names this node to all who ask later, so one request is enough while it lists this
                // node.
                if (!isListed(address(callee), now)) {
                    targets.add(target(callee, 0, -1, true));
                }
            }
        });
        List<KnownNode> others = directory.others();
        others.forEach(node -> keys.add(key(Callee.of(node))));
        addresses.keySet().retainAll(keys);
        List<Target> members = missingMembers(others, now);
        for (int i = 0; lost.isAlone() && i < Math.min(LAST_RESORTS, members.size()); i++) {
            members.set(i, target(members.get(i).callee, 0, members.get(i).ageNanos, true));
        }
        targets.addAll(members);
        return targets;
    }

    /** Returns whether a seed is one of this node's further addresses, which may turn out to be a load balancer's. */
    private boolean isDoubtful(KnownNode owner, Endpoint seed, Endpoint entry) {
        return owner.id().equals(directory.self().id()) && !List.of(seed, entry).contains(owner.endpoint());
    }

    /** Returns whether a bootstrap node at an address still lists this node. */
    private boolean isListed(Address address, long now) {
        KnownNode node = holder(address);
        return node != null
                && node.roster()
                && address.asked != null
                && Arrays.equals(node.probeKey(), address.asked.probeKey())
                && now - address.connectedNanos <= listedNanos;
    }

    /**
     * Extends this node's listing at a bootstrap node while the two are connected, because the peer then renews its
     * entry.
     */
    private void renewListing(Callee seed, long now) {
        Address address = address(seed);
        if (isListed(address, now) && linkTo(seed) != null) {
            address.connectedNanos = now;
        }
    }

    private List<Target> missingMembers(List<KnownNode> others, long now) {
        Map<GlobalId, Long> before = missedNanos;
        missedNanos = new HashMap<>();
        List<Target> targets = new ArrayList<>();
        for (KnownNode node : others) {
            OptionalLong age = lost.ageNanos(node.id());
            boolean alive = lost.isAlive(node.id());
            boolean linked = lost.hasPath(node.id());
            if (node.roster() || isLeftToOthers(node) || (age.isEmpty() && (alive || (node.isHidden() && !linked)))) {
                continue;
            }
            long absence = now - before.getOrDefault(node.id(), now);
            missedNanos.put(node.id(), now - absence);
            if (age.isPresent() && !alive) {
                targets.add(target(Callee.of(node), age.getAsLong() / AGE_PER_PAUSE, age.getAsLong(), true));
            } else if (absence >= epochNanos / 2) {
                // During the first half epoch, the member is probably joining or leaving. After that, even a running
                // member is dialled, to find out what fails.
                targets.add(
                        alive || linked
                                ? target(Callee.of(node), 0, absence, true)
                                : target(Callee.of(node), absence / ABSENCE_PER_PAUSE, Long.MAX_VALUE, false));
            }
        }
        targets.sort(Comparator.comparingLong(Target::ageNanos));
        return targets;
    }

    /** Thousands of nodes with partial views must not all dial each lost member, so each dials its own share. */
    private boolean isLeftToOthers(KnownNode node) {
        KnownNode self = directory.self();
        int shares = self.view().suitsThousands() ? Math.max(1, lost.withPath() / DIALLERS_PER_MEMBER) : 1;
        return Math.floorMod(self.id().low() ^ node.id().low(), shares) != 0;
    }

    private Target target(Callee callee, long grownNanos, long ageNanos, boolean expected) {
        Address address = address(callee);
        long least = isTaken(callee, address) ? TAKEN_PAUSE_EPOCHS * epochNanos : epochNanos / 2;
        if (callee.node() == null) {
            // Replicas that start together behind a load balancer may form several overlays, so the pause begins short.
            least = Math.min(least, epochNanos / 2 * Math.max(1, address.answers));
        }
        long pause = Math.max(least, Math.min(grownNanos, MAX_PAUSE_EPOCHS * epochNanos));
        return new Target(callee, address, pause, ageNanos, expected && pause == epochNanos / 2);
    }

    private boolean isTaken(Callee callee, Address address) {
        KnownNode holder = holder(address);
        if (holder != null && holder.id().equals(directory.self().id())) {
            return callee.node() != null || !lost.isAlone();
        }
        return holder != null && lost.isAlive(holder.id()) && lost.hasPath(holder.id());
    }

    /** Records an answer for all members that have had the dialled address, and returns those members. */
    List<KnownNode> answered(Callee callee, AnsweringNode answer) {
        Address address = address(callee);
        GlobalId id = answer.id();
        boolean admitted = answer.kind() == AnsweringNode.Kind.MEMBER || answer.kind() == AnsweringNode.Kind.SELF;
        address.answer = answer;
        address.holder = id != null && admitted ? directory.record(id) : null;
        address.answers = admitted && !lost.isAlone() ? address.answers + 1 : 0;
        List<KnownNode> members = directory.others();
        members.removeIf(node -> !key(Callee.of(node)).equals(key(callee)));
        members.forEach(node -> lost.tried(node.id(), answer));
        return members;
    }

    /** Returns who answers at each seed, given which host names have no address. */
    List<Seed> describeSeeds(Predicate<Endpoint> unknown) {
        List<Seed> all = new ArrayList<>();
        seeds().forEach((seed, entry) -> {
            KnownNode owner = owner(seed, entry);
            AnsweringNode answer = address(Callee.at(seed)).answer;
            if (owner != null) {
                boolean self = owner.id().equals(directory.self().id());
                answer = new AnsweringNode(self ? AnsweringNode.Kind.SELF : AnsweringNode.Kind.MEMBER, owner.id());
            } else if (unknown.test(seed)) {
                all.add(new Seed(
                        entry.toString(),
                        seed.toString(),
                        "nobody",
                        "unknown host: check the name and the name server"));
                return;
            }
            String label = answer == null ? "untried" : answer.kind().name().toLowerCase(Locale.ROOT);
            String text = answer == null
                    ? "not dialled yet"
                    : answer.who(directory)
                            + (answer.kind() == AnsweringNode.Kind.REFUSED ? " refuses or is refused" : " answers");
            all.add(new Seed(entry.toString(), seed.toString(), label, text));
        });
        return all;
    }
}
