package egoist.node.transport.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.cli.Version;
import egoist.node.Endpoint;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.OverlayKeys;
import egoist.node.identity.PolicyEntry;
import egoist.node.transport.HopConnections;
import egoist.node.wire.Hello;
import egoist.node.wire.MessageProfile;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.SignedRecord;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that correctly signed records are still rejected if their contents are invalid. */
class NodeRecordsTest {
    private static final String OVERLAY = "test";
    private static final long NOW_MICROS = 1_700_000_000_000_000L;
    private static final long DAY_MICROS = 86_400_000_000L;

    private static NodeRecords verifier(String name) throws Exception {
        return new NodeRecords(
                Credentials.insecure(Identity.selfSigned(name, OVERLAY), DenyList.empty()), OVERLAY, null);
    }

    private static KnownNode made(NodeRecords verifier, long issuedMicros) {
        return verifier.own(new byte[32], List.of(new Endpoint("127.0.0.1", 61223)), false, issuedMicros);
    }

    private static void refused(KnownNode record) throws Exception {
        NodeRecords reader = verifier("reader");
        assertThrows(NodeRecords.BadRecord.class, () -> reader.check(record.signed(), NOW_MICROS));
    }

    @Test
    void aValidRecordIsAccepted() throws Exception {
        KnownNode record = made(verifier("Zoë's node"), NOW_MICROS + DAY_MICROS);
        assertEquals(
                "Zoë's node",
                verifier("reader").check(record.signed(), NOW_MICROS).name());
    }

    /** The simulator's {@code RealSizes} and the finding on budgets use these sizes, without link settings and reach. */
    @Test
    void aRecordHasTheSizesThatTheSimulatorAssumes() throws Exception {
        Duration year = Duration.ofDays(365);
        CertificateAuthority authority = CertificateAuthority.create("egoist", year.multipliedBy(10));
        Identity member = authority.issue("node-123", year);
        OverlayKeys keys = OverlayKeys.of(OverlayKeys.generate());
        assertEquals(223, bytes(Credentials.sharedKey(member, keys, DenyList.empty())), 5);
        assertEquals(636, bytes(Credentials.certified(member, authority.certificate(), DenyList.empty())), 5);
    }

    private static double bytes(Credentials credentials) {
        int reachBytes = 2;
        return new NodeRecords(credentials, "egoist", null)
                        .own(new byte[32], List.of(new Endpoint("203.0.113.123", 61223)), false, NOW_MICROS)
                        .signed()
                        .getSerializedSize()
                - reachBytes;
    }

    @Test
    void aPolicysOptionsYieldToAddressesAndStayText() throws Exception {
        for (int length : new int[] {1, NodeRecords.MAX_RECORD}) {
            Map<String, Object> options = Map.of("a", "5", "b", new BigDecimal("5"), "c", "}\n\u009b".repeat(length));
            NodeRecords verifier = verifier("n");
            verifier.links(new LinkSettings(new PolicyEntry("mine.py", options), true, true, 6, "load", 86_400_000));
            List<Endpoint> endpoints = List.of(new Endpoint("a", 1), new Endpoint("b", 2));
            KnownNode read = verifier("reader")
                    .check(
                            verifier.own(new byte[32], endpoints, false, NOW_MICROS)
                                    .signed(),
                            NOW_MICROS);
            assertEquals(endpoints, read.endpoints());
            assertEquals(length == 1, read.links().hasOptions());
            String entry = length == 1 ? "{policy: mine.py, a: \"5\", b: 5, c: \"}\\n?\"}" : "mine.py";
            assertEquals(entry + " on load, k 6, links both-ways", read.links().text());
        }
    }

    /** Names are printed on terminals, where control characters are dangerous. */
    @ParameterizedTest
    @ValueSource(strings = {"a\u001b[2Jb", "two\nlines", "\u0000", "bell\u0007", "\u009b31m"})
    void aNameWithControlCharactersIsRefused(String name) throws Exception {
        refused(made(verifier(name), NOW_MICROS));
    }

