package egoist.node.fleet;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.node.Endpoint;
import egoist.node.HttpProxy;
import egoist.node.address.DnsCache;
import egoist.node.config.NodeConfig;
import egoist.node.doctor.AddressNotes;
import egoist.node.identity.JoinRequest;
import egoist.node.transport.link.Connector;
import egoist.node.transport.link.JoinCall;
import egoist.node.transport.member.AddressBook;
import egoist.node.transport.socket.ProxyConnector;
import egoist.node.transport.socket.ProxyTunnel;
import egoist.node.wire.Redemption;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends the request with which {@code egoist node join} exchanges a single-use join token for a certificate. It
 * connects to the members whose addresses are in the token, and they forward the request to the node on the certificate
 * authority's machine. It retries until a member returns the authority's decision, or the time runs out.
 */
public final class MemberCalls implements JoinKey.Authority {
    private static final long PAUSE_MILLIS = 1000;

    private final Invitation.OneOff token;
    private final String overlay;
    private final List<Endpoint> endpoints;
    private final NodeConfig config;
    private final Duration timeout;
    private final PrintWriter err;

    /** What the members have answered in one round of calls. */
    private static final class Round {
        private final Set<String> failures = new LinkedHashSet<>();
        private @Nullable Redemption decision;
        private boolean unanswered;
        private boolean cannotSign;
        private @Nullable Redemption mismatch;
        private boolean mayHaveArrived;
    }

    /** @param config supplies the view, the HTTP proxy and the local address to call from */
    public MemberCalls(
            Invitation.OneOff token,
            String overlay,
            List<Endpoint> endpoints,
            NodeConfig config,
            Duration timeout,
            PrintWriter err) {
        this.token = token;
        this.overlay = overlay;
        this.endpoints = endpoints;
        this.config = config;
        this.timeout = timeout;
        this.err = err;
    }

    @Override
    public Redemption ask(JoinRequest request, Runnable sending)
            throws IOException, GeneralSecurityException, InterruptedException {
        SSLContext tls = JoinCall.tls(token.issued(), overlay);
        DnsCache names = new DnsCache(InetAddress::getAllByName);
        HttpProxy proxy = config.httpProxy();
        try (AddressBook book =
                new AddressBook(names, proxy == null ? null : new ProxyConnector(proxy, names, System::nanoTime))) {
            long end = System.nanoTime() + timeout.toNanos();
            boolean mayHaveArrived = false;
            for (boolean first = true; ; first = false) {
                Round round = callAll(book, tls, request, sending);
                if (round.decision != null) {
                    return round.decision;
                }
                // A refusal lets the caller delete its key, which the authority may have admitted through another call.
                mayHaveArrived |= round.mayHaveArrived;
                if (round.mismatch != null && !mayHaveArrived) {
                    return round.mismatch;
                }
                if (System.nanoTime() - end > 0) {
                    throw new UserError(
                            ExitCodes.ERROR,
                            explain(round, request) + ". The token stays valid until "
                                    + token.ticket().expiry());
                }
                if (first) {
                    Terminal.say(
                            err,
                            "note: " + explain(round, request) + ". Trying again for " + timeout.toSeconds() + " s");
                    err.flush();
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    private Round callAll(AddressBook book, SSLContext tls, JoinRequest request, Runnable sending)
            throws IOException, InterruptedException {
        Round round = new Round();
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            List<InetSocketAddress> found = book.toCall(endpoint);
            if (found.isEmpty()) {
                round.failures.add("unknown host " + endpoint.host());
            }
            addresses.addAll(found);
        }
        Connector connector = new Connector(
                book.proxy(),
                System::nanoTime,
                InetAddress.getByName(config.listen().host()));
        while (round.decision == null && !addresses.isEmpty()) {
            String called = "";
            try (Socket socket = connector.call(addresses, config.limits().handshakeTime())) {
                called = socket instanceof ProxyTunnel
                        ? ""
                        : Endpoint.of(socket.getInetAddress(), socket.getPort()) + ": ";
                sending.run();
                boolean earlier = round.mayHaveArrived;
                round.mayHaveArrived = true;
                Redemption answer = JoinCall.ask(
                        socket,
                        tls,
                        request.message().toBuilder()
                                .setWallMillis(System.currentTimeMillis())
                                .setPartialView(config.recipe().hasPartialView())
                                .build());
                switch (answer.getOutcome()) {
                    case ADMITTED, USED, EXPIRED, WITHDRAWN, KEPT, NOT_A_MEMBER -> round.decision = answer;
                    case WRONG_CLOCK, WRONG_VIEW -> {
                        round.mismatch = answer;
                        round.mayHaveArrived = earlier;
                        round.failures.add(called
                                + (answer.getOutcome() == Redemption.Outcome.WRONG_CLOCK
                                        ? "its clock differs from this machine's"
                                        : "its view differs from the token's"));
                    }
                    case FAILED -> round.cannotSign = true;
                    case UNANSWERED, UNRECOGNIZED -> round.unanswered = true;
                }
            } catch (IOException e) {
                round.failures.add(called + e.getMessage());
            }
        }
        return round;
    }

    private String explain(Round round, JoinRequest request) {
        if (round.cannotSign) {
            return "the authority's node cannot sign certificates: it needs its folder ca, and 'egoist node status' shows its other problems";
        }
        String reason = round.unanswered
                ? "the authority's node, on the machine that made the token, is off or out of reach. Start it"
                : "could not join through " + AddressNotes.text(endpoints) + " (" + String.join("; ", round.failures)
                        + "): the authority's node is off or out of reach. Check that it runs and that its TCP port is open,"
                        + " or give another address with --overlay.bootstrap";
        return request.held() == null ? reason : reason + ". This machine keeps its identity";
    }
}
