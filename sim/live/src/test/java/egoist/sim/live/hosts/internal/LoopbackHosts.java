package egoist.sim.live.hosts.internal;

import egoist.sim.realtime.internal.Host;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;

/** Lists hosts that are all on this machine. */
public final class LoopbackHosts {
    private static final int PORTS = 10;

    private LoopbackHosts() {}

    /** Returns two hosts with free ports for up to 18 peers. The ports lie below those that the system hands out. */
    public static List<Host> two() {
        int start = 10_000 + (int) (ProcessHandle.current().pid() % 500) * 4 * PORTS;
        int first = IntStream.range(start, Host.MAX_PORT)
                .filter(port -> IntStream.range(port, port + 2 * PORTS).allMatch(LoopbackHosts::isFree))
                .findFirst()
                .orElseThrow();
        return List.of(new Host("127.0.0.1", first), new Host("localhost", first + PORTS));
    }

    private static boolean isFree(int port) {
        try (DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress());
                ServerSocket tcp = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return udp.isBound() && tcp.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
