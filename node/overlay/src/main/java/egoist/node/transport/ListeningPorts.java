package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.transport.probe.ProbeSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.DatagramChannel;

/** The TCP and the UDP socket on which a node listens. They have the same address and port number. */
record ListeningPorts(ServerSocket tcp, DatagramChannel udp) {
    private static final int ATTEMPTS = 100;

    /** Binds both sockets or neither. For port 0, finds a number that is free for both protocols. */
    static ListeningPorts bind(Endpoint listen) throws IOException {
        for (int attempt = 1; ; attempt++) {
            ServerSocket tcp = LinkTransport.bind(listen);
            try {
                return new ListeningPorts(tcp, ProbeSocket.bind((InetSocketAddress) tcp.getLocalSocketAddress()));
            } catch (IOException e) {
                tcp.close();
                // The system chooses a TCP port without regard to the UDP ports in use.
                if (listen.port() != 0 || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    void close() throws IOException {
        try (tcp) {
            udp.close();
        }
    }
}