    @Test
    void aRecordFromTheFutureIsRejected() throws Exception {
        refused(made(verifier("n"), NOW_MICROS + DAY_MICROS + 1));
        refused(made(verifier("n"), -1));
    }

    /**
     * Stored records have the additional addresses and the stream roles in these bytes.
     */
    @Test
    void furtherAddressesAndRolesKeepTheirBytes() throws Exception {
        NodeRecords verifier = verifier("n");
        verifier.carries(3);
        List<Endpoint> endpoints = List.of(new Endpoint("a", 1), new Endpoint("b", 300));
        SignedRecord signed =
                verifier.own(new byte[32], endpoints, false, NOW_MICROS).signed();
        String payload = HexFormat.of().formatHex(signed.getPayload().toByteArray());
        String laterFields = HexFormat.of()
                .formatHex(NodeRecord.newBuilder()
                        .setReach(NodeRecord.Reach.OPEN)
                        .setMessages(true)
                        .setMessageProfile(MessageProfile.getDefaultInstance())
                        .setVersion(Version.text())
                        .build()
                        .toByteArray());
        assertTrue(payload.endsWith("4206" + "0a0162" + "10ac02" + "4803" + laterFields), payload);
        assertEquals(endpoints, verifier("reader").check(signed, NOW_MICROS).endpoints());
    }

    @Test
    void theLaterFieldsOfAHelloKeepTheirBytesEvenIfZero() {
        Hello hello = Hello.newBuilder()
                .setClockMillis(0)
                .setSteadyMillis(2)
                .setSeenAddress(ByteString.fromHex("7f000001"))
                .setSeenPort(300)
                .build();
        assertEquals("4800" + "5002" + "5a047f000001" + "60ac02", HexFormat.of().formatHex(hello.toByteArray()));
    }

    @Test
    void aRecordAdvertisesTheNodesStreamRoles() throws Exception {
        NodeRecords verifier = verifier("n");
        KnownNode silent = made(verifier, NOW_MICROS);
        verifier.carries(HopConnections.EXITS | HopConnections.RELAYS);
        KnownNode carrying = made(verifier, NOW_MICROS);
        NodeRecords reader = verifier("reader");
        assertEquals(0, reader.check(silent.signed(), NOW_MICROS).carries());
        assertEquals(3, reader.check(carrying.signed(), NOW_MICROS).carries());
        assertEquals(
                silent.signed().getPayload().size() + 2,
                carrying.signed().getPayload().size());
        verifier.carries(0);
        assertEquals(
                silent.signed().getPayload(),
                made(verifier, NOW_MICROS).signed().getPayload());
    }

    @Test
    void aProfileIsSignedAndItsInterestYieldsToAddresses() throws Exception {
        NodeRecords verifier = verifier("n");
        MemberProfile profile = MemberProfile.of(12.3, false, Interest.of(List.of("abcdefghijkl".split(""))));
        List<Long> sources = Collections.nCopies(profile.interest().patterns().size(), 7L);
        assertTrue(verifier.profile(profile, sources));
        SignedRecord small = verifier.own(new byte[32], List.of(new Endpoint("a", 1)), false, NOW_MICROS)
                .signed();
        assertEquals(profile, verifier("reader").check(small, NOW_MICROS).messageProfile());
        assertEquals(sources, verifier("reader").check(small, NOW_MICROS).acceptedSources());

        int each = (NodeRecords.MAX_RECORD - small.getSerializedSize() + Long.BYTES * sources.size()) / 4;
        List<Endpoint> many = Collections.nCopies(4, new Endpoint("a.".repeat(each / 2) + "org", 1));
        KnownNode full = verifier.own(new byte[32], many, false, NOW_MICROS);
        assertEquals(many, full.endpoints());
        assertEquals(new MemberProfile(12_000, false, Interest.ALL), full.messageProfile());
        assertEquals(List.of(), full.acceptedSources());
    }
}
