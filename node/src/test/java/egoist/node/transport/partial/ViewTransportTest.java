package egoist.node.transport.partial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.NodeSettings;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.rig.Await;
import egoist.node.rig.Effort;
import egoist.node.rig.LocalOverlay;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.PeerInput;
import egoist.node.runtime.WallClock;
import egoist.node.transport.TestClock;
import egoist.node.transport.frame.FakeLinks;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.transport.probe.Pinger;
import egoist.node.transport.probe.ProbeSocket;
import egoist.protocol.message.Message;
import egoist.protocol.message.ViewCodec;
import egoist.protocol.message.ViewMessage;
import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's transport, whose peer answers each survey at length, and a member that this test plays. The clock is virtual. */
class ViewTransportTest implements PeerInput {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int TAG = ProbeRecord.tag("test");
    private static final int[] NONE = {};

    private long nanos;
    private final WallClock clock = TestClock.of(System::currentTimeMillis, 0, () -> nanos);
    private final NodeCounters counters = new NodeCounters();
    private final List<ViewMessage> replies = new ArrayList<>();
    private LinkContext context;
    private ProbeSocket socket;
    private Pinger pinger;
    private ViewTransport views;
    private ViewCodec codec;
    private DatagramSocket signed;
    private DatagramSocket elsewhere;
    private KnownNode member;
    private byte[] key;
    private int surveys;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        signed = new DatagramSocket(0, LOOPBACK);
        elsewhere = new DatagramSocket(0, LOOPBACK);
        NodeSettings settings = NodeSettings.of(
                "test",
                new Endpoint("127.0.0.1", 0),
                data,
                credentials("node"),
                LocalOverlay.partial(LocalOverlay.fast(2)));
        ProbeKeys keys = new ProbeKeys();
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            NodeThreads threads = new NodeThreads("node", counters, event -> {});
            context = LinkContext.of(settings, counters, threads, clock, event -> {}, keys, server);
        }
        socket = new ProbeSocket(context, keys, ProbeSocket.bind(new InetSocketAddress(LOOPBACK, 0)));
        FakeLinks links = new FakeLinks();
        Outbound outbound = new Outbound(context.directory(), links, clock, (frame, reason) -> {});
        pinger = new Pinger(context, socket, outbound, this, local -> false, 3_000_000, 8);
        views = new ViewTransport(context, keys, socket, outbound, pinger, new UdpWatch(context, links, pinger), this);
        codec = new ViewCodec(context.directory());

        ProbeKeys itsKeys = new ProbeKeys();
        member = new NodeRecords(credentials("member"), "test", null)
                .own(itsKeys.publicKey(), List.of(new Endpoint("127.0.0.1", signed.getLocalPort())), false, 1);
        context.directory().accept(member);
        key = itsKeys.with(context.directory().self());
    }

    private static Credentials credentials(String name) throws Exception {
        return Credentials.sharedKey(Identity.selfSigned(name, "test"), LocalOverlay.KEY, DenyList.empty());
    }

    @AfterEach
    void stop() {
        socket.close();
        context.deadlines().close();
        context.addresses().close();
        signed.close();
        elsewhere.close();
    }

    @Override
    public void message(int from, Message message) {
        if (message instanceof Survey survey) {
            surveys++;
            nanos += 700_000_000; // a busy peer
            views.send(from, new SurveyReply(survey.sentMicros(), 0, 0, true, true, new int[50], NONE, NONE, null, 0));
        }
    }

    @Override
    public void surveyed(int from, ViewMessage reply) {
        replies.add(reply);
    }

    @Override
    public void pong(int from, long roundTripMicros, int loadThousandths, boolean anew) {}

    @Override
    public void neighbourLost(int local) {}

    private byte[] datagram(long serial, byte[] body) {
        return new ViewDatagram(member.id(), serial, body).encode(TAG, key);
    }

    private byte[] survey(long serial) {
        return datagram(serial, codec.encode(new Survey(1000, Survey.PARTNERS, NONE)));
    }

    private String arrive(DatagramSocket source, byte[] bytes) {
        return views.receive((InetSocketAddress) source.getLocalSocketAddress(), bytes, bytes.length, nanos);
    }

    private static byte[] next(DatagramSocket at) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[1500], 1500);
        at.setSoTimeout(Await.DEADLINE_MILLIS);
        at.receive(packet);
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    private ViewMessage open(byte[] bytes) {
        assertTrue(ViewDatagram.isAuthentic(bytes, bytes.length, key));
        return codec.decode(ViewDatagram.decode(bytes, bytes.length).body());
    }

    private Map<String, Long> sent() {
        return counters.traffic(0).bytesOut();
    }

    @Test
    void aRequestIsAnsweredOnceWhereverItsCopiesComeFrom() throws IOException {
        byte[] request = survey(1);
        assertNull(arrive(signed, request));
        long reply = next(signed).length;
        assertTrue(reply > 2L * request.length, "the reply is worth an attack");
        assertEquals(ProbeSocket.REPEATED, arrive(signed, request));
        assertEquals(ProbeSocket.REPEATED, arrive(elsewhere, request));
        assertEquals(Map.of("survey_reply", reply), sent());
    }

    @Test
    void aDatagramWithAnyBitChangedOrCutShortGetsNoReply() {
        byte[] request = survey(1);
        for (int bit = 0; bit < Byte.SIZE * request.length; bit++) {
            byte[] forged = request.clone();
            forged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertNotNull(arrive(signed, forged), "bit " + bit);
            assertNotNull(arrive(signed, Arrays.copyOf(request, bit / Byte.SIZE)), "length " + bit / Byte.SIZE);
        }
        assertEquals(Map.of(), sent());
        assertNull(arrive(signed, request), "forgeries have not used up the serial number");
    }

    @Test
    void anAddressThatTheMemberHasNotSignedGetsOnlyAPingUntilItAnswers() throws IOException {
        byte[] request = survey(1);
        nanos += 1_000_000_000;
        assertNull(arrive(elsewhere, request));
        byte[] ping = next(elsewhere);
        assertTrue(ping.length <= request.length);
        assertEquals(Map.of("ping", (long) ping.length), sent());

        long nonce = ProbeRecord.decode(ping, ping.length, TAG).nonce();
        assertTrue(pinger.ponged(1, member, new ProbeRecord(ProbeRecord.PONG, member.id(), nonce, 0, 0), nanos));
        views.ponged(1);
        assertEquals(Message.Kind.SURVEY_REPLY, open(next(elsewhere)).kind());
    }

    @Test
    void theTimeInsideBothNodesIsNoPartOfARoundTrip() throws IOException {
        arrive(signed, survey(1));
        assertEquals(
                1000 + 700_000,
                ((SurveyReply) open(next(signed))).sentMicros(),
                "the reply states the time that it was held");

        views.send(1, new Survey(0, 0, NONE));
        byte[] request = next(signed);
        request = request[3] == ProbeRecord.INTRODUCTION ? next(signed) : request;
        long held = 500_000;
        long sent = ((Survey) open(request)).sentMicros();
        nanos += 1000 * (40_000 + held);
        arrive(
                signed,
                datagram(2, codec.encode(new SurveyReply(sent + held, 0, 0, true, true, NONE, NONE, NONE, null, 0))));
        assertEquals(-40_000, ((SurveyReply) replies.get(0)).sentMicros());
    }

    @Test
    void noAuthenticBodyCrashesTheNodeOrAddsAMember() {
        Random random = new Random(1);
        byte[] valid = codec.encode(new Survey(1000, 15, new int[] {0, 1}));
        for (int serial = 1; serial <= Effort.cases(3_000, 300_000); serial++) {
            byte[] body = Arrays.copyOf(valid, random.nextInt(valid.length + 8));
            for (int changes = random.nextInt(4); changes > 0 && body.length > 0; changes--) {
                body[random.nextInt(body.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt(8) : random.nextInt());
            }
            nanos += 100_000_000;
            arrive(signed, datagram(serial, body));
        }
        assertTrue(surveys > 0, "some bodies are valid");
        assertEquals(2, context.directory().size());
    }

    @Test
    void aSerialNumberIsAcceptedAtMostOnceAndAlwaysUnlessManyHaveOvertakenIt() {
        Random random = new Random(2);
        RecentSerials serials = new RecentSerials();
        TreeSet<Long> accepted = new TreeSet<>();
        Set<Boolean> outcomes = new HashSet<>();
        for (int step = 0; step < 20_000; step++) {
            long serial = 1L + step / 2 + random.nextInt(40);
            boolean expected =
                    !accepted.contains(serial) && accepted.tailSet(serial).size() < RecentSerials.KEPT;
            assertEquals(expected, serials.add(serial), "step " + step);
            outcomes.add(expected);
            if (expected) {
                accepted.add(serial);
            }
        }
        assertEquals(Set.of(true, false), outcomes);
    }
}
