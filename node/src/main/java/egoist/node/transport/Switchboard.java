package egoist.node.transport;

import egoist.node.NodeCounters;
import egoist.node.NodeSettings;
import egoist.protocol.annotation.Internal;
import java.io.IOException;

/**
 * The former name of {@link NodeTransport}.
 *
 * @deprecated use {@link NodeTransport}
 * @hidden
 */
@Internal
@Deprecated
public final class Switchboard extends NodeTransport {
    /**
     * Creates a transport; see {@link NodeTransport#NodeTransport(NodeSettings, NodeCounters, WallClock, Reporter,
     * Delivery)}.
     */
    public Switchboard(
            NodeSettings settings, NodeCounters counters, WallClock clock, Reporter reporter, Delivery delivery)
            throws IOException {
        super(settings, counters, clock, reporter, delivery);
    }
}
