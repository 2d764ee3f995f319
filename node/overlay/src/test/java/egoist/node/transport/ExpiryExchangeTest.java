package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.address.AdminClientNames;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.TestCredentials;
import egoist.node.transport.member.ExpiredMembers;
import egoist.node.transport.member.NodeRecords;
import egoist.node.wire.Expiries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spreads expired certificates between nodes that have real files, but injected clocks and no sockets. */
@Tag("slow")
class ExpiryExchangeTest {
    private static final String OVERLAY = MembershipHistoryTest.OVERLAY;
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration LONG = Duration.ofDays(100);

    @TempDir
    private Path directory;

    private final Queue<Runnable> network = new ArrayDeque<>();
    private final List<Machine> running = new ArrayList<>();
    private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private long micros;
    private CertificateAuthority authority;
    private Machine witness;
    private Machine hub;

    private final class Machine {
        private final Path folder;
        private Duration clockError = Duration.ZERO;
        private ModelMember node;

        Machine(Identity identity) throws Exception {
            folder = Files.createTempDirectory(directory, "node");
            identity.store(folder.resolve("node.p12"), new char[0]);
            authority.writeCertificate(folder.resolve("ca.crt"));
            running.add(this);
            start();
        }

        void start() throws Exception {
            Credentials credentials = Credentials.certified(
                    new CertificateFiles(OVERLAY, folder.resolve("node.p12"), null, folder.resolve("ca.crt"), folder),
                    DenyList.empty(),
                    () -> now.plus(clockError));
            node = new ModelMember(credentials, folder, () -> micros += 1_000_000, network, list -> {});
        }

        void receive(ByteString certificate) throws GeneralSecurityException {
            node.secrets.receivedExpiries(
                    hub.node.id(),
                    Expiries.newBuilder().setCertificate(certificate).build());
        }
    }

    @BeforeEach
    void found() throws Exception {
        authority = CertificateAuthority.create(OVERLAY, LONG.multipliedBy(2));
        witness = new Machine(authority.issue("witness", LONG));
        hub = new Machine(authority.issue("hub", LONG));
    }

    private Identity guest(String name, Duration left) throws GeneralSecurityException {
        return authority.issue(name, now.minus(DAY), now.plus(left));
    }

    /** Gives a machine the record of a member that does not run afterwards. */
    private void meet(Machine machine, Identity member) throws Exception {
        Machine visitor = new Machine(member);
        running.remove(visitor);
        assertTrue(machine.node.learn(visitor.node.record()));
        machine.node.saveRecords();
    }

    /** Lets all nodes poll some times, and returns the number of frames. */
    private int poll(int times) {
        int frames = 0;
        for (int i = 0; i < times; i++) {
            running.forEach(machine -> machine.node.secrets.poll(false));
            for (; !network.isEmpty(); frames++) {
                network.remove().run();
            }
        }
        return frames;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExpiryReachesANodeThatHasNeverMetTheMember(boolean witnessWasStopped) throws Exception {
        meet(witness, guest("guest", DAY));
        meet(witness, guest(AdminClientNames.of(1), DAY));
        now = now.plus(DAY.multipliedBy(2));
        if (witnessWasStopped) {
            witness.start();
        }
        poll(1);
        witness.node.saveRecords();
        witness.start();
        Machine between = new Machine(authority.issue("between", LONG));
        between.node.connect(witness.node);
        between.node.connect(hub.node);
        assertEquals(4 + 2, poll(10), "a list in each direction, and the certificate once on each link");
        assertEquals(List.of("guest"), hub.node.expired());
    }

    @Test
    void aNodeWhoseClockIsBehindKeepsTheNews() throws Exception {
        meet(witness, guest("guest", DAY));
        hub.node.connect(witness.node);
        hub.clockError = Duration.ofMinutes(-4);
        now = now.plus(DAY).plusSeconds(1);
        poll(3);
        assertEquals(List.of("guest"), hub.node.expired());
    }

    @Test
    void aRenewalWithdrawsTheExpiryAlongItsWay() throws Exception {
        Identity guest = guest("guest", DAY);
        Machine informed = new Machine(authority.issue("informed", LONG));
        meet(witness, guest);
        meet(informed, TestCredentials.renew(authority, guest, LONG));
        now = now.plus(DAY.multipliedBy(2));
        hub.node.connect(witness.node);
        poll(3);
        witness.node.saveRecords();
        assertEquals(List.of("guest"), hub.node.expired());
        hub.node.connect(informed.node);
        poll(6);
        assertEquals(0, poll(3));
        for (Machine machine : running) {
            assertEquals(List.of(), machine.node.expired());
            assertTrue(machine.node.membership.isMember(guest.id()));
        }
        witness.node.saveRecords();
        assertFalse(Files.exists(witness.folder.resolve("expired.crt")));
    }

    @Test
    void onlyEndedCertificatesOfTheAuthorityCount() throws Exception {
        Identity foreign =
                CertificateAuthority.create(OVERLAY, LONG).issue("foreign", now.minus(DAY), now.minusSeconds(1));
        for (Identity one : List.of(foreign, guest("valid", DAY), Identity.selfSigned("own", OVERLAY))) {
            witness.receive(NodeRecords.encoded(one.certificate()));
        }
        assertThrows(GeneralSecurityException.class, () -> witness.receive(ByteString.copyFromUtf8("damaged")));
        assertEquals(List.of(), witness.node.expired());
    }

    @Test
    void aClockThatWasAheadLeavesNoExpiry() throws Exception {
        meet(witness, guest("guest", DAY));
        witness.clockError = DAY.multipliedBy(2);
        poll(1);
        witness.clockError = Duration.ZERO;
        assertEquals(List.of(), witness.node.expired());
    }

    @Test
    void nodesAgreeOnTheLatestAndReplaceADamagedFile() throws Exception {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < ExpiredMembers.MAX + 20; i++) {
            names.add("g" + i);
            Identity guest = guest("g" + i, Duration.ofSeconds(i - 1000));
            (i % 10 == 0 ? hub : witness).receive(NodeRecords.encoded(guest.certificate()));
        }
        hub.node.connect(witness.node);
        poll(12);
        assertEquals(0, poll(3));
        assertEquals(names.subList(20, names.size()), witness.node.expired());
        assertEquals(witness.node.expired(), hub.node.expired());

        Files.writeString(hub.folder.resolve("expired.crt"), "damaged");
        hub.node.closeLinks(id -> true);
        hub.start();
        hub.node.connect(witness.node);
        poll(12);
        hub.node.saveRecords();
        hub.start();
        assertEquals(witness.node.expired(), hub.node.expired());
    }
}
