package egoist.sim.live.hosts;

import egoist.cli.UserError;
import egoist.protocol.Bootstrap;
import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.sim.live.socket.PeerSocket;
import egoist.sim.live.timing.SimulationClock;
import egoist.sim.live.wire.Datagram;
import egoist.sim.live.wire.Rejection;
import egoist.sim.live.wire.RunKey;
import egoist.sim.realtime.LostHostException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Tests the network between the machines of a distributed live simulation before it starts. It opens all of this
 * machine's UDP ports, checks that datagrams get through, and measures the round-trip times to the other machines.
 */
final class Probe implements PeerSocket.Listener, AutoCloseable {
    private static final long ROUND_MILLIS = 50;
    private static final int MAX_ROUNDS = 200;
    private static final int TIMED_ROUNDS = 20;

    /** Their replies fit into a socket's default buffer. */
    private static final int PINGS_PER_ROUND = 100;

    private final ListedAddresses addresses;
    private final int peers;
    private final SimulationClock clock = new SimulationClock();
    private final Map<Integer, PeerSocket> sockets = new ConcurrentHashMap<>();

    /** The shortest round trip to each peer that has answered. */
    private final Map<Integer, Long> roundTrips = new ConcurrentHashMap<>();

    Probe(ListedAddresses addresses, int peers, RunKey key) {
        this.addresses = addresses;
        this.peers = peers;
        try {
            for (int id = Bootstrap.ID; id < peers; id++) {
                if (addresses.isLocal(id)) {
                    PeerSocket socket = new PeerSocket(id, peers, addresses, key);
                    sockets.put(id, socket);
                    socket.listen(this);
                }
            }
        } catch (IOException e) {
            close();
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the round trip to each host in microseconds. It pings one port of each, and every port of the next. */
    int[] run() {
        clock.start();
        int place = addresses.place();
        int[] others = IntStream.range(0, addresses.hosts())
                .filter(host -> host != place)
                .toArray();
        reach(others);
        reach(IntStream.range(Bootstrap.ID, peers)
                .filter(id -> addresses.hostOf(id) == (place + 1) % addresses.hosts())
                .toArray());
        for (int round = 0; round < TIMED_ROUNDS; round++) {
            ping(others);
        }
        return IntStream.range(0, addresses.hosts())
                .map(host -> roundTrips.getOrDefault(host, 0L).intValue())
                .toArray();
    }

    private void reach(int[] targets) {
        int[] silent = targets;
        for (int rounds = 0; silent.length > 0; ) {
            if (rounds >= MAX_ROUNDS + targets.length / PINGS_PER_ROUND) {
                int host = addresses.hostOf(silent[0]);
                throw new UserError(addresses.name(addresses.place()) + " gets no answer from UDP port "
                        + addresses.of(silent[0]).getPort() + " of " + addresses.name(host)
                        + Objects.requireNonNull(sockets.get(addresses.place()))
                                .firstSendError()
                                .map(error -> " (" + error + ")")
                                .orElse("")
                        + "; "
                        + addresses.remedy("check both addresses in the list, and open " + addresses.ports(host)
                                + " in the hosts' firewalls"));
            }
            for (int first = 0; first < silent.length; first += PINGS_PER_ROUND) {
                ping(Arrays.copyOfRange(silent, first, Math.min(silent.length, first + PINGS_PER_ROUND)));
                rounds++;
            }
            silent = Arrays.stream(silent)
                    .filter(id -> !roundTrips.containsKey(id))
                    .toArray();
        }
    }

    private void ping(int[] targets) {
        for (int target : targets) {
            send(addresses.place(), target, new byte[0]);
        }
        try {
            Thread.sleep(ROUND_MILLIS);
        } catch (InterruptedException e) {
            throw LostHostException.interrupted();
        }
    }

    private void send(int from, int to, byte[] body) {
        Objects.requireNonNull(sockets.get(from)).send(to, clock.nowMicros(), 0, 0, body);
    }

    /** A ping is empty, and its reply holds the ping's time. */
    @Override
    public void arrived(Datagram datagram) {
        if (datagram.body().length == 0) {
            send(
                    datagram.to(),
                    datagram.from(),
                    new WireWriter().number(datagram.sentMicros()).toArray());
        } else {
            roundTrips.merge(datagram.from(), clock.nowMicros() - new WireReader(datagram.body()).micros(), Math::min);
        }
    }

    @Override
    public void rejected(Rejection reason) {
        // Strangers' datagrams say nothing about the hosts.
    }

    @Override
    public void failed(Throwable cause) {
        // The host that pings this port reports its silence.
    }

    @Override
    public void close() {
        sockets.values().forEach(PeerSocket::close);
        clock.close();
    }
}
