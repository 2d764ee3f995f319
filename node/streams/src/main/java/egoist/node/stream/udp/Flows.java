package egoist.node.stream.udp;

import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.Target;
import egoist.node.view.CarriedFlows;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import egoist.node.view.WaitingStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The main class of the protocol that forwards UDP datagrams between members. It handles all three roles of a node: the
 * client's node (the <em>entry</em>), the service's node (the <em>exit</em>), and a relay between the two. The class is
 * thread-safe.
 *
 * <p>A datagram between nodes has the format {@code node header 8 B | entry 8 B | exit 8 B | session u32 | DTLS
 * record}. The fields {@code entry} and {@code exit} hold the first bytes of those nodes' ids, and {@code session}
 * selects the DTLS keys.
 *
 * <p>The DTLS record has a header of 13 bytes, a nonce of 8 bytes, one {@link Message} and a tag of 16 bytes.
 */
public final class Flows {
    /** The length of the header that all datagrams at a node's port start with. */
    static final int NODE_HEADER = 8;

    private static final int HEADER = NODE_HEADER + 2 * Long.BYTES + Integer.BYTES;

    private final FlowContext context;
    private final EntryFlows entry;
    private final ExitFlows exit;
    private final DatagramRelay relay;
    private @Nullable RouteTester tester;

    /** A forwarded port. */
    public interface Port {
        /** Carries a client's datagram to the service. */
        void received(InetSocketAddress client, ByteBuffer data);

        /** Ends the port's flows. */
        void close();
    }

    /** Sends datagrams from a forwarded port to its clients. */
    public interface Clients {
        /** Sends a datagram without blocking, and returns false if it was dropped. */
        boolean send(InetSocketAddress client, ByteBuffer data);
    }

    public Flows(FlowNetwork network, Credentials credentials, String overlay) {
        this.context = new FlowContext(network, credentials, overlay);
        this.entry = new EntryFlows(context);
        this.exit = new ExitFlows(context);
        this.relay = new DatagramRelay(context);
    }

    /**
     * Creates a forwarded port.
     *
     * @param targets the service, followed by its fallbacks
     * @param directOnly whether relays are forbidden
     * @param via the name or id prefix of the only relay that may be used, or null
     */
    public Port forward(List<Target> targets, boolean directOnly, @Nullable String via, Clients clients) {
        return entry.open(targets, directOnly, via, clients);
    }

    /**
     * Begins a test of the routes to a member. The result fails with a {@link FlowFailure}.
     *
     * @throws FlowFailure if a test is running already, or the relay that the plan names cannot be used
     */
    public CompletableFuture<RouteTestResult> test(GlobalId member, RouteTestPlan plan) throws FlowFailure {
        synchronized (context) {
            if (tester != null && !tester.result().isDone()) {
                throw new FlowFailure("busy", "this node is running another test; try again in a minute");
            }
            tester = new RouteTester(context, member, plan);
            return tester.result();
        }
    }

    private Collection<EntryAssociation> entryAssociations() {
        return tester == null
                ? entry.associations()
                : Stream.concat(entry.associations().stream(), tester.associations().stream())
                        .toList();
    }

    /** Creates the exit's end of a carrier that a member has opened, after the member has proved its identity. */
    public Carrier accept(GlobalId member) {
        synchronized (context) {
            return exit.accept(member);
        }
    }

    /**
     * Handles a datagram that arrived at the node's port, and may overwrite it.
     *
     * @return the reason why the datagram is rejected, or null if it is accepted
     */
    public @Nullable String receive(InetSocketAddress from, boolean toExit, byte[] bytes, int length) {
        if (length <= HEADER) {
            return "flow-malformed";
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, NODE_HEADER, length - NODE_HEADER);
        long entryPrefix = in.getLong();
        long exitPrefix = in.getLong();
        int number = in.getInt();
        long sender = toExit ? entryPrefix : exitPrefix;
        synchronized (context) {
            if ((toExit ? exitPrefix : entryPrefix) != context.self.high()) {
                return relay.pass(from, toExit, entryPrefix, exitPrefix, bytes, length);
            }
            for (Association association : toExit ? exit.associations(sender) : entryAssociations()) {
                DtlsSession session = association.peer.high() == sender ? association.session(number) : null;
                if (session != null) {
                    return association.receive(session, from, in);
                }
            }
            return "flow-unknown-sender";
        }
    }

    /** Runs the timers. Must be called about ten times a second; once a second is enough while it returns false. */
    public boolean maintain() {
        synchronized (context) {
            long now = context.network.nanos();
            entry.maintain(now);
            exit.maintain(now);
            if (tester != null && !tester.maintain(now)) {
                tester = null;
            }
            return !entry.isIdle() || !exit.isIdle() || tester != null;
        }
    }

    /** Applies changed rules for exposed services and for relaying at once. */
    public void enforceRules() {
        synchronized (context) {
            exit.enforceRules();
            relay.enforceRules();
        }
    }

    /** Ends all flows and closes their carriers. */
    public void endAll() {
        synchronized (context) {
            if (tester != null) {
                tester.fail(new FlowFailure("leaving", "this node is stopping"));
            }
            entry.close();
            exit.close();
        }
    }

    public List<WaitingStream> waiting() {
        synchronized (context) {
            return entry.waiting(context.network.nanos());
        }
    }

    public CarriedFlows snapshot() {
        synchronized (context) {
            List<CarriedFlows.Flow> flows = new ArrayList<>(entry.snapshot());
            flows.addAll(exit.snapshot());
            flows.sort(Comparator.comparingLong(CarriedFlows.Flow::number));
            Map<String, CarriedFlows.Counts> totals = Map.of(
                    "entry",
                    context.entered.snapshot(),
                    "relay",
                    context.relayed.snapshot(),
                    "exit",
                    context.exited.snapshot());
            return new CarriedFlows(flows, totals, context.dropped());
        }
    }
}
