package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.StreamRefusal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves one member that forwards UDP datagrams to this node's services. That member pings the possible routes and
 * selects one. This node answers each ping on the route by which the ping came, and sends the services' replies on the
 * selected route.
 *
 * <p>Each answer to a ping contains a random token, and the member selects a route by repeating that route's token. The
 * member therefore cannot direct a service's replies to an address at which the member does not receive datagrams.
 */
final class ExitAssociation extends Association {
    /** How long both ends send datagrams to punch holes. */
    static final long PUNCH_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long PUNCH_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PUNCH_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_CARRIERS = 3;
    private static final int MAX_TOKENS = 16;
    private static final int MAX_REFUSALS = 16;

    final long id;
    private final Listener listener;
    /** The carriers, oldest first. */
    private final List<Carrier> carriers = new ArrayList<>();
    /** The token of each route that pings came by, least recently used first. */
    private final Map<Hop, Long> tokens = new LinkedHashMap<>();
    /** The services that were refused in this second. */
    private final Set<Integer> refused = new HashSet<>();

    private final Set<InetSocketAddress> punched = new LinkedHashSet<>();
    private @Nullable Hop selected;
    private long selectedBy = -1;
    private long heardNanos;
    private long punchNanos;
    private long punchEndNanos;

    // The answers to a test's load that have not been sent yet.
    private int owedFull;
    private int owedEmpty;

    /** Receives what concerns the flows of an association. */
    interface Listener {
        void received(ExitAssociation from, Message.Data data);

        void ended(ExitAssociation from, int flow);

        /** Returns whether to answer the load of a test. If not, the listener informs the entry. */
        boolean admitsLoad(ExitAssociation from);
    }

    ExitAssociation(FlowContext context, GlobalId entry, long id, Listener listener) {
        super(context, entry, false);
        this.id = id;
        this.listener = listener;
        this.heardNanos = network.nanos();
        this.punchEndNanos = heardNanos - PUNCH_PAUSE_NANOS;
    }

    @Override
    @Nullable
    Carrier carrier() {
        return carriers.isEmpty() ? null : carriers.get(carriers.size() - 1);
    }

    @Override
    @Nullable
    Hop selected() {
        return selected;
    }

    long heardNanos() {
        return heardNanos;
    }

    void add(Carrier carrier) {
        carrier.transferTo(this);
        carriers.add(carrier);
        if (carriers.size() > MAX_CARRIERS) {
            carriers.get(0).close();
        }
    }

    @Override
    public void closed(Carrier carrier, @Nullable FlowFailure failure) {
        carriers.remove(carrier);
    }

    @Override
    public void received(Carrier carrier, Message message) {
        if (message instanceof Message.Ping ping) {
            select(ping);
            carrier.send(new Message.Pong(ping.number(), 0, false, null));
        } else if (message instanceof Message.Relays asked) {
            Map<GlobalId, Integer> micros = new LinkedHashMap<>();
            for (GlobalId relay : network.relays()) {
                if (asked.micros().containsKey(relay) && isPermitted(relay)) {
                    micros.put(relay, (int) Math.min(Integer.MAX_VALUE, network.roundTripMicros(relay)));
                }
            }
            carrier.send(new Message.Relays(micros));
        } else if (message instanceof Message.Punch punch) {
            beginPunching(carrier, punch.address());
        } else if (message instanceof Message.Load load && listener.admitsLoad(this)) {
            owedEmpty += load.full() && owedEmpty < LoadRun.MAX_WINDOW ? 1 : 0;
            owedFull += !load.full() && owedFull < LoadRun.MAX_WINDOW ? 1 : 0;
            carrier.requestDrained();
        }
        handle(message);
    }

    @Override
    public void drained(Carrier carrier) {
        if (owedEmpty > 0) {
            owedEmpty--;
            carrier.send(new Message.Load(false));
        } else if (owedFull > 0) {
            owedFull--;
            carrier.send(new Message.Load(true));
        }
    }

    @Override
    void received(InetSocketAddress from, Message message) {
        if (message instanceof Message.Ping ping) {
            select(ping);
            if (isPermitted(ping.route().relay())) {
                Hop back = new Hop(ping.route(), from);
                Tally tally = tally(from);
                var receipt = new Message.Receipt(tally.received, tally.sent + 1, sendsLongData(network.nanos()));
                sendDatagram(back, new Message.Pong(ping.number(), token(back), ping.padded(), receipt));
            }
        }
        handle(message);
    }

    private void handle(Message message) {
        heardNanos = network.nanos();
        if (message instanceof Message.Data data) {
            listener.received(this, data);
        } else if (message instanceof Message.End end) {
            listener.ended(this, end.flow());
        }
    }

    private boolean isPermitted(@Nullable GlobalId relay) {
        return relay == null || (!context.denies(relay) && !network.excludes(relay));
    }

    private long token(Hop hop) {
        Long known = tokens.remove(hop);
        long token = known != null ? known : context.random.nextLong() | 1;
        tokens.put(hop, token);
        if (tokens.size() > MAX_TOKENS) {
            tokens.remove(tokens.keySet().iterator().next());
        }
        return token;
    }

    /** Follows the entry's choice of route, unless a later ping has overtaken this one. */
    private void select(Message.Ping ping) {
        if (ping.number() > selectedBy) {
            selectedBy = ping.number();
            selected = tokens.entrySet().stream()
                    .filter(token -> token.getValue() == ping.selected()
                            && isPermitted(token.getKey().route().relay()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(null);
        }
    }

    /** Informs the entry that a service was refused, at most once a second. Returns whether it did. */
    boolean refuse(int service, StreamRefusal refusal) {
        if (refused.size() >= MAX_REFUSALS || !refused.add(service)) {
            return false;
        }
        send(new Message.Refused(service, refusal));
        return true;
    }

    /** Must be called once a second. */
    void sweep(long now) {
        refused.clear();
        expireSessions(now);
    }

    private void beginPunching(Carrier carrier, @Nullable InetSocketAddress observed) {
        long now = network.nanos();
        if (now - punchEndNanos < PUNCH_PAUSE_NANOS) {
            return;
        }
        punched.clear();
        if (observed != null && isUnicast(observed.getAddress())) {
            punched.add(observed);
        }
        punched.addAll(network.addresses(peer));
        punchNanos = now;
        punchEndNanos = now + PUNCH_NANOS;
        carrier.send(new Message.Punch(network.observedAddress()));
        punch(now);
    }

    /** Returns whether an address can be the one at which another machine is seen. */
    static boolean isUnicast(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isLoopbackAddress()
                && !address.isMulticastAddress()
                && !address.isLinkLocalAddress();
    }

    /** Sends the datagrams that are due to punch a hole. */
    void punch(long now) {
        if (now - punchEndNanos < 0 && now - punchNanos >= 0) {
            punchNanos = now + PUNCH_INTERVAL_NANOS;
            punched.forEach(address -> sendDatagram(new Hop(Route.DIRECT, address), new Message.Punch(null)));
        }
    }

    void close() {
        List.copyOf(carriers).forEach(Carrier::close);
    }
}
