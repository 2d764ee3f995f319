package egoist.node.transport.member;

import egoist.node.identity.GlobalId;
import egoist.node.view.Member;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the members that are known to be running, for example because they have just connected, but that the
 * overlay protocol does not list yet. After a restart, the protocol needs several seconds to measure the members and
 * announce links. Meanwhile, this class lets the node resolve the member names that its port forwards use. Thread-safe.
 */
public final class Sightings {
    /** The time within which the peer lists a member that is running. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** How long a starting node waits for its first list of members. */
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Directory directory;
    private final LongSupplier nanoClock;
    private final long startNanos;
    private final Map<GlobalId, Sighting> sightings = new ConcurrentHashMap<>();

    /** Unlike the sightings, these times stay when the peer lists the member as dead. */
    private final Map<GlobalId, Long> seenNanos = new ConcurrentHashMap<>();

    private volatile boolean expectsList;

    /**
     * The latest evidence that a member is running.
     *
     * @param restarted whether it shows a restart, which outdates an announced departure
     */
    private record Sighting(long atNanos, boolean restarted) {}

    /**
     * Creates an empty set.
     *
     * @param joins whether this node has bootstrap nodes
     */
    public Sightings(Directory directory, boolean joins, LongSupplier nanoClock) {
        this.directory = directory;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.expectsList = joins || !directory.others().isEmpty();
    }

    /** Records that a member has proved its key on a new connection. */
    public void seen(GlobalId member) {
        add(member, false);
    }

    /** Records a member's new record, which shows a restart if it has another probe key. */
    public void renewed(KnownNode before, KnownNode now) {
        if (!Arrays.equals(before.probeKey(), now.probeKey())) {
            add(now.id(), true);
        }
    }

    /** Records the live members that another node has listed in its reply to a join request. */
    public void listed(int[] locals) {
        Arrays.stream(locals).filter(local -> local > Directory.SELF).forEach(local -> seen(directory.global(local)));
        expectsList = false;
    }

    private void add(GlobalId member, boolean restarted) {
        if (directory.record(member) != null) {
            seenNanos.put(member, nanoClock.getAsLong());
            sightings.merge(
                    member,
                    new Sighting(nanoClock.getAsLong(), restarted),
                    (old, fresh) -> new Sighting(fresh.atNanos, old.restarted || restarted));
        }
    }

    /** Returns whether a member has lately shown that it runs, or another node has said so. */
    public boolean isRecent(GlobalId member) {
        Long at = seenNanos.get(member);
        return at != null && nanoClock.getAsLong() - at < VALID_NANOS;
    }

    /** Returns whether this node has just started, and has not learned yet which members are running. */
    public boolean isCatchingUp() {
        return expectsList && nanoClock.getAsLong() - startNanos < CATCH_UP_NANOS;
    }

    /** Returns whether this node knows of others, and has had no list of members from them, however long ago it started. */
    public boolean expectsList() {
        return expectsList;
    }

    /** Forgets the sightings that have expired, or that the peer's list of members has made unnecessary. */
    public void forgetListed(List<Member> listed) {
        seenNanos.keySet().removeIf(member -> !isRecent(member));
        if (!sightings.isEmpty()) {
            Map<String, Member> byId = byId(listed);
            sightings
                    .entrySet()
                    .removeIf(entry ->
                            !adds(entry.getValue(), byId.get(entry.getKey().toString())));
        }
    }

    /** Returns the peer's members together with the sighted ones. */
    public List<Member> addTo(List<Member> listed) {
        if (sightings.isEmpty()) {
            return listed;
        }
        Map<String, Member> all = byId(listed);
        sightings.forEach((id, sighting) -> {
            String digits = id.toString();
            KnownNode node = directory.record(id);
            if (node != null && !node.roster() && adds(sighting, all.get(digits))) {
                String address = node.endpoint().toString();
                all.put(digits, new Member(digits, node.name(), address, Member.State.ALIVE, false, -1, -1, "none"));
            }
        });
        return List.copyOf(all.values());
    }

    private boolean adds(Sighting sighting, @Nullable Member listed) {
        return (listed == null || (listed.state() == Member.State.LEFT && sighting.restarted))
                && nanoClock.getAsLong() - sighting.atNanos < VALID_NANOS;
    }

    private static Map<String, Member> byId(List<Member> members) {
        Map<String, Member> byId = new LinkedHashMap<>();
        members.forEach(member -> byId.put(member.id(), member));
        return byId;
    }
}
