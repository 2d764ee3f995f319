package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.OverlayKeys;
import egoist.node.identity.RevocationList;
import egoist.node.identity.RevocationStore;
import egoist.node.identity.TestCredentials;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random histories of an overlay against the admission code, on virtual time. After every step it checks one rule
 * for all pairs of machines: once a node has learned that a member is out, that member never reaches its services
 * again, and a member that is in always does. Even seeds use an authority, odd ones overlay keys. Repeat one history
 * with {@code -Degoist.history.seed=N}.
 */
@Tag("slow")
class MembershipHistoryTest {
    static final String OVERLAY = "history";
    private static final int STEPS = 50;
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    @TempDir
    private Path directory;

    private final List<Machine> machines = new ArrayList<>();
    private final Queue<Runnable> network = new ArrayDeque<>();
    private final List<String> history = new ArrayList<>();
    /** Every list that was signed, with the machines that the operator had removed or replaced by then. */
    private final Map<ByteBuffer, Set<Machine>> lists = new LinkedHashMap<>();

    private final Set<Machine> removed = new HashSet<>();
    private Random random;
    private @Nullable CertificateAuthority authority;
    private Instant now = Instant.now();
    private int newestKey;
    private int admitted;
    private int refused;

    /** One installation, and what the test knows about it without asking the code under test. */
    private final class Machine {
        private final String name;
        private final Identity identity;
        private final Instant expiry;
        private final Path data = Files.createDirectory(directory.resolve("m" + machines.size()));
        private final Set<SignedRecord> records = new LinkedHashSet<>();
        private final Set<Machine> learnedOut = new HashSet<>();
        private final Set<Machine> denied = new LinkedHashSet<>();
        private final Set<Integer> everHeld = new HashSet<>(Set.of(newestKey));
        private List<Integer> keys = List.of(newestKey);
        private boolean keysBroken;
        private boolean denyListBroken;
        /** The index of the newest list that has reached the machine, and of one that it has lost since; or -1. */
        private int newestList = -1;

        private int lostList = -1;
        private int side;
        private @Nullable ModelMember run;

        private Machine(String name, Identity identity, Instant expiry) throws IOException {
            this.name = name;
            this.identity = identity;
            this.expiry = expiry;
        }

        private void writeFiles() throws IOException {
            Files.writeString(
                    data.resolve("overlay.key"),
                    keys.stream().map(key -> "overlay key number " + key + "\n").collect(Collectors.joining())
                            + (keysBroken ? "typo\n" : ""));
            Files.writeString(
                    data.resolve("deny-list"),
                    (denyListBroken ? "typo\n" : "")
                            + denied.stream().map(one -> one.id() + "\n").collect(Collectors.joining()));
        }

        private void start() throws IOException {
            keysBroken = false; // a node does not start with a broken file
            denyListBroken = false;
            writeFiles();
            DenyList denyList = DenyList.from(data.resolve("deny-list"));
            Credentials credentials = authority == null
                    ? Credentials.sharedKey(identity, OverlayKeys.from(data.resolve("overlay.key")), denyList)
                    : Credentials.certified(identity, authority.certificate(), denyList);
            run = new ModelMember(
                    TestCredentials.at(credentials, () -> now),
                    data,
                    MembershipHistoryTest.this::tick,
                    network,
                    this::gets);
        }

        private void stop() throws IOException {
            if (run != null) {
                if (random.nextBoolean()) {
                    run.saveRecords();
                }
                run.closeLinks(id -> true);
                run = null;
            }
        }

        private void gets(byte[] list) {
            learnedOut.addAll(lists.get(ByteBuffer.wrap(list)));
            newestList = Math.max(newestList, List.copyOf(lists.keySet()).indexOf(ByteBuffer.wrap(list)));
            lostList = newestList >= lostList ? -1 : lostList;
        }

        private GlobalId id() {
            return identity.id();
        }

        private boolean knowsIsOut(Machine client) {
            return learnedOut.contains(client)
                    || denied.contains(client)
                    || now.isAfter(client.expiry)
                    || Collections.disjoint(keys, client.everHeld);
        }

        private boolean mustAdmit(Machine client) {
            return !knowsIsOut(client) && !Collections.disjoint(keys, client.keys);
        }

        private boolean mayLink(Machine other) {
            return side == other.side && mustAdmit(other) && other.mustAdmit(this);
        }

