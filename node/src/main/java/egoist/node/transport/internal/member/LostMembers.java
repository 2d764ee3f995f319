package egoist.node.transport.internal.member;

import egoist.node.files.DurableFiles;
import egoist.node.identity.GlobalId;
import egoist.node.internal.NameMatching;
import egoist.node.transport.internal.TransportClock;
import egoist.node.view.LostMember;
import egoist.node.view.LostMember.Cause;
import egoist.node.view.Refusal;
import egoist.protocol.PeerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the members that this node has seen alive and has not seen leave. Such a member is <em>lost</em> while no
 * path of links leads to it. The peer cannot tell, because it forgets dead members, and all members in a restart.
 * Thread-safe.
 */
public final class LostMembers {
    /** The file in the data directory. A line holds a member's id and, if it is lost, since when in seconds. */
    private static final String FILE = "contacts";

    private final Directory directory;
    private final Path file;
    private final TransportClock clock;
    /** How long a loss must last to be listed. Joins and repairs leave members without a path briefly. */
    private final long graceNanos;

    private final Set<String> expected = new HashSet<>();
    private final Map<String, Loss> losses = new HashMap<>();
    /** The members of the previous run that no event of this run has named. */
    private final Set<String> unreported = new HashSet<>();
    /** Guards {@link #saved}. It is a lock of its own, so that the peer's thread never waits for the disk. */
    private final Object saving = new Object();

    private String saved = "";
    private Set<String> alive = Set.of();

    private record Loss(long sinceSeconds, long noticedNanos, boolean dialFailed) {}

