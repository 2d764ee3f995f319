package egoist.node.transport.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.Endpoint;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.transport.frame.FakeLinks;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which nodes are sent a revocation list, and how often. */
class RevocationExchangeTest {
    private static final Duration DAY = Duration.ofDays(1);

    private long seconds;

    private static KnownNode record(NodeRecords of, long issued) {
        return of.own(new byte[32], List.of(new Endpoint("192.0.2.1", 1)), false, issued);
    }

    @Test
    void aListPassesANeighbourOfAnOlderVersionByFollowingPings(@TempDir Path folder) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("o", DAY);
        try (AuthorityFolder open = AuthorityFolder.open(authority, folder, InstantSource.system())) {
            open.remove("laptop");
        }
        NodeRecords own = new NodeRecords(
                Credentials.certified(authority.issue("own", DAY), authority.certificate(), DenyList.empty()),
                "o",
                folder);
        Credentials far = Credentials.certified(authority.issue("far", DAY), authority.certificate(), DenyList.empty());
        // This record says nothing about revocation lists.
        KnownNode old = record(
                new NodeRecords(Credentials.insecure(Identity.selfSigned("old", "o"), DenyList.empty()), "o", null), 1);
        Directory directory = new Directory(record(own, 1), 8);
        directory.accept(old);
        directory.accept(record(new NodeRecords(far, "o", null), 1));
        FakeLinks links = new FakeLinks();
        FakeLinks.Link toOld = links.connect(1, old);
        List<String> sent = new ArrayList<>();
        RevocationExchange exchange = new RevocationExchange(
                directory,
                own,
                links,
                (to, frame) -> {
                    if (frame.kind().equals("revocation_list")) {
                        sent.add("to " + to + " at " + seconds);
                    }
                },
                () -> TimeUnit.SECONDS.toNanos(seconds));

        for (seconds = 0; seconds < 100; seconds++) {
            if (seconds == 20) {
                directory.accept(record(new NodeRecords(far, "o", folder), 2)); // the confirmation
            }
            exchange.poll();
            exchange.heardFrom(1);
            exchange.heardFrom(2);
        }
        assertEquals(List.of(), toOld.sent());
        assertEquals(List.of("to 2 at 2", "to 2 at 6", "to 2 at 14"), sent);
    }
}
