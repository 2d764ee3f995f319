package egoist.node.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.Endpoint;
import egoist.node.stream.udp.FlowNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The choice of a service's address and the filter for its answers, without sockets and in virtual time. */
class UdpServicesTest implements UdpServices.Network, FlowNetwork.ServiceListener {
    private static final String A = "192.0.2.1:53";
    private static final String B = "192.0.2.2:53";

    private final UdpServices services = new UdpServices(this);
    private final Map<String, UdpServices.Receiver> open = new HashMap<>();
    private final List<String> sent = new ArrayList<>();
    private final List<String> delivered = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private List<String> addresses = List.of(A, B);
    private long millis;

    private static InetSocketAddress address(String text) {
        return Endpoint.parse(text).resolve();
    }

    private static String text(InetSocketAddress address) {
        return Endpoint.of(address.getAddress(), address.getPort()).toString();
    }

    @Override
    public long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public List<InetAddress> resolve(String host) {
        return addresses == null
                ? null
                : addresses.stream().map(one -> address(one).getAddress()).toList();
    }

    @Override
    public UdpServices.Socket connect(InetSocketAddress service, UdpServices.Receiver receiver) {
        open.put(text(service), receiver);
        return new UdpServices.Socket() {
            @Override
            public void send(ByteBuffer data, InetSocketAddress to) {
                sent.add(ISO_8859_1.decode(data) + " " + text(to));
            }

            @Override
            public void close() {
                open.remove(text(service), receiver);
            }
        };
    }

    @Override
    public void warn(String text) {
        warnings.add(text);
    }

    @Override
    public void received(ByteBuffer data) {
        delivered.add(ISO_8859_1.decode(data).toString());
    }

    @Override
    public void failed(IOException cause) {
        delivered.add("failed: " + cause.getMessage());
    }

    private FlowNetwork.ServiceSocket flow(String... datagrams) throws IOException {
        FlowNetwork.ServiceSocket flow = services.connect(new Endpoint("service.invalid", 53), this);
        for (String datagram : datagrams) {
            flow.send(ISO_8859_1.encode(datagram));
        }
        return flow;
    }

    /** Lets each sender send its own address to the port that leads to {@code asked}. */
    private void answer(String asked, String... senders) {
        Stream.of(senders).forEach(from -> open.get(asked).received(address(from), ISO_8859_1.encode(from)));
    }

    private void pass(long duration) {
        millis += duration;
        services.maintain();
    }

    @Test
    void anErrorMovesTheFlowAndLaterFlowsToTheNextAddress() throws IOException {
        flow("a", "b");
        open.get(A).failed(new PortUnreachableException("closed"));
        assertEquals(List.of(), delivered);
        flow("c").close();
        assertEquals(List.of("a " + A, "b " + A, "a " + B, "b " + B, "c " + B), sent);
    }

    @Test
    void theErrorIsReportedWhenAllAddressesHaveFailed() throws IOException {
        FlowNetwork.ServiceSocket flow = flow("a");
        open.get(A).failed(new PortUnreachableException("first"));
        open.get(B).failed(new PortUnreachableException("second"));
        assertEquals(List.of("failed: second"), delivered);
        flow.close();
        assertEquals(Map.of(), open);
    }

    @Test
    void aSilentAddressIsLeftWhenAnotherAnswers() throws IOException {
        FlowNetwork.ServiceSocket flow = flow("a");
        pass(1000);
        answer(B, B);
        flow.send(ISO_8859_1.encode("b"));
        assertEquals(List.of("a " + A, "a " + B, "b " + B), sent);
        assertEquals(List.of(B), List.copyOf(open.keySet()));
    }

    @Test
    void aServiceThatNeverAnswersLosesNothingAndGetsFewCopies() throws IOException {
        FlowNetwork.ServiceSocket flow = flow();
        for (int second = 0; second < 3600; second++) {
            flow.send(ISO_8859_1.encode("log"));
            pass(1000);
        }
        assertEquals(3600, sent.stream().filter(("log " + A)::equals).count());
        assertEquals(3600 + 15, sent.size());
    }

    @Test
    void datagramsWaitForTheFirstLookup() throws IOException {
        addresses = null;
        flow("a", "b");
        pass(2000);
        addresses = List.of(A);
        pass(100);
        assertEquals(List.of("a " + A, "b " + A), sent);

        addresses = null;
        flow("c");
        addresses = List.of();
        pass(100);
        pass(100);
        assertEquals(List.of("failed: unknown host"), delivered);
    }

    @Test
    void answersMayComeFromAnotherPortOrFromOneOtherAddress() throws IOException {
        flow("a");
        answer(A, "192.0.2.1:4000", "192.0.2.1:4001", "192.0.2.7:4000", "192.0.2.8:53", "192.0.2.9:53");
        assertEquals(List.of("192.0.2.1:4000", "192.0.2.1:4001", "192.0.2.8:53"), delivered);
        assertEquals(1, warnings.size());
    }

    @Test
    void nobodyElseMayAnswerForAServiceThatAnswersItself() throws IOException {
        flow("a");
        answer(A, A);
        flow("b");
        answer(A, "192.0.2.1:4000", "192.0.2.8:53", A);
        assertEquals(List.of(A, A), delivered);
    }

    @Test
    void aTftpTransferContinuesWithThePortThatAnswered() throws IOException {
        String request = "\0\1file\0octet\0";
        FlowNetwork.ServiceSocket flow = flow(request);
        answer(A, "192.0.2.1:4000", "192.0.2.1:4001");
        flow.send(ISO_8859_1.encode("ack"));
        flow.send(ISO_8859_1.encode(request));
        assertEquals(List.of("192.0.2.1:4000"), delivered);
        assertEquals(List.of(request + " " + A, "ack 192.0.2.1:4000", request + " " + A), sent);
    }
}
