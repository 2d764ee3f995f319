package egoist.sim.live.hosts;

import egoist.protocol.message.WireReader;
import egoist.sim.live.socket.HostReport;
import egoist.sim.live.socket.HostSimulation;
import egoist.sim.live.wire.RunKey;
import egoist.sim.network.HostDelays;
import egoist.sim.realtime.Hosts;
import egoist.sim.realtime.LiveSimulation;
import egoist.sim.realtime.LostHostException;
import java.util.Optional;

/**
 * Runs one machine's share of the peers when a live simulation is distributed over several machines. It is used on
 * every machine except the coordinator, which tells it which simulation to run and when to start. It sends the
 * coordinator reports of what its peers do. Only one thread at a time may call it.
 */
final class FurtherHost implements Hosts.Further {
    private final ListedAddresses addresses;
    private final int peers;
    private final RunKey key;
    private final Connection first;
    private byte[] simulationNonce = {};

    FurtherHost(ListedAddresses addresses, int peers, RunKey key, Connection first) {
        this.addresses = addresses;
        this.peers = peers;
        this.key = key;
        this.first = first;
    }

    @Override
    public HostDelays delays() {
        try (Probe probe = new Probe(
                addresses,
                peers,
                key.derive("probe", first.take(Frame.Kind.PROBE).bytes()))) {
            first.send(Frame.Kind.READY);
            first.take(Frame.Kind.START);
            int[] roundTrips = probe.run();
            first.send(Frame.Kind.DELAYS, out -> out.integers(roundTrips));
            HostDelays delays = HostDelays.parse(first.take(Frame.Kind.DELAYS).text());
            addresses.setDelays(delays);
            return delays;
        }
    }

    @Override
    public Optional<SimulationName> next() {
        Frame frame = first.take();
        if (frame.kind() == Frame.Kind.END) {
            return Optional.empty();
        }
        WireReader in = first.fields(frame, Frame.Kind.SIMULATION);
        SimulationName name = new SimulationName(in.text(), in.count(), in.count() == 1);
        simulationNonce = in.bytes();
        first.send(Frame.Kind.SIMULATION, out -> out.bytes(simulationNonce));
        return Optional.of(name);
    }

    @Override
    public void run(LiveSimulation simulation) {
        HostSimulation own = null;
        try {
            own = new HostSimulation(simulation, addresses, key.derive("cell", simulationNonce));
            first.send(Frame.Kind.READY);
            Frame frame = nextCommand();
            if (frame.kind() == Frame.Kind.STOP) {
                return;
            }
            own.startAt(first.fields(frame, Frame.Kind.START).number());
            while (!first.hasNews()) {
                HostReport report = own.poll();
                if (report != null) {
                    first.send(Frame.Kind.REPORT, report::write);
                }
            }
        } catch (InterruptedException e) {
            throw LostHostException.interrupted();
        } catch (LostHostException e) {
            throw e;
        } catch (RuntimeException e) {
            first.sendFailure(e);
        } finally {
            // The first host must get the reason for a failure before it misses the heartbeats.
            if (own != null) {
                own.close();
            }
        }
        first.fields(nextCommand(), Frame.Kind.STOP);
    }

    /** Answers requests for the time, and returns the first other frame. */
    private Frame nextCommand() {
        Frame frame = first.take();
        for (; frame.kind() == Frame.Kind.TIME; frame = first.take()) {
            first.send(Frame.Kind.TIME, out -> out.number(System.nanoTime()));
        }
        return frame;
    }

    @Override
    public void end(String failure) {
        first.end(failure);
        first.close();
    }
}