    /** Loads the members of the previous run, which are lost until they are found again. */
    public LostMembers(Directory directory, Path dataDirectory, TransportClock clock, PeerConfig config) {
        this.directory = directory;
        this.file = dataDirectory.resolve(FILE);
        this.clock = clock;
        this.graceNanos = TimeUnit.MICROSECONDS.toNanos(config.rewiring().epochMicros() / 2);
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            lines.filter(line -> line.matches("[0-9a-f]{32}( [0-9]{1,12})?")).forEach(this::load);
        } catch (IOException | UncheckedIOException e) {
            // As at a first start, members are expected from when they are seen. Stored records are dialled anyway.
        }
        this.saved = text();
    }

    private void load(String line) {
        String[] words = line.split(" ", 2);
        long since = words.length > 1 ? Long.parseLong(words[1]) : nowSeconds();
        expected.add(words[0]);
        unreported.add(words[0]);
        losses.put(words[0], new Loss(since, clock.nanos(), false));
    }

    private long nowSeconds() {
        return TimeUnit.MICROSECONDS.toSeconds(clock.latestMicros());
    }

    /**
     * Takes over the peer's view of the other members, by their global ids.
     *
     * @param withPath the members to which a path of links leads
     * @param left the members that have announced their departure
     */
    public synchronized void update(Set<String> nowAlive, Set<String> withPath, Set<String> left) {
        alive = nowAlive;
        expected.addAll(nowAlive);
        unreported.removeAll(nowAlive);
        expected.removeAll(left);
        losses.keySet().removeIf(id -> withPath.contains(id) || left.contains(id));
        for (String id : expected) {
            if (!withPath.contains(id)) {
                losses.computeIfAbsent(id, same -> new Loss(nowSeconds(), clock.nanos(), false));
            }
        }
    }

    /** Returns whether the peer counts a member as alive. */
    public synchronized boolean isAlive(GlobalId id) {
        return alive.contains(id.toString());
    }

    /** Returns whether a member is alive, and a path of links leads to it. */
    public synchronized boolean hasPath(GlobalId id) {
        return isAlive(id) && since(id).isEmpty();
    }

    /** Returns, once each, the ids of the lost members that this run has never seen alive. */
    public synchronized List<String> takeMissingSinceStart() {
        if (unreported.isEmpty()) {
            return List.of();
        }
        List<String> missing = list(List.of(), id -> false).stream()
                .map(LostMember::id)
                .filter(unreported::contains)
                .toList();
        missing.forEach(unreported::remove);
        return missing;
    }

    /** Returns since when a member is lost, in seconds since 1970; empty if it is not lost. */
    public synchronized OptionalLong since(GlobalId id) {
        Loss loss = losses.get(id.toString());
        return loss == null ? OptionalLong.empty() : OptionalLong.of(loss.sinceSeconds);
    }

    /** Records the result of an attempt to connect to a member. */
    public synchronized void tried(GlobalId id, boolean connected) {
        losses.computeIfPresent(
                id.toString(), (same, loss) -> new Loss(loss.sinceSeconds, loss.noticedNanos, !connected));
    }

    /** Returns the lost members, the latest loss first. A removed member has no record, and is left out. */
    public synchronized List<LostMember> list(List<Refusal> refusals, Predicate<GlobalId> answersDatagrams) {
        List<LostMember> all = new ArrayList<>();
        losses.forEach((id, loss) -> {
            KnownNode node = directory.record(GlobalId.parse(id));
            if (node != null && !node.roster() && clock.nanos() - loss.noticedNanos >= graceNanos) {
                all.add(describe(node, loss, refusals, answersDatagrams.test(node.id())));
            }
        });
        all.sort(Comparator.comparing(LostMember::since).reversed().thenComparing(LostMember::name));
        return all;
    }

    private LostMember describe(KnownNode node, Loss loss, List<Refusal> refusals, boolean answersDatagrams) {
        String address = node.endpoint().toString();
        Refusal refusal = refusals.stream()
                .filter(one -> one.address().equals(address))
                .findAny()
                .orElse(null);
        Cause cause;
        String text;
        if (refusal != null) {
            cause = Cause.REFUSED;
            text = refusal.text();
        } else if (answersDatagrams && loss.dialFailed) {
            cause = Cause.NO_TCP;
            text = "it answers pings over UDP, but TCP to " + address + " fails";
        } else if (isAlive(node.id())) {
            cause = Cause.NO_PATH;
            text = "it is alive, but no path of links leads to it";
        } else {
            cause = Cause.NO_ANSWER;
            text = node.isHidden() ? "it is hidden, and does not answer" : "it does not answer at " + address;
        }
        Instant since = Instant.ofEpochSecond(Math.min(loss.sinceSeconds, nowSeconds()));
        return new LostMember(node.id().toString(), node.name(), address, since, cause, text);
    }

    /**
     * Stops expecting the lost members with that name or prefix of an id, unless they are alive. Returns whether there
     * were any.
     */
    public boolean forget(String name) throws IOException {
        boolean found = false;
        for (KnownNode node : directory.others()) {
            String id = node.id().toString();
            boolean byId = name.length() >= NameMatching.SAFE_DIGITS && NameMatching.isPrefix(name, id);
            if ((byId || NameMatching.same(name, node.name())) && !isAlive(node.id())) {
                found |= remove(id::equals);
            }
        }
        if (found) {
            save();
        }
        return found;
    }

    private synchronized boolean remove(Predicate<String> ids) {
        losses.keySet().removeIf(ids);
        return expected.removeIf(ids);
    }

    /** Writes the file if its text has changed. */
    public void save() throws IOException {
        // Under a wrong clock all records are invalid, but their members have not been removed.
        if (!directory.others().isEmpty()) {
            remove(id -> directory.record(GlobalId.parse(id)) == null);
        }
        synchronized (saving) {
            String text = text();
            if (!text.equals(saved)) {
                DurableFiles.write(file, text.getBytes(StandardCharsets.US_ASCII), DurableFiles.Readers.OWNER);
                saved = text;
            }
        }
    }

    private synchronized String text() {
        return expected.stream().sorted().map(this::line).collect(Collectors.joining());
    }

    private String line(String id) {
        Loss loss = losses.get(id);
        return id + (loss == null ? "" : " " + loss.sinceSeconds) + "\n";
    }
}
