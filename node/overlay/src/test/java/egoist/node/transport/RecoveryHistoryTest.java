package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.files.DurableFiles;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.RenewalIssuer;
import egoist.node.identity.RevocationStore;
import egoist.node.rig.Effort;
import egoist.node.rig.FaultyDisk;
import egoist.node.state.DataDirectory;
import egoist.node.state.StoredTime;
import egoist.node.wire.SignedRecord;
import egoist.protocol.random.SplitMix64;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs two random years of a small overlay against the code for the data directory, stored time, admission, renewal and
 * removal. Each machine has its own clocks and disk. Whenever all problems have passed, every member must serve every
 * other within a minute. Removed members and expired guests must stay out. In some histories, machines are also
 * restored from the backup of any earlier step, and the operator can reach only the founder. {@link ModelMember} stands in for sockets and
 * dialling. Repeat one history with {@code -Degoist.history.seed=N}.
 */
@Tag("slow")
class RecoveryHistoryTest {
    private static final String OVERLAY = MembershipHistoryTest.OVERLAY;
    private static final long DAY = 86_400;

    /** Problems last for at most one period, because a member that has expired meanwhile needs its operator. */
    private static final long PERIOD = 183 * DAY;

    private static final List<Long> CLOCK_ERRORS =
            List.of(200L, 3600L, -3600L, 3 * DAY, 3 * DAY, -3 * DAY, 400 * DAY, -400 * DAY, -20_000 * DAY);

    @TempDir
    private Path directory;

    private final Queue<Runnable> network = new ArrayDeque<>();
    private final List<Machine> machines = new ArrayList<>();
    private final List<SignedRecord> overheard = new ArrayList<>();
    private final StringJoiner history = new StringJoiner("\n", "\n", "");
    private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private Random random;
    private CertificateAuthority authority;

    private final class Machine {
        private final String name;
        private final FaultyDisk disk = new FaultyDisk();
        private final Path folder;
        private final Instant end;
        private long clockError;
        private long nanos;
        private final List<Map<String, byte[]>> backups = new ArrayList<>();
        private boolean asleep;
        private boolean removed;

        /** Whether every member has had the chance to store this machine's removal. */
        private boolean removalKnown;

        private Credentials credentials;
        private DataDirectory data;
        private StoredTime.Run run;
        private ModelMember node;

        Machine(String name, @Nullable Duration term) throws Exception {
            this.name = name;
            this.folder = disk.mount(directory.resolve(name));
            this.end = term == null ? Instant.MAX : now.plus(term);
            try (AuthorityFolder records = records(this)) {
                records.issue(name, term).store(folder.resolve("node.p12"), new char[0]);
            }
            authority.writeCertificate(folder.resolve("ca.crt"));
            boot();
        }

        Instant clock() {
            return now.plusSeconds(clockError);
        }

        boolean isMember() {
            return !removed && !now.isAfter(end);
        }

        /** Starts a new process, which knows only what is on the disk. */
        void boot() throws IOException {
            if (data != null) {
                node.closeLinks(id -> true);
                data.close();
            }
            asleep = false;
            now = now.plusMillis(1); // no machine boots within the microsecond of its last record
            nanos = random.nextInt();
            data = DataDirectory.open(folder.resolve("data"));
            credentials = Credentials.certified(
                    new CertificateFiles(
                            OVERLAY,
                            folder.resolve("node.p12"),
                            null,
                            folder.resolve("ca.crt"),
                            folder.resolve("data")),
                    DenyList.empty(),
                    this::clock);
            begin();
        }

        private List<Path> files() throws IOException {
            try (Stream<Path> all = Files.walk(directory.resolve(name))) {
                return all.filter(Files::isRegularFile).toList();
            }
        }

        void backUp() throws IOException {
            Map<String, byte[]> backup = new HashMap<>();
            for (Path file : files()) {
                backup.put(file.toString(), Files.readAllBytes(file));
            }
            backups.add(backup);
        }

        void restore() throws IOException {
            int step = random.nextInt(backups.size());
            history.add(name + " is restored from step " + step);
            data.close();
            for (Path file : files()) {
                Files.delete(file);
            }
            for (Map.Entry<String, byte[]> file : backups.get(step).entrySet()) {
                DurableFiles.write(Path.of(file.getKey()), file.getValue(), DurableFiles.Readers.OWNER);
            }
            disk.set(FaultyDisk.State.HEALTHY);
            machines.forEach(machine -> machine.removalKnown = false);
            boot();
        }

