package egoist.sim.live;

import egoist.node.Endpoint;
import egoist.node.driver.Harness;
import egoist.node.identity.GlobalId;
import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.ForwardingEnvironment;
import egoist.protocol.message.Message;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Runs the bootstrap node, which gives joining peers the list of members, in an experiment whose peers are real nodes
 * (mode {@code live}). This class counts the bootstrap node's messages as control traffic, so that the experiment's
 * total traffic can be compared with that of a simulation without real nodes.
 *
 * @param members the global id of each peer; in the bootstrap node, a peer's local id is its id in the scenario plus 1
 */
record HostedRoster(SimulationContext context, NodeUnderlay underlay, List<GlobalId> members) implements Harness {
    @Override
    public void attach(Endpoint endpoint, Executor peerThread) {
        underlay.listensAt(endpoint);
        underlay.setOnline(true);
    }

    @Override
    public int statusSlowdown() {
        return HostedPeer.STATUS_SLOWDOWN;
    }

    @Override
    public Environment wrap(Environment driver) {
        return new ForwardingEnvironment(driver) {

            @Override
            public void send(int to, Message message) {
                context.sent(Bootstrap.ID, to - 1, message, false);
                driver.send(to, message);
            }

            @Override
            public double localLoad() {
                return 0;
            }
        };
    }
}
