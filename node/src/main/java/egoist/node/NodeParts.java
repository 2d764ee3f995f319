package egoist.node;

import egoist.node.driver.Harness;
import egoist.node.driver.PeerDriver;
import egoist.node.driver.PeerOutputs;
import egoist.node.pubsub.NodeTopics;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.WallClock;
import egoist.node.state.DataDirectory;
import egoist.node.stream.Streams;
import egoist.node.stream.rule.StreamRules;
import egoist.node.topic.StoreLimits;
import egoist.node.transport.NodeTransport;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeListener;
import java.io.IOException;

/**
 * Creates the components of a {@link Node}, such as the network transport, the protocol's state machine and the TCP
 * tunnels, and connects them to each other. It also starts and closes them in the right order.
 */
final class NodeParts {
    final NodeCounters counters = new NodeCounters();
    final EventDispatcher dispatcher = new EventDispatcher();
    final RuleWatch ruleWatch = new RuleWatch(dispatcher);
    final NodeThreads threads;
    final Lifetime lifetime;
    final NodeTransport transport;
    final RuleBook rules;
    final PeerDriver driver;
    final Streams streams;
    final NodeTopics topics;
    final CostCollector costCollector;
    final PolicyChange policyChange;
    final OwnMachine machine;
    final SnapshotKeeper snapshots;
    private final NodeSettings settings;
    private final Runnable releaseData;

    NodeParts(
            NodeSettings settings,
            StoreLimits store,
            NodeListener listener,
            Harness harness,
            DataDirectory data,
            Runnable releaseData)
            throws IOException {
        dispatcher.add(listener);
        this.settings = settings;
        this.releaseData = releaseData;
        this.threads = new NodeThreads(settings.credentials().identity().name(), counters, dispatcher);
        this.lifetime = new Lifetime(settings, data, threads, dispatcher);
        WallClock clock = lifetime.clock();
        ToDriver toDriver = new ToDriver(dispatcher);
        try {
            this.transport = new NodeTransport(settings, counters, threads, clock, dispatcher, toDriver);
        } catch (IOException | RuntimeException | Error e) {
            lifetime.end();
            throw e;
        }
        this.rules = new RuleBook(transport, settings.peer().metric());
        OwnMachine opened = null;
        try {
            opened = new OwnMachine(settings, harness, transport, rules, dispatcher);
            this.machine = opened;
            this.snapshots =
                    new SnapshotKeeper(settings, machine, transport, dispatcher, clock, harness.statusSlowdown());
            PeerOutputs outputs = new PeerOutputs(
                    transport::send, snapshots::linkChanged, this::afterInput, dispatcher::decided, this::failed);
            this.driver = new PeerDriver(threads, clock, counters, machine.setup(snapshots::nameOf), outputs);
            this.policyChange = new PolicyChange(machine, driver, threads, dispatcher);
            this.costCollector = new CostCollector(transport, driver);
            PeerDistances distances = new PeerDistances(transport, driver);
            toDriver.connect(driver, costCollector, distances, transport);
            snapshots.serveTransport(settings.peer());
            harness.members().forEach(transport::reserve);
            harness.attach(transport.endpoint(), driver::run);
            this.streams = NodeStreams.open(
                    settings, transport, threads, () -> snapshots.now(driver), distances, rules, dispatcher);
            this.topics = new NodeTopics(
                    settings,
                    store,
                    transport.messageLinks(),
                    threads,
                    action -> driver.run(() -> machine.withPeer(action)),
                    machine.packetObservers(driver::run),
                    streams.sourceNames(),
                    () -> snapshots.now(driver).members());
        } catch (RuntimeException | Error e) {
            transport.close();
            lifetime.end();
            if (opened != null) {
                opened.close();
            }
            throw e;
        }
    }

    void begin(StreamRules announced) {
        streams.announce(announced);
        dispatcher.warnIfInsecure(settings.credentials());
        transport.start();
        driver.start();
        topics.start();
        lifetime.begin(topics::save);
        dispatcher.happened(NodeEvent.Kind.STARTED, "", "", "listening on " + transport.endpoint());
    }

    void close() {
        topics.close();
        streams.close();
        driver.close();
        transport.close();
        lifetime.end();
        releaseData.run();
        machine.close();
    }

    // Runs on the peer's thread.

    private void afterInput() {
        machine.afterInput();
        snapshots.afterInput();
        topics.afterInput(snapshots.connectivity(), snapshots.hasLinks());
    }

    private void failed(RuntimeException e) {
        counters.rejected("peer-failed");
        dispatcher.peerFailed(e);
    }
}