        private void begin() throws IOException {
            run = data.time().begin(() -> clock().toEpochMilli(), () -> nanos, event -> {});
            node = new ModelMember(credentials, folder.resolve("data"), run.clock(), network, list -> {});
            node.floodRecords();
            overheard.add(node.record());
        }

        /** Does the periodic work of a node's threads and of its supervisor. */
        void poll() throws IOException {
            if (run.restartReason().isPresent()) {
                history.add("  " + name + " restarts: " + run.restartReason().orElseThrow());
                ModelMember earlier = node;
                earlier.closeLinks(id -> true);
                run.end();
                begin();
                node.inherit(earlier);
            }
            data.lock();
            run.poll();
            node.poll();
            Housekeeping.failureOf(node::saveRecords);
        }
    }

    static IntStream seeds() {
        Integer one = Integer.getInteger("egoist.history.seed");
        // In history 14, two nodes connect under the same wrong clock.
        return one != null
                ? IntStream.of(one)
                : IntStream.range(0, Effort.cases(1, 40)).map(i -> (14 + i) % 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void membersReturnAndOthersStayOut(int seed) throws Exception {
        run(seed, false);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void alsoAfterRestores(int seed) throws Exception {
        run(seed, true);
    }

    private void run(int seed, boolean restores) throws Exception {
        random = new Random(SplitMix64.mix(seed));
        history.add("seed " + seed);
        authority = CertificateAuthority.create(OVERLAY, Duration.ofDays(3650));
        authority.store(directory.resolve("founder/ca/ca.p12"), "secret".toCharArray());
        Files.writeString(directory.resolve("founder/ca/ca.password"), "secret");
        for (String name : List.of("founder", "a", "b", "guest")) {
            machines.add(new Machine(name, name.equals("guest") ? Duration.ofDays(30 + random.nextInt(600)) : null));
        }
        int removalStep = random.nextInt(24);
        for (int step = 0; step < 24; step++) {
            if (restores) {
                for (Machine machine : machines) {
                    machine.backUp();
                }
                if (random.nextInt(3) == 0) {
                    pick(machines).restore();
                }
            }
            act(pick(machines));
            if (step == removalStep) {
                remove(pick(machines.subList(2, 4)));
            }
            pass(step % 6 == 2 ? PERIOD : pick(List.of(1L, 5L, 3600L, DAY)));
            if (step % 6 == 5) {
                recover(restores);
            }
        }
    }

    @AfterEach
    void unlock() {
        machines.forEach(machine -> machine.data.close());
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private AuthorityFolder records(Machine clockOf) throws IOException {
        return AuthorityFolder.open(authority, directory.resolve("founder/ca"), clockOf::clock);
    }

    private void act(Machine machine) throws IOException {
        switch (random.nextInt(9)) {
            case 0, 1 -> {
                setClock(machine, pick(CLOCK_ERRORS));
                crash(machine, 1);
            }
            case 2 -> setClock(machine, pick(CLOCK_ERRORS));
            case 3 -> {
                setClock(machine, 0);
                crash(machine, 1);
            }
            case 4, 5 -> {
                FaultyDisk.State state = pick(List.of(FaultyDisk.State.FULL, FaultyDisk.State.READ_ONLY));
                history.add("the disk of " + machine.name + " is " + state);
                machine.disk.set(state);
                crash(machine, random.nextInt(3));
            }
            case 6 -> {
                history.add(machine.name + " sleeps");
                machine.asleep = true;
                machine.node.closeLinks(id -> true);
            }
            case 7 -> {
                long error = pick(CLOCK_ERRORS);
                for (Machine affected : List.of(machine, pick(machines))) { // they share a bad time server
                    setClock(affected, error);
                    crash(affected, random.nextInt(2));
                }
            }
            default -> crash(machine, 3);
        }
    }

    private void setClock(Machine machine, long error) {
        history.add("the clock of " + machine.name + " is " + error + " s ahead");
        machine.clockError = error;
    }

    private void crash(Machine machine, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            history.add(machine.name + " crashes and boots");
            machine.boot();
            pass(1);
        }
    }

    /** Removes a member at whatever time the founder's clock shows. The operator makes room on its disk for that. */
    private void remove(Machine machine) throws Exception {
        history.add("remove " + machine.name);
        Machine founder = machines.get(0);
        founder.disk.set(FaultyDisk.State.HEALTHY);
        try (AuthorityFolder records = records(founder)) {
            RevocationStore.write(founder.folder.resolve("data"), records.remove(machine.name));
        }
        machine.removed = true;
    }

    /** Advances the clocks, lets each machine that is awake work and dial the others, and checks who must be out. */
    private void pass(long seconds) throws IOException {
        history.add("  " + seconds + " s pass");
        now = now.plusSeconds(seconds);
        List<Machine> awake = machines.stream().filter(one -> !one.asleep).toList();
        for (Machine one : awake) {
            one.nanos += TimeUnit.SECONDS.toNanos(seconds);
            one.poll();
        }
        for (Machine one : awake) {
            awake.subList(0, awake.indexOf(one)).forEach(other -> one.node.connect(other.node));
        }
        while (!network.isEmpty()) {
            network.remove().run();
        }
        for (Machine server : awake) {
            for (Machine client : machines) {
                boolean out = client.removalKnown || server.clock().isAfter(client.end);
                assertFalse(
                        out && server != client && server.isMember() && server.node.membership.admits(client.node.id()),
                        () -> server.name + " admits " + client.name + history);
            }
        }
    }

    private void recover(boolean restores) throws Exception {
        history.add("all problems pass");
        for (Machine machine : machines) {
            machine.clockError = 0;
            machine.asleep = false;
            machine.disk.set(FaultyDisk.State.HEALTHY);
            crash(machine, random.nextInt(6) / 5);
        }
        if (restores) {
            repeatWhatWasLost();
        }
        awaitService();
        pass(600); // for renewals
        machines.forEach(machine -> machine.removalKnown = machine.removed);

        Machine listener = pick(machines.subList(0, 2));
        history.add("old records are replayed to " + listener.name);
        overheard.forEach(listener.node::learn);
        awaitService();
    }

    /** The operator repeats a removal that no member remembers, and renews members that have no valid certificate anywhere. */
    private void repeatWhatWasLost() throws Exception {
        Machine founder = machines.get(0);
        boolean remembered = false;
        for (Machine one : machines) {
            remembered |= one.isMember()
                    && !RevocationStore.read(one.folder.resolve("data"), List.of(authority.certificate()))
                            .isEmpty();
        }
        for (Machine one : machines.subList(1, machines.size())) {
            if (one.removed && !remembered) {
                remove(one);
            }
            X509Certificate own = one.credentials.identity().certificate();
            try (AuthorityFolder records = records(founder)) {
                records.learn(RenewalIssuer.recorded(founder.folder.resolve("data")), List.of());
                records.learn(List.of(own), List.of());
                if (one.isMember() && records.certificates(one.name).stream().noneMatch(this::isUsable)) {
                    history.add("ca renew --name " + one.name);
                    records.renew(one.name, own.getPublicKey(), null);
                }
            }
        }
    }

    /** A renewal that lasts more than a year was signed with a clock that was ahead. A guest may have a longer term. */
    private boolean isUsable(X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        return end.isAfter(now)
                && (end.isBefore(now.plusSeconds(366 * DAY)) || !CertificateAuthority.isRenewable(certificate));
    }

    private void awaitService() throws IOException {
        int seconds = 0;
        do {
            assertTrue(seconds < 60, () -> failures() + history.toString());
            pass(5);
            seconds += 5;
        } while (!failures().isEmpty());
    }

    private List<String> failures() {
        List<Machine> members = machines.stream().filter(Machine::isMember).toList();
        List<String> failures = new ArrayList<>();
        for (Machine server : members) {
            server.run.restartReason().ifPresent(reason -> failures.add(server.name + " keeps restarting"));
            members.stream()
                    .filter(client -> client != server && !server.node.serves(client.node))
                    .forEach(client -> failures.add(server.name + " does not serve " + client.name));
        }
        return failures;
    }
}
