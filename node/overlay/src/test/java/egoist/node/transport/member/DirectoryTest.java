package egoist.node.transport.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.Endpoint;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.TestCredentials;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reuse of local ids and the saving of records. */
class DirectoryTest {
    @TempDir
    private Path directory;

    private static GlobalId id(int number) {
        return new GlobalId(number, number);
    }

    private static KnownNode node(int number) {
        Endpoint endpoint = new Endpoint("127.0.0." + number, 61223);
        SignedRecord signed = SignedRecord.getDefaultInstance();
        return new KnownNode(id(number), new byte[32], new byte[32], "n" + number, List.of(endpoint), 1, false, signed);
    }

    private static KnownNode certified(String name, long issuedMicros) throws GeneralSecurityException {
        Identity identity = Identity.selfSigned(name, "test");
        SignedRecord signed = SignedRecord.newBuilder()
                .setCertificate(ByteString.copyFrom(identity.certificate().getEncoded()))
                .build();
        return new KnownNode(
                id(2), new byte[32], new byte[32], "claimed", node(2).endpoints(), issuedMicros, false, signed);
    }

    @Test
    void aCertifiedNameIsParsedOnceForEachRecord() throws GeneralSecurityException {
        Directory known = new Directory(node(1), 3);
        assertEquals("", known.certifiedName(id(1)), "it has no certificate");
        assertEquals("", known.certifiedName(id(2)), "it is unknown");
        known.accept(certified("first", 1));
        assertEquals("first", known.certifiedName(id(2)));
        assertSame(known.certifiedName(id(2)), known.certifiedName(id(2)));
        known.accept(certified("second", 2));
        assertEquals("second", known.certifiedName(id(2)));
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, 0, 2})
    void aStoredRecordCountsAsRefusedIfItHasExpiredButNotIfTheClockIsBehind(int days) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("test", Duration.ofDays(30));
        Credentials credentials = Credentials.certified(
                authority.issue("guest", Duration.ofDays(1)), authority.certificate(), DenyList.empty());
        Instant issued = Instant.now();
        long micros = issued.toEpochMilli() * 1000;
        KnownNode guest =
                new NodeRecords(credentials, "test", null).own(new byte[32], node(2).endpoints(), false, micros);
        Directory before = new Directory(node(1), 3);
        before.accept(guest);
        before.save(directory.resolve("nodes"));

        Directory after = new Directory(node(1), 3);
        NodeRecords later = new NodeRecords(
                TestCredentials.at(credentials, () -> issued.plus(Duration.ofDays(days))), "test", null);
        assertEquals(days == 0 ? 1 : 0, after.load(directory.resolve("nodes"), later, micros));
        assertEquals(days > 0 ? Optional.of("guest") : Optional.empty(), after.refusedName(guest.id()));
        after.accept(guest);
        assertEquals(Optional.empty(), after.refusedName(guest.id()));
    }

    @Test
    void anUnusedLocalIdIsReassignedAndTheListenerIsNotified() {
        Directory known = new Directory(node(1), 3);
        List<String> told = new ArrayList<>();
        known.onReuse((local, before) -> told.add(local + " was " + before));
        assertTrue(known.accept(node(2)));
        assertTrue(known.accept(node(3)));
        assertEquals(-1, known.admit(id(4)), "all are in use");
        assertEquals(List.of(), told);
        known.reuse(local -> local == 2);
        assertEquals(2, known.admit(id(4)));
        assertEquals(List.of("2 was " + id(3)), told);
        assertEquals(id(4), known.global(2));
        assertNull(known.record(id(3)), "its record went with it");
        assertNotNull(known.record(1));
        assertEquals(2, known.admit(id(3)), "who comes back gets what is free");
        assertEquals(List.of("2 was " + id(3), "2 was " + id(4)), told);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void onlyAVerifiedRecordTakesAPlace(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int limit = 4 << seed;
        Directory known = new Directory(node(1), limit);
        Set<GlobalId> members = new HashSet<>();
        known.reuse(local -> true);
        known.onReuse((local, before) -> assertTrue(members.remove(before)));
        for (int step = 0; step < 1000; step++) {
            int before = members.size();
            NamedPeers inventor = new NamedPeers(known, id(-random.nextInt(7)));
            inventor.localId(id(10_000 + step).bytes());
            KnownNode joiner = node(2 + step);
            NamedPeers honest = new NamedPeers(known, id(-7));
            int named = random.nextBoolean() ? honest.localId(joiner.id().bytes()) : -1;
            assertFalse(honest.isOverQuota(), "records free the quota, and others cannot use it");
            assertEquals(before, members.size(), "a name has evicted a member");

            assertTrue(known.accept(joiner));
            members.add(joiner.id());
            assertTrue(named < 0 || named == known.local(joiner.id()));
            assertEquals(Math.min(before + 1, limit - 1), members.size());
            members.forEach(id -> assertEquals(id, known.record(known.local(id)).id()));
        }
        assertTrue(known.size() <= limit + 7 * 64 + 1, known.size() + " ids");
        IntStream.range(20_000, 21_000).forEach(number -> known.named(id(number), id(-number)));
        assertEquals(limit + 512, known.size());
    }

    @Test
    void aFailedSaveIsRetried() throws IOException {
        Directory known = new Directory(node(1), 8);
        known.accept(node(2));
        Path occupied = Files.createFile(directory.resolve("occupied"));
        assertThrows(IOException.class, () -> known.save(occupied.resolve("nodes")));
        Path file = directory.resolve("nodes");
        known.save(file);
        assertTrue(Files.size(file) > 0);
        Files.delete(file);
        known.save(file);
        assertTrue(Files.notExists(file), "nothing changed since");
    }
}
