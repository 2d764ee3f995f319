package egoist.node.transport.internal.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.cli.Version;
import egoist.node.Endpoint;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.transport.Legs;
import egoist.node.wire.Hello;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.Records;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MemberVersionsTest {
    private static final Endpoint ADDRESS = new Endpoint("127.0.0.1", 1);

    private final MemberVersions versions = new MemberVersions();

    private static KnownNode node(SignedRecord signed, int run) {
        return new KnownNode(
                GlobalId.ofKey(new byte[32]),
                new byte[32],
                new byte[] {(byte) run},
                "n",
                List.of(ADDRESS),
                0,
                false,
                signed);
    }

    private static KnownNode node(NodeRecord.Builder record, int run) {
        return node(
                SignedRecord.newBuilder()
                        .setPayload(record.build().toByteString())
                        .build(),
                run);
    }

    private Set<String> storedBy(String folder) throws IOException {
        byte[] file = Files.readAllBytes(Path.of("src/test/resources/released", folder, "nodes"));
        return Records.parseFrom(file).getRecordsList().stream()
                .map(signed -> versions.of(node(signed, 0)))
                .collect(Collectors.toSet());
    }

    @Test
    void recordsOfReleasedVersionsAreRecognized() throws IOException {
        assertEquals(Set.of("0.1 or 0.2"), storedBy("915b121/node/data-n1"));
        assertEquals("0.2", versions.of(node(NodeRecord.newBuilder().setCarries(Legs.EXITS), 0)));
        assertEquals(Set.of("0.3"), storedBy("bdcdcf1/node/key/server/egoist-data"));
        assertEquals(Set.of("0.9.0"), storedBy("4d590983/node/server/egoist-data"));
    }

    @Test
    void theHandshakeDistinguishesTheFirstTwoVersionsForOneRun() {
        KnownNode first = node(NodeRecord.newBuilder(), 1);
        versions.greeted(first, Hello.getDefaultInstance());
        assertEquals("0.1", versions.of(first));
        KnownNode upgraded = node(NodeRecord.newBuilder(), 2);
        assertEquals("0.1 or 0.2", versions.of(upgraded));
        versions.greeted(upgraded, Hello.newBuilder().setClockMillis(1).build());
        assertEquals("0.2", versions.of(upgraded));
    }

    @Test
    void aNodeStatesItsVersion() throws Exception {
        NodeRecords records =
                new NodeRecords(Credentials.insecure(Identity.selfSigned("n", "o"), DenyList.empty()), "o", null);
        records.reach(Reachability.OPEN);
        assertEquals(Version.text(), versions.of(records.own(new byte[32], List.of(ADDRESS), false, 0)));
    }

    @Test
    void otherTextDoesNotReachTheTerminal() {
        NodeRecord.Builder record = NodeRecord.newBuilder().setReach(NodeRecord.Reach.OPEN);
        assertEquals("", versions.of(node(record.setVersion("1\u001b[2J"), 0)));
    }
}
