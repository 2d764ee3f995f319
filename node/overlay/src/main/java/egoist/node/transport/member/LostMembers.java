package egoist.node.transport.member;

import egoist.node.Endpoint;
import egoist.node.address.NameMatching;
import egoist.node.files.DurableFiles;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.WallClock;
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
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which members of the overlay are lost, so that the node can warn of them and dial them again. A member is lost
 * if this node has seen it alive, it has not announced its departure, and no path of links leads to it now. The overlay
 * protocol cannot track this, because it forgets dead members and keeps nothing across a restart.
 *
 * <p>If a lost member has not answered for a day, or another node has taken its address, it is listed as a former
 * member and causes no more warnings. Thread-safe.
 */
public final class LostMembers {
    /** The file in the data directory. A line holds a member's id and, if it is lost, since when in seconds. */
    private static final String FILE = "contacts";

    private static final long FORMER_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final Set<Cause> TAKEN = Set.of(Cause.REPLACED, Cause.OWN_ADDRESS, Cause.STRANGER);

    private final Directory directory;
    private final Path file;
    private final WallClock clock;
    /** How long a loss must last to be listed. Joins and repairs leave members without a path briefly. */
    private final long graceNanos;

    private final Set<String> expected = new HashSet<>();
    private final Map<String, Loss> losses = new HashMap<>();
    /** Since when a path has led to each member, and to this node itself. */
    private final Map<String, Long> linkedNanos = new HashMap<>();

    /** The lost members that ran beside another node with the same address, as in two private networks. */
    private final Set<String> sharing = new HashSet<>();

    /** The members of the previous run that no event of this run has named. */
    private final Set<String> unreported = new HashSet<>();
    /** Guards {@link #saved}. It is a lock of its own, so that the peer's thread never waits for the disk. */
    private final Object saving = new Object();

    private String saved = "";
    private Set<String> alive = Set.of();
    private Set<String> linked = Set.of();
    private Set<String> leaving = Set.of();

    private record Loss(
            long sinceSeconds, long noticedNanos, @Nullable AnsweringNode answer) {}

    /** The members without a path, each list with the latest loss first. */
    public record Listing(List<LostMember> lost, List<LostMember> former) {}