        @Override
        public String toString() {
            return name + machines.indexOf(this);
        }
    }

    static IntStream seeds() {
        Integer one = Integer.getInteger("egoist.history.seed");
        return one != null ? IntStream.of(one) : IntStream.range(0, Boolean.getBoolean("egoist.thorough") ? 100 : 4);
    }

    private long tick() {
        now = now.plusNanos(1000);
        return now.getEpochSecond() * 1_000_000 + now.getNano() / 1000;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whoIsOutStaysOutAndWhoIsInGetsIn(int seed) throws Exception {
        random = new Random(seed * 7919L);
        history.add("seed " + seed);
        Files.createDirectory(directory.resolve("ca"));
        if (seed % 2 == 0) {
            authority = CertificateAuthority.create(OVERLAY, Duration.ofDays(3650));
            if (seed % 4 == 0) {
                AuthorityFolder.beginRecord(authority, directory.resolve("ca").resolve(AuthorityFolder.ISSUED));
            }
        }
        for (String name : NAMES.subList(0, 3)) {
            invite(name);
        }
        for (int step = 0; step < STEPS; step++) {
            act(pick(machines.subList(Math.max(0, machines.size() - 6), machines.size())));
            settle();
            check();
        }
        assertTrue(admitted > 0 && refused > 0, "the history checks both halves of the rule: " + history);
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private List<Machine> running() {
        return machines.stream().filter(one -> one.run != null).toList();
    }

    private void act(Machine machine) throws Exception {
        now = now.plusMillis(pick(List.of(1, 300, 5000)));
        switch (random.nextInt(11)) {
            case 0, 1 -> invite(pick(NAMES));
            case 2 -> {
                if (authority == null) {
                    newestKey++;
                }
                remove(machine);
            }
            case 3 -> {
                if (authority == null) {
                    rotateKeys(machine);
                } else {
                    history.add("a day passes");
                    now = now.plus(Duration.ofDays(1));
                }
            }
            case 4, 5 -> {
                history.add("restart " + machine);
                machine.stop();
                machine.start();
            }
            case 6 -> {
                history.add("stop " + machine);
                machine.stop();
            }
            case 7 -> {
                boolean split = random.nextBoolean();
                machines.forEach(one -> one.side = split ? random.nextInt(2) : 0);
                history.add("sides " + machines.stream().map(one -> one.side).toList());
            }
            case 8 -> {
                machine.keysBroken = random.nextBoolean();
                machine.denyListBroken = random.nextBoolean();
                history.add(machine + " has typos: " + machine.keysBroken + " " + machine.denyListBroken);
                machine.writeFiles();
            }
            case 9 -> {
                Machine other = pick(machines);
                history.add(machine + " denies " + other);
                if (other != machine) {
                    machine.denied.add(other);
                    machine.writeFiles();
                }
            }
            default -> damageLists(machine);
        }
    }

    /** Installs a machine. If the name is in use, this is a reinstallation whose predecessor keeps trying. */
    private void invite(String name) throws Exception {
        Machine machine;
        if (authority == null) {
            machine = new Machine(name, Identity.selfSigned(name, OVERLAY), Instant.MAX);
        } else {
            try (AuthorityFolder folder = AuthorityFolder.open(authority, directory.resolve("ca"), () -> now)) {
                Duration validity = Duration.ofHours(random.nextInt(3) == 0 ? 12 : 8760);
                machine = new Machine(name, folder.replace(name, validity), now.plus(validity));
                signed(name, folder.list());
            }
        }
        machines.add(machine);
        history.add("invite " + machine + " until " + machine.expiry);
        machine.start();
    }

    private void remove(Machine machine) throws Exception {
        history.add("remove " + machine);
        if (authority != null) {
            try (AuthorityFolder folder = AuthorityFolder.open(authority, directory.resolve("ca"), () -> now)) {
                signed(machine.name, folder.remove(machine.name));
            }
            return;
        }
        for (Machine other : machines) {
            if (other != machine && random.nextInt(4) > 0) {
                rotateKeys(other);
            }
        }
    }

    /** Gives a new list to one machine, which need not be running. */
    private void signed(String name, @Nullable RevocationList list) throws IOException {
        machines.stream().filter(one -> one.name.equals(name)).forEach(removed::add);
        if (list != null) {
            lists.putIfAbsent(ByteBuffer.wrap(list.der()), Set.copyOf(removed));
            if (!machines.isEmpty()) {
                Machine holder = pick(machines);
                RevocationStore.write(holder.data, list);
                holder.gets(list.der());
            }
        }
    }

    /** Takes the next step of replacing the overlay key on one machine. */
    private void rotateKeys(Machine machine) throws IOException {
        int held = machine.keys.get(0);
        machine.keys = held == newestKey || random.nextBoolean() ? List.of(newestKey) : List.of(newestKey, held);
        machine.everHeld.add(newestKey);
        machine.keysBroken = false;
        machine.writeFiles();
        history.add(machine + " has keys " + machine.keys);
    }

    private void damageLists(Machine machine) throws IOException {
        boolean stopped = machine.run == null || random.nextBoolean();
        history.add("damage or delete the lists of " + machine + (stopped ? ", which is stopped" : ""));
        if (stopped) {
            machine.stop();
            machine.lostList = Math.max(machine.lostList, machine.newestList);
            machine.newestList = -1;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(machine.data, "*.crl")) {
            for (Path file : files) {
                byte[] contents = Files.readAllBytes(file);
                if (history.size() % 2 == 0) {
                    Files.delete(file);
                } else {
                    Files.write(file, Arrays.copyOf(contents, contents.length / 2));
                }
            }
        }
        if (stopped) {
            machine.start();
        }
    }

    /** Lets each node poll its files and connect to some others, and delivers all frames. */
    private void settle() {
        for (Machine one : running()) {
            List<String> problems = one.run.secrets.poll(false).problems();
            assertEquals(
                    one.keysBroken && authority == null, problems.toString().contains("overlay.key"), this::story);
            assertEquals(one.denyListBroken, problems.toString().contains("deny-list"), this::story);
            one.records.add(one.run.record());
        }
        for (Machine one : running()) {
            for (Machine other : running()) {
                if (one.side != other.side) {
                    one.run.closeLinks(other.id()::equals);
                } else if (one != other && random.nextInt(6) == 0) {
                    one.run.connect(other.run);
                }
            }
        }
        deliver();
        for (Machine one : running()) {
            for (Machine other : running()) {
                if (one.run.isLinkedTo(other.run)) {
                    assertEquals(one.newestList, other.newestList, () -> one + " and " + other + story());
                }
            }
        }
    }

    private void deliver() {
        while (!network.isEmpty()) {
            network.remove().run();
        }
    }

    private void check() {
        for (Machine exit : running()) {
            for (Machine client : machines) {
                if (client != exit && exit.knowsIsOut(client)) {
                    checkOut(exit, client);
                } else if (client != exit && client.run != null && exit.mustAdmit(client)) {
                    checkIn(exit, client);
                }
            }
        }
    }

    /** The client uses a circuit that is still open, a relay that knows less than the exit, or replayed frames. */
    private void checkOut(Machine exit, Machine client) {
        if (random.nextInt(8) == 0) {
            client.records.forEach(exit.run::learn);
            if (!lists.isEmpty()) {
                exit.run.receiveList(pick(List.copyOf(lists.keySet())).array());
            }
            exit.run.membership.askRelay(client.id(), pick(running()).id());
            deliver();
        }
        assertFalse(exit.run.membership.admits(client.id()), () -> client + " reaches " + exit + story());
        refused++;
    }

    private void checkIn(Machine exit, Machine client) {
        Machine relay = pick(running());
        boolean direct = relay == exit || relay == client;
        if (random.nextInt(3) > 0 || !(direct ? exit.mayLink(client) : relay.mayLink(exit) && relay.mayLink(client))) {
            return;
        }
        client.run.connect(direct ? exit.run : relay.run);
        if (!direct) {
            relay.run.connect(exit.run);
            exit.run.membership.askRelay(client.id(), relay.id());
        }
        deliver();
        // Connecting may have brought news. A node that has lost a list admits nobody until it has it back.
        boolean open = direct ? exit.mayLink(client) : relay.mayLink(exit) && relay.mayLink(client);
        if (open && exit.mustAdmit(client)) {
            assertEquals(
                    exit.lostList < 0,
                    exit.run.membership.admits(client.id()),
                    () -> client + " to " + exit + " by " + relay + story());
            admitted++;
        }
    }

    private String story() {
        return "\n" + String.join("\n", history);
    }
}
