package egoist.node.transport.link;

import egoist.io.FileTrouble;
import egoist.node.Endpoint;
import egoist.node.HttpProxy;
import egoist.node.NodeSettings;
import egoist.node.address.DnsCache;
import egoist.node.address.LocalNetwork;
import egoist.node.address.OwnEndpoints;
import egoist.node.identity.LinkSettings;
import egoist.node.runtime.Deadlines;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.TokenBucket;
import egoist.node.runtime.WallClock;
import egoist.node.transport.admission.Penalties;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.AddressBook;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.transport.member.StoredReach;
import egoist.node.transport.socket.ProxyConnector;
import egoist.protocol.ViewKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The services and state that all of a node's connections to other nodes share, such as the settings, the table of
 * known nodes, the counters and the clock.
 *
 * @param settings the node's settings
 * @param directory the known nodes
 * @param verifier creates and verifies node records
 * @param addresses the working addresses of other nodes
 * @param own this node's advertised endpoints
 * @param counters the transport's counters
 * @param penalties the penalties for invalid input
 * @param stalls the timeouts of connections for messages
 * @param threads the node's threads
 * @param deadlines the watchdog that enforces timeouts
 * @param pace the rate limit on all outgoing control traffic
 * @param reporter receives events
 * @param clock the node's clock
 * @param bootNonce a random number that identifies this run of the node
 */
public record LinkContext(
        NodeSettings settings,
        Directory directory,
        NodeRecords verifier,
        AddressBook addresses,
        OwnEndpoints own,
        NodeCounters counters,
        Penalties penalties,
        MessageStalls stalls,
        NodeThreads threads,
        Deadlines deadlines,
        TokenBucket pace,
        EventSink reporter,
        WallClock clock,
        long bootNonce) {
    /** The file in the data directory that stores the known nodes' records. */
    public static final String CACHE = "nodes";

    /** The name of the counter of failed file operations. */
    public static final String FILE = "file";

    /**
     * Creates the context of a starting node and loads the stored records.
     *
     * @throws IOException if the credentials cannot be used
     */
    public static LinkContext of(
            NodeSettings settings,
            NodeCounters counters,
            NodeThreads threads,
            WallClock clock,
            EventSink reporter,
            ProbeKeys keys,
            ServerSocket server)
            throws IOException {
        try {
            settings.credentials().tls(settings.overlay()); // fail at startup if the credentials are invalid
            NodeRecords verifier =
                    new NodeRecords(settings.credentials(), settings.overlay(), settings.dataDirectory());
            verifier.reach(StoredReach.initial(settings));
            verifier.links(LinkSettings.of(settings.peer()));
            verifier.partialView(settings.peer().hasPartialView());
            Endpoint listen = new Endpoint(settings.listen().host(), server.getLocalPort());
            DnsCache names = new DnsCache(settings.underlay()::lookUp);
            OwnEndpoints own = new OwnEndpoints(listen, settings.advertised(), LocalNetwork.KERNEL);
            List<Endpoint> reached = own.now(joined(settings, names));
            boolean roster = settings.role() == NodeSettings.Role.BOOTSTRAP;
            KnownNode self = verifier.own(keys.publicKey(), reached, roster, clock.startMicros());
            Directory directory = new Directory(self, settings.limits().members());
            try {
                directory.load(settings.dataDirectory().resolve(CACHE), verifier, clock.latestMicros());
            } catch (IOException e) {
                counters.rejected(FILE);
                reporter.rejected(
                        "", FILE, FileTrouble.text(e) + "; members will be rediscovered and the file rewritten");
            }
            HttpProxy proxy = settings.httpProxy();
            return new LinkContext(
                    settings,
                    directory,
                    verifier,
                    new AddressBook(names, proxy == null ? null : new ProxyConnector(proxy, names, clock::nanos)),
                    own,
                    counters,
                    new Penalties(clock::nanos),
                    new MessageStalls(clock::nanos),
                    threads,
                    new Deadlines(threads, clock::nanos),
                    new TokenBucket(
                            settings.limits().controlBitsPerSecond(),
                            8.0 * settings.limits().controlBurstBytes(),
                            clock::nanos),
                    reporter,
                    clock,
                    new SecureRandom().nextLong());
        } catch (GeneralSecurityException e) {
            throw new IOException("the credentials cannot be used: " + e.getMessage(), e);
        }
    }

    public ViewKind view() {
        return settings.peer().view();
    }

    /** Counts and reports a rejected input. The log limits repeated lines. */
    public void refuse(String from, String reason, String detail) {
        counters.rejected(reason);
        reporter.rejected(from, reason, detail);
    }

    /**
     * Counts and logs that a message between policies, to or from a node, was dropped. Does nothing if the reason is
     * null.
     */
    public void letterDropped(int local, @Nullable String reason) {
        if (reason != null) {
            refuse(
                    directory.text(local),
                    reason,
                    "a message between policies, or a request to a distant member, was dropped");
        }
    }

    /**
     * Counts a frame that a queue has dropped. Messages between policies are counted separately, because nobody resends
     * them.
     */
    public void frameDropped(OutgoingFrame frame, String reason) {
        boolean letter = frame.kind().equals("letter");
        counters.rejected(letter ? "letter-unsent" : reason);
    }

    /** Returns the cached addresses of the bootstrap nodes. */
    private static List<InetAddress> joined(NodeSettings settings, DnsCache names) {
        return settings.bootstraps().stream()
                .flatMap(bootstrap -> names.known(bootstrap.host()).stream())
                .toList();
    }

    /** Returns the endpoints that this node should currently advertise. */
    public List<Endpoint> endpointsNow() {
        return own.now(joined(settings, addresses.names()));
    }

    /** Returns the TLS context with the current certificates. */
    public SSLContext tls() throws IOException {
        try {
            return settings.credentials().tlsHearingExpired(settings.overlay());
        } catch (GeneralSecurityException e) {
            throw new IOException("the credentials cannot be used: " + e.getMessage(), e);
        }
    }
}