    /** Loads the members of the previous run, which are lost until they are found again. */
    public LostMembers(Directory directory, Path dataDirectory, WallClock clock, PeerConfig config) {
        this.directory = directory;
        this.file = dataDirectory.resolve(FILE);
        this.clock = clock;
        this.graceNanos = TimeUnit.MICROSECONDS.toNanos(config.rewiring().epochMicros() / 2);
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            lines.filter(line -> line.matches("[0-9a-f]{32}( [0-9]{1,12})?")).forEach(this::load);
        } catch (IOException | UncheckedIOException e) {
            // Without the file, a member can be reported as lost only after this run has seen it.
            // The node still dials the members whose records it has stored.
        }
        this.saved = text();
    }

    private void load(String line) {
        String[] words = line.split(" ", 2);
        long since = words.length > 1 ? Long.parseLong(words[1]) : nowSeconds();
        expected.add(words[0]);
        unreported.add(words[0]);
        losses.put(words[0], new Loss(since, clock.nanos(), null));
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
        long now = clock.nanos();
        linkedNanos.putIfAbsent(directory.text(Directory.SELF), now);
        for (String id : linked) {
            if (!withPath.contains(id) && sharesAddress(id, now)) {
                sharing.add(id);
            }
        }
        linked.stream().filter(id -> !withPath.contains(id)).forEach(linkedNanos::remove);
        withPath.forEach(id -> linkedNanos.putIfAbsent(id, now));
        alive = nowAlive;
        linked = withPath;
        expected.addAll(nowAlive);
        unreported.removeAll(nowAlive);
        expected.removeAll(left);
        losses.keySet().removeIf(id -> withPath.contains(id) || left.contains(id));
        for (String id : expected) {
            if (!withPath.contains(id)) {
                losses.computeIfAbsent(id, same -> new Loss(nowSeconds(), clock.nanos(), null));
            }
        }
        sharing.retainAll(losses.keySet());
    }

    /** Returns whether another node with a member's address has run beside it for longer than a replacement can. */
    private boolean sharesAddress(String id, long now) {
        KnownNode node = directory.record(GlobalId.parse(id));
        return node != null
                && linkedNanos.entrySet().stream()
                        .filter(other -> !other.getKey().equals(id) && now - other.getValue() > 4 * graceNanos)
                        .map(other -> directory.record(GlobalId.parse(other.getKey())))
                        .anyMatch(other -> other != null && other.endpoint().equals(node.endpoint()));
    }

    /** Takes over the members that have announced their departure or their restart. */
    public synchronized void leaving(Set<String> members) {
        leaving = members;
    }

    /** Returns whether a dial to a member is expected to fail, because the member is leaving or already lost. */
    public synchronized boolean isKnownToBeAway(GlobalId id) {
        return leaving.contains(id.toString()) || (losses.containsKey(id.toString()) && !isAlive(id));
    }

    /** Returns whether another node has answered the latest dial to a lost member. */
    public synchronized boolean isDisplaced(GlobalId id) {
        Loss loss = losses.get(id.toString());
        return loss != null && loss.answer != null && loss.answer.isFromOtherThan(id);
    }

    /** Returns whether the peer counts a member as alive. */
    public synchronized boolean isAlive(GlobalId id) {
        return alive.contains(id.toString());
    }

    /** Returns whether a path of links leads to a member. */
    public synchronized boolean hasPath(GlobalId id) {
        return linked.contains(id.toString());
    }

    /** Returns the number of members to which a path leads. */
    public synchronized int withPath() {
        return linked.size();
    }

    /** Returns whether no path leads to any member. */
    public synchronized boolean isAlone() {
        return linked.isEmpty();
    }

    /** Returns, once each, the ids of the lost members that this run has never seen alive. */
    public synchronized List<String> takeMissingSinceStart() {
        if (unreported.isEmpty()) {
            return List.of();
        }
        long now = clock.nanos();
        List<String> missing = list(List.of(), (node, since) -> false).lost().stream()
                .map(LostMember::id)
                .filter(unreported::contains)
                .toList();
        unreported.removeIf(id ->
                !losses.containsKey(id) || missing.contains(id) || now - losses.get(id).noticedNanos >= graceNanos);
        return missing;
    }

    /** Returns for how long a member has been without a path, also in earlier runs; empty if it is not missed. */
    public synchronized OptionalLong ageNanos(GlobalId id) {
        Loss loss = losses.get(id.toString());
        return loss == null ? OptionalLong.empty() : OptionalLong.of(ageNanos(loss));
    }

    /** The stored time is in the future if the clock has been set back. */
    private long ageNanos(Loss loss) {
        return Math.max(TimeUnit.SECONDS.toNanos(nowSeconds() - loss.sinceSeconds), clock.nanos() - loss.noticedNanos);
    }

    /** Records who has answered at a member's address. */
    public synchronized void tried(GlobalId id, AnsweringNode answer) {
        losses.computeIfPresent(id.toString(), (same, loss) -> new Loss(loss.sinceSeconds, loss.noticedNanos, answer));
    }

    /**
     * Describes the members without a path. A removed member has no record, and is left out.
     *
     * @param onlyDatagrams whether a member has answered datagrams since its loss was noticed, and a connection with it should be possible too
     */
    public synchronized Listing list(List<Refusal> refusals, BiPredicate<KnownNode, Long> onlyDatagrams) {
        Listing listing = new Listing(new ArrayList<>(), new ArrayList<>());
        Map<List<Endpoint>, KnownNode> newest = new HashMap<>();
        BinaryOperator<KnownNode> later = BinaryOperator.maxBy(Comparator.comparingLong(KnownNode::issuedMicros));
        directory.others().stream()
                .filter(node -> !node.isHidden())
                .forEach(node -> newest.merge(node.endpoints(), node, later));
        losses.forEach((id, loss) -> {
            KnownNode node = directory.record(GlobalId.parse(id));
            if (node != null && !node.roster() && clock.nanos() - loss.noticedNanos >= graceNanos) {
                LostMember member = describeTaken(node, loss, newest.getOrDefault(node.endpoints(), node))
                        .orElseGet(() -> describe(node, loss, refusals, onlyDatagrams.test(node, loss.noticedNanos)));
                boolean old = member.cause() == Cause.NO_ANSWER && ageNanos(loss) >= FORMER_NANOS;
                (old || TAKEN.contains(member.cause()) ? listing.former : listing.lost).add(member);
            }
        });
        Comparator<LostMember> order =
                Comparator.comparing(LostMember::since).reversed().thenComparing(LostMember::name);
        listing.lost.sort(order);
        listing.former.sort(order);
        return listing;
    }

    /** Describes a member whose address another node has, as a dial or the newest record with that address shows. */
    private Optional<LostMember> describeTaken(KnownNode node, Loss loss, KnownNode newest) {
        AnsweringNode answer = Objects.requireNonNullElse(loss.answer, AnsweringNode.NOBODY);
        if (node.isHidden() || isAlive(node.id()) || sharing.contains(node.id().toString())) {
            return Optional.empty(); // the same private address may exist in several networks
        }
        if (answer.isFromOtherThan(node.id())) {
            Cause cause = switch (answer.kind()) {
                case SELF -> Cause.OWN_ADDRESS;
                case STRANGER -> Cause.STRANGER;
                default -> Cause.REPLACED;
            };
            return Optional.of(member(node, loss, cause, answer.who(directory) + " answers at " + node.endpoint()));
        }
        if (answer.id() == null && newest.issuedMicros() > node.issuedMicros()) {
            String text = "its address " + node.endpoint() + " has passed to "
                    + AnsweringNode.from(newest.id()).who(directory);
            return Optional.of(member(node, loss, Cause.REPLACED, text));
        }
        return Optional.empty();
    }

    private LostMember describe(KnownNode node, Loss loss, List<Refusal> refusals, boolean onlyDatagrams) {
        String address = node.endpoint().toString();
        boolean silent = AnsweringNode.NOBODY.equals(loss.answer);
        for (Refusal refusal : refusals) {
            if (refusal.address().equals(address)
                    && (!silent || refusal.reason().equals("proxy"))) {
                return member(node, loss, Cause.REFUSED, refusal.text());
            }
        }
        if (onlyDatagrams && silent) {
            String port = node.isHidden() ? "this node at " + directory.self().endpoint() : address;
            return member(node, loss, Cause.NO_TCP, "it answers pings over UDP, but TCP to " + port + " fails");
        }
        if (isAlive(node.id())) {
            return member(node, loss, Cause.NO_PATH, "it is alive, but no path of links leads to it");
        }
        String text = node.isHidden()
                ? "it is behind a NAT or firewall, and does not answer"
                : "it does not answer at " + address;
        return member(node, loss, Cause.NO_ANSWER, text);
    }

    private LostMember member(KnownNode node, Loss loss, Cause cause, String text) {
        Instant since = Instant.ofEpochSecond(Math.min(loss.sinceSeconds, nowSeconds()));
        return new LostMember(node.id().toString(), node.name(), node.endpoint().toString(), since, cause, text);
    }

    /**
     * Stops expecting the members whose name matches a pattern, or whose id begins with it, unless they are alive. Returns
     * their names.
     */
    public List<String> forget(String pattern) throws IOException {
        List<String> names = new ArrayList<>();
        Predicate<String> matches = NameMatching.pattern(pattern);
        for (KnownNode node : directory.others()) {
            String id = node.id().toString();
            boolean byId = pattern.length() >= NameMatching.SAFE_DIGITS && NameMatching.isPrefix(pattern, id);
            if ((byId || matches.test(node.name())) && !isAlive(node.id()) && remove(id::equals)) {
                names.add(node.name());
            }
        }
        if (!names.isEmpty()) {
            save();
        }
        return names;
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
