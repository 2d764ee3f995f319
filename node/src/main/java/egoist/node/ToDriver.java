package egoist.node;

import egoist.node.driver.PeerDriver;
import egoist.node.runtime.PeerInput;
import egoist.node.transport.NodeTransport;
import egoist.protocol.message.Message;
import egoist.protocol.message.RttVector;
import egoist.protocol.message.RttVectorRequest;
import egoist.protocol.message.ViewMessage;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages that a node receives from the network to the event loop that runs the protocol code
 * ({@link PeerDriver}). This indirection is needed because the network transport is created before the event loop. A
 * message that arrives before the event loop exists is dropped.
 *
 * <p>Replies in which other members report their measured link costs bypass the event loop. These replies go to the
 * class that requested them, {@link PeerDistances} or {@link CostCollector}.
 */
final class ToDriver implements PeerInput {
    private final EventDispatcher dispatcher;
    private volatile IntFunction<String> ids = local -> "";
    private volatile @Nullable PeerDriver driver;
    private volatile @Nullable CostCollector costCollector;
    private volatile @Nullable PeerDistances distances;
    private volatile @Nullable NodeTransport transport;

    ToDriver(EventDispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    /**
     * Starts forwarding inputs to the driver. A member's reported link costs go to {@code ofStreams} if they answer one of its
     * requests for choosing relays, and otherwise to the {@link CostCollector}, which collects costs for the API.
     */
    void connect(PeerDriver made, CostCollector asking, PeerDistances ofStreams, NodeTransport network) {
        ids = network::text;
        transport = network;
        distances = ofStreams;
        costCollector = asking;
        driver = made;
    }

    @Override
    public void message(int from, Message message) {
        PeerDriver made = driver;
        CostCollector asking = costCollector;
        NodeTransport network = transport;
        if (message instanceof RttVector answer && asking != null) {
            PeerDistances ofStreams = distances;
            if (ofStreams == null || !ofStreams.answered(from, answer)) {
                asking.heard(from, answer);
            }
        } else if (made != null
                && message instanceof RttVectorRequest request
                && network != null
                && !network.view().pingsAll()) {
            network.measureDelays(request.targets(), delays -> made.run(() -> network.send(from, delays)));
        } else if (made != null) {
            made.message(from, message);
        }
    }

    @Override
    public void surveyed(int from, ViewMessage reply) {
        PeerDriver made = driver;
        if (made != null) {
            made.surveyed(from, reply);
        }
    }

    @Override
    public void pong(int from, long roundTripMicros, int loadThousandths, boolean anew) {
        PeerDriver made = driver;
        if (made != null) {
            made.pong(from, roundTripMicros, loadThousandths, anew);
            dispatcher.roundTrip(ids.apply(from), roundTripMicros);
        }
    }

    @Override
    public void reached(int local) {
        PeerDriver made = driver;
        if (made != null) {
            made.reached(local);
        }
    }

    @Override
    public void neighbourLost(int local) {
        PeerDriver made = driver;
        if (made != null) {
            made.neighbourLost(local);
        }
    }

    @Override
    public void idReused() {
        PeerDriver made = driver;
        if (made != null) {
            made.idReused();
        }
    }
}
