package egoist.node.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.wire.DeployedLinks;
import egoist.node.wire.DeploymentState.Stage;
import egoist.node.wire.SignedDeployment;
import egoist.protocol.PeerRecipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeploymentStoreTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path folder;

    private final CertificateAuthority authority = CertificateAuthority.create("o", DAY);
    private List<X509Certificate> trusted = List.of(authority.certificate());

    DeploymentStoreTest() throws GeneralSecurityException {}

    private DeploymentStore open() {
        DeploymentStore store = new DeploymentStore(folder, "o", () -> trusted);
        assertEquals(List.of(), store.reload());
        return store;
    }

    private static DeployedLinks order(long number) {
        return DeployedLinks.newBuilder()
                .setNumber(number)
                .setLinks(LinkSettings.of(PeerRecipe.bestResponse(3)).encode())
                .build();
    }

    private Deployment signed(long number) {
        return DeploymentStore.sign(authority, order(number));
    }

    @Test
    void theHighestNumberWinsInAnyOrderOfFramesFilesAndRestarts() throws Exception {
        Random random = new Random(1);
        DeploymentStore store = open();
        long highest = 0;
        for (int step = 0; step < 40; step++) {
            Deployment next = signed(1 + random.nextInt(5 + step));
            if (random.nextBoolean()) {
                assertEquals(next.number() > highest, store.add(next.signed()));
            } else {
                DeploymentStore.write(folder, next);
            }
            highest = Math.max(highest, next.number());
            store.reload();
            store = random.nextBoolean() ? open() : store;
            assertEquals(signed(highest), store.latest());
        }
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(DeploymentStore.file(folder, signed(highest))), files.toList());
        }
    }

    @Test
    void theLastFollowedOneOutlastsFailuresAndCrashes() throws Exception {
        Random random = new Random(2);
        DeploymentStore store = open();
        Deployment followed = null;
        for (int number = 1; number < 30; number++) {
            DeploymentStore.write(folder, signed(number));
            store.reload();
            Stage stage = Stage.forNumber(random.nextInt(4));
            if (stage != Stage.WAITING) {
                store.report(signed(number), stage);
                followed = stage == Stage.FAILED ? followed : signed(number);
            }
            if (random.nextBoolean()) { // otherwise a crash may come before the node's next poll
                store.reload();
            }
            store = random.nextBoolean() ? open() : store;
            assertEquals(followed, store.followed());
            assertEquals(signed(number), store.latest());
            try (Stream<Path> files = Files.list(folder)) {
                assertEquals(followed == null ? 1 : 2, files.count());
            }
        }
    }

    @Test
    void onlyTheAuthorityCanSignOne() throws Exception {
        DeploymentStore store = open();
        SignedDeployment real = SignedDeployment.parseFrom(signed(1).signed());
        byte[] byMember = authority.issue("member", DAY).sign("deployment", "o", order(1).toByteArray());
        for (ByteString forged : List.of(
                real.toBuilder().setPayload(order(2).toByteString()).build().toByteString(),
                real.toBuilder()
                        .setSignature(ByteString.copyFrom(byMember))
                        .build()
                        .toByteString(),
                DeploymentStore.sign(CertificateAuthority.create("o", DAY), order(1))
                        .signed(),
                ByteString.copyFromUtf8("no deployment"),
                ByteString.EMPTY)) {
            assertThrows(GeneralSecurityException.class, () -> store.add(forged));
        }
        assertNull(store.latest());
    }

    @Test
    void aDamagedFileIsReplacedWhenTheDeploymentArrivesAgain() throws Exception {
        Files.writeString(DeploymentStore.file(folder, signed(7)), "damaged");
        DeploymentStore store = new DeploymentStore(folder, "o", () -> trusted);
        assertTrue(store.reload().get(0).getMessage().contains("deployment-7.signed is damaged or unreadable"));
        assertNull(store.latest());
        assertTrue(store.add(signed(7).signed()));
        assertFalse(store.add(signed(7).signed()));
        store.reload();
        assertEquals(signed(7), open().latest());
    }

    @Test
    void aDeploymentEndsWithTheTrustInItsAuthority() throws Exception {
        DeploymentStore.write(folder, signed(7));
        DeploymentStore store = open();
        store.report(signed(7), Stage.SWITCHED);
        store.reload();
        CertificateAuthority successor = CertificateAuthority.create("o", DAY);
        trusted = List.of(successor.certificate());
        store.reload();
        assertNull(store.latest());
        assertNull(store.followed());
        assertNull(open().latest());
        assertTrue(store.add(DeploymentStore.sign(successor, order(1)).signed()));
    }
}
