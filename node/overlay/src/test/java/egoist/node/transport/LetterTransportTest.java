package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RecordRequest;
import egoist.node.wire.RelayedLetter;
import egoist.protocol.message.Letter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two hidden members and their via, without sockets. */
class LetterTransportTest {
    private static final LetterTransport.Renewals NO_RENEWALS = (from, message) -> fail("a renewal");

    private final CallRig rig = new CallRig();
    private final CallRig.Member via = rig.add();
    private final CallRig.Member laptop = rig.add().hide(via);
    private final CallRig.Member nas = rig.add().hide(via);
    private final List<GlobalId> delivered = new ArrayList<>();
    private final LetterTransport atVia = transport(via);
    private final LetterTransport atLaptop = transport(laptop);
    private final LetterTransport atNas = transport(nas);

    /** Notes the sender and the named peers of each letter that arrives. */
    private LetterTransport transport(CallRig.Member member) {
        return transport(member, distant(member));
    }

    private DistantMembers distant(CallRig.Member member) {
        return new DistantMembers(member.directory, member, member.reach::isUnproven, () -> rig.nanos);
    }

    private LetterTransport transport(CallRig.Member member, DistantMembers distant) {
        return new LetterTransport(
                member.directory,
                member.keys,
                member,
                (to, frame) -> Objects.requireNonNull(member.link(to)).send(frame),
                member.reach::isUnproven,
                distant,
                (letter, from) -> IntStream.concat(IntStream.of(from), IntStream.of(((Letter) letter).peers()))
                        .forEach(id -> delivered.add(member.directory.global(id))),
                512_000,
                () -> rig.nanos);
    }

    private RelayedLetter sentToNas() {
        int to = laptop.directory.local(nas.id);
        assertNull(atLaptop.send(to, Letter.of("hello", to, laptop.directory.local(via.id))));
        return laptop.wire(via).sent.remove(0).getRelayedLetter();
    }

    @Test
    void aViaRelaysALetterButCannotRepeatIt() {
        assertNull(atVia.receive(via.wire(laptop), sentToNas(), NO_RENEWALS));
        RelayedLetter forwarded = via.wire(nas).sent.get(0).getRelayedLetter();
        assertNull(atNas.receive(nas.wire(via), forwarded, NO_RENEWALS));
        assertEquals("letter-forged", atNas.receive(nas.wire(via), forwarded, NO_RENEWALS));
        assertEquals(List.of(laptop.id, nas.id, via.id), delivered);
    }

    @Test
    void aViaCannotChangeOrReflectALetter() {
        RelayedLetter real = sentToNas();
        for (RelayedLetter.Builder changed : List.of(
                real.toBuilder().setSerial(9),
                real.toBuilder().setLetter(real.getLetter().concat(real.getLetter())),
                real.toBuilder().setFrom(ByteString.copyFrom(via.id.bytes())),
                real.toBuilder().clearMac())) {
            assertEquals("letter-forged", atNas.receive(nas.wire(via), changed.build(), NO_RENEWALS));
        }
        assertEquals(
                "letter-forged",
                atLaptop.receive(
                        laptop.wire(via),
                        real.toBuilder()
                                .setFrom(real.getTo())
                                .setTo(real.getFrom())
                                .build(),
                        NO_RENEWALS));
        assertEquals(
                "letter-forged",
                atVia.receive(via.wire(nas), real, NO_RENEWALS),
                "only its sender can have it forwarded");
        assertEquals(List.of(), delivered);
    }

    /** Returns a transport of the laptop whose search finds some relays to the NAS, if they may be used. */
    private LetterTransport routing(CallRig.Member... relays) {
        List<GlobalId> ids = Stream.of(relays).map(relay -> relay.id).toList();
        DistantMembers distant = distant(laptop);
        distant.searchWith((member, usable) -> ids.stream().allMatch(usable) ? ids : List.of(), Map::of);
        return transport(laptop, distant);
    }

    private static RelayedLetter take(CallRig.Member from, CallRig.Member to) {
        return from.wire(to).sent.remove(0).getRelayedLetter();
    }

    @Test
    void aLetterAndItsAnswerCrossSeveralRelays() {
        CallRig.Member gateway = rig.add();
        LetterTransport atGateway = transport(gateway);
        gateway.wire(via);
        gateway.wire(laptop);
        assertNull(routing(gateway, via).send(laptop.directory.local(nas.id), Letter.of(1)));
        RelayedLetter sent = take(laptop, gateway);
        assertEquals("letter-forged", atVia.receive(via.wire(laptop), sent, NO_RENEWALS), "it has skipped a relay");
        assertNull(atGateway.receive(gateway.wire(laptop), sent, NO_RENEWALS));
        assertNull(atVia.receive(via.wire(gateway), take(gateway, via), NO_RENEWALS));
        assertNull(atNas.receive(nas.wire(via), take(via, nas), NO_RENEWALS));

        assertNull(atNas.send(nas.directory.local(laptop.id), Letter.of(2)));
        assertNull(atVia.receive(via.wire(nas), take(nas, via), NO_RENEWALS));
        assertNull(atGateway.receive(gateway.wire(via), take(via, gateway), NO_RENEWALS));
        assertNull(atLaptop.receive(laptop.wire(gateway), take(gateway, laptop), NO_RENEWALS));
        assertEquals(List.of(laptop.id, nas.id), delivered);
    }

    @Test
    void noLetterCircles() {
        CallRig.Member gateway = rig.add();
        gateway.wire(via);
        assertNull(routing(via, gateway, via).send(laptop.directory.local(nas.id), Letter.of(1)));
        assertNull(atVia.receive(via.wire(laptop), take(laptop, via), NO_RENEWALS));
        assertNull(transport(gateway).receive(gateway.wire(via), take(via, gateway), NO_RENEWALS));
        assertEquals("letter-forged", atVia.receive(via.wire(gateway), take(gateway, via), NO_RENEWALS));
    }

    @Test
    void theFirstRelayIsAskedForLaterRecordsOfDistantMembers() {
        DistantMembers distant = distant(laptop);
        AtomicInteger searches = new AtomicInteger();
        distant.searchWith((member, usable) -> fail("a search for a single member"), () -> {
            searches.incrementAndGet();
            return Map.of(nas.id, via.id);
        });
        for (int second = 0; second < 20; second++) {
            rig.advanceSeconds(1);
            distant.poll();
        }
        assertEquals(1, searches.get());
        RecordRequest expected = RecordRequest.newBuilder()
                .addIds(ByteString.copyFrom(nas.id.bytes()))
                .addHeldMicros(nas.self().issuedMicros())
                .build();
        assertEquals(
                List.of(expected),
                laptop.wire(via).sent.stream()
                        .map(LinkEnvelope::getRecordRequest)
                        .toList());
    }

    @Test
    void ratesAreLimitedInBothDirections() {
        for (int i = 0; i < 2_000; i++) {
            atVia.receive(via.wire(nas), Letter.of(i));
        }
        assertEquals(1_000, delivered.size());
        assertNull(atVia.receive(via.wire(laptop), Letter.of(1)));

        Letter large = Letter.of("x".repeat(4_000));
        int to = nas.directory.local(via.id);
        for (int second = 0; second <= 10; second++) {
            for (int i = 0; i < 100; i++) {
                atNas.send(to, large);
            }
            rig.advanceSeconds(1);
        }
        assertEquals((256 * 1024 + 10 * 32_000) / 4_010, nas.wire(via).sent.size(), 1);
    }
}
