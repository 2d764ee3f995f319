package egoist.node.transport;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.transport.member.Reachability;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.SignedRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Nodes that exchange call-back frames in memory, on a virtual clock. A frame is handled as soon as it is sent. */
public final class CallRig {
    static final int TAG = ProbeRecord.tag("test");

    public long nanos;
    private final List<Member> members = new ArrayList<>();

    /** A call that a node was asked to make. */
    public record Call(KnownNode caller, ProbeRecord request, Runnable done) {}

    /** One direction of a connection. */
    public static final class Wire implements FrameLink {
        private final Member from;
        private final Member to;
        final List<LinkEnvelope> sent = new ArrayList<>();
        /** Whether frames are lost without notice, as when a NAT has forgotten the connection. */
        boolean silent;

        private Wire(Member from, Member to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public KnownNode node() {
            return to.self();
        }

        @Override
        public int local() {
            return from.directory.local(to.id);
        }

        @Override
        public void send(OutgoingFrame frame) {
            LinkEnvelope envelope;
            try {
                envelope =
                        LinkEnvelope.parseFrom(Arrays.copyOfRange(frame.frame(), Frames.HEADER, frame.frame().length));
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
            sent.add(envelope);
            if (!silent && envelope.hasCallMe()) {
                String reason = to.receiver.take(to.wire(from), envelope.getCallMe());
                if (reason != null) {
                    to.rejected.add(reason);
                }
            }
        }

        @Override
        public boolean owesRecord(int id) {
            return true;
        }
    }

    public final class Member implements FrameLinks, CallReceiver.Handler {
        public final GlobalId id = new GlobalId(members.size() + 1L, 0);
        final ProbeKeys keys = new ProbeKeys();
        private final byte[] probeKey = keys.publicKey();
        private final Map<Integer, Wire> wires = new TreeMap<>();
        final Directory directory = new Directory(record(Reachability.OPEN, "192.0.2." + id.high(), 0), 64);
        public final CallRequests requests =
                new CallRequests(directory, keys, TAG, this, this::sendOrDial, this::sendDatagram);
        final CallReceiver receiver = new CallReceiver(directory, keys, TAG, this, this, () -> nanos);
        final Reach reach = new Reach(directory, this, () -> nanos);
        public final List<Call> calls = new ArrayList<>();
        final List<String> rejected = new ArrayList<>();
        boolean running = true;
        boolean receivesDatagrams;

        private KnownNode record(Reachability stated, String host, long issued) {
            SignedRecord signed = SignedRecord.newBuilder()
                    .setPayload(stated.writeTo(NodeRecord.newBuilder().setVersion("0.19.0"))
                            .build()
                            .toByteString())
                    .build();
            return new KnownNode(
                    id, new byte[32], probeKey, "n" + id.high(), List.of(new Endpoint(host, 1)), issued, false, signed);
        }

        public KnownNode self() {
            return directory.self();
        }

        /** Issues a new record, which reaches all members. */
        public Member publish(Reachability stated, String host) {
            directory.renew(record(stated, host, self().issuedMicros() + 1));
            members.forEach(member -> member.directory.accept(self()));
            return this;
        }

        Member publish(Reachability stated) {
            return publish(stated, self().endpoint().host());
        }

        /** Becomes hidden, with connections to these rendezvous peers. */
        Member hide(Member... vias) {
            Arrays.stream(vias).forEach(this::wire);
            return publish(
                    Reachability.hidden(Arrays.stream(vias).map(via -> via.id).toList()));
        }

        /** Returns this node's direction of its connection to another, and connects them if necessary. */
        public Wire wire(Member to) {
            to.wires.computeIfAbsent(to.directory.local(id), local -> new Wire(to, this));
            return wires.computeIfAbsent(directory.local(to.id), local -> new Wire(this, to));
        }

        void stop() {
            running = false;
            members.forEach(member -> member.wires.remove(member.directory.local(id)));
        }

        private void sendDatagram(KnownNode node, ProbeRecord record) {
            Member to = members.get((int) node.id().high() - 1);
            if (to.receivesDatagrams) {
                to.receiver.takeAuthentic(self(), record);
            }
        }

        private void sendOrDial(int local, OutgoingFrame frame) {
            Member to = members.get((int) directory.global(local).high() - 1);
            if (to.running) {
                wire(to).send(frame);
            }
        }

        @Override
        public @Nullable FrameLink link(int local) {
            return wires.get(local);
        }

        @Override
        public List<Wire> links() {
            return List.copyOf(wires.values());
        }

        @Override
        public boolean dial(Callee callee, boolean ofLink, DialResult result) {
            throw new AssertionError("a request must not make this node dial " + callee);
        }

        @Override
        public void resetBackoff() {}

        @Override
        public void call(KnownNode caller, ProbeRecord request, Runnable done) {
            calls.add(new Call(caller, request, done));
        }

        @Override
        public void checkFailed(ProbeRecord report) {
            requests.failed(report);
        }

        /** Returns the record with which this node would begin the connection for a call. */
        public ProbeRecord answer(Call call) {
            return new ProbeRecord(ProbeRecord.ANSWER, id, 1, call.request.t1(), 0);
        }
    }

    /** Adds an open member that all members know. */
    public Member add() {
        Member added = new Member();
        members.forEach(member -> added.directory.accept(member.self()));
        members.add(added);
        return added.publish(Reachability.OPEN);
    }

    public void advanceSeconds(long seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }
}
