package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.node.address.UdpPort;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What the system does when two UDP sockets share a port. */
class UdpSocketsTest implements UdpServices.Receiver {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final BlockingQueue<Object> input = new LinkedBlockingQueue<>();

    @Override
    public void received(InetSocketAddress from, ByteBuffer data) {
        input.add(from);
    }

    @Override
    public void failed(IOException cause) {
        input.add(cause);
    }

    private Object next() throws InterruptedException {
        return input.poll(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Test
    void afterAnEmptyDatagramAFlowHearsOtherPortsAndStillNoticesADeadService() throws Exception {
        NodeThreads threads = new NodeThreads("test", new NodeCounters(), event -> {});
        try (UdpSockets sockets = new UdpSockets(threads, System::nanoTime, () -> false);
                DatagramSocket other = new DatagramSocket(0, HOST)) {
            InetSocketAddress at = new InetSocketAddress(HOST, Loopback.freePort());
            UdpServices.Socket flow = sockets.connect(at, this);
            try (DatagramSocket service = new DatagramSocket(at)) {
                service.setSoTimeout(Await.DEADLINE_MILLIS);
                flow.send(ByteBuffer.allocate(0), at);
                DatagramPacket packet = new DatagramPacket(new byte[9], 9);
                service.receive(packet);
                assertEquals(0, packet.getLength());
                other.send(packet);
                assertEquals(other.getLocalSocketAddress(), next());
                service.send(packet);
                assertEquals(at, next());
            }
            flow.send(ByteBuffer.allocate(1), at);
            assertInstanceOf(PortUnreachableException.class, next());
            flow.close();
        }
    }

    @Test
    void aWildcardPortReceivesAtTheSocketOfAnAddressAndStaysExclusive() throws Exception {
        List<DatagramChannel> further = new ArrayList<>();
        int number = Loopback.freePort();
        try (UdpPort port = new UdpPort(DatagramChannel.open().bind(new InetSocketAddress(number)), further::add);
                DatagramSocket client = new DatagramSocket(0, HOST)) {
            port.follow(List.of(HOST));
            assertThrows(BindException.class, () -> new DatagramSocket(number, HOST));
            client.setSoTimeout(Await.DEADLINE_MILLIS);
            client.connect(HOST, number);
            client.send(new DatagramPacket(new byte[1], 1));
            Await.until("the datagram", () -> further.get(0).receive(ByteBuffer.allocate(1)) != null, () -> "");
            InetSocketAddress sender = (InetSocketAddress) client.getLocalSocketAddress();
            port.arrived(sender, further.get(0));
            assertEquals(further.get(0), port.arrived(sender, further.get(0)));
            for (int addresses = 1; addresses >= 0; addresses--) {
                port.follow(List.of(HOST).subList(0, addresses));
                port.send(ByteBuffer.allocate(3), sender);
                DatagramPacket answer = new DatagramPacket(new byte[9], 9);
                client.receive(answer);
                assertEquals(3, answer.getLength());
            }
        }
    }
}
