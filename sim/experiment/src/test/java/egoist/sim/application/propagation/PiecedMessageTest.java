package egoist.sim.application.propagation;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.forwarding.Piece;
import egoist.protocol.forwarding.Pieces;
import egoist.protocol.parameter.Parameters;
import egoist.sim.Effort;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.Places;
import egoist.sim.network.Place;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unless a test sets others, the message has 40 kB and uplinks have 8 Mbit/s, so a whole copy takes 40 ms. */
class PiecedMessageTest {
    private static final ForwardingRule FLOOD = rule("flood");
    private static final ForwardingRule ANNOUNCE = rule("announce");
    private static final Pieces FOUR = Pieces.ofCount(4);
    private static final FixedDelays LINE = FixedDelays.of(3, "AB 10", "BC 20");

    private record Cut(ForwardingRule rule, Pieces pieces) implements ForwardingRule {
        @Override
        public Forwarding forward(ForwardingProblem problem) {
            return rule.forward(problem).checked(problem);
        }
    }

    private static Map<String, Object> map(Object... pairs) {
        Map<String, Object> map = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put((String) pairs[i], pairs[i + 1]);
        }
        return map;
    }

    private static ForwardingRule rule(String name, Object... keys) {
        return ForwardingRules.withPieceRules().get(name).create(map(keys));
    }

    private static ApplicationContext on(FixedDelays network, int... silent) {
        BitSet peers = new BitSet();
        IntStream.of(silent).forEach(peers::set);
        ApplicationContext fixed = new ApplicationContext(network.links(), network, network, null, 0).withSilent(peers);
        return network.loss() > 0 ? fixed.alive(fixed.present(), network) : fixed;
    }

    private static PropagationEngine engine(ApplicationContext context, ForwardingRule rule, Object... keys) {
        Map<String, Object> all = map("uplink-mbps", 8.0, "message-kbytes", 40.0, "validation", "0s");
        all.putAll(map(keys));
        return Propagation.of(new Parameters(Propagation.PARAMETERS, all))
                .withRule(rule)
                .engine(context, true);
    }

    private static PropagationResult run(ApplicationContext context, ForwardingRule rule, Object... keys) {
        return engine(context, rule, keys).from(0, 0);
    }

    private static void assertMillis(PropagationResult result, double... expected) {
        assertArrayEquals(
                expected,
                Arrays.stream(result.arrivalMicros())
                        .mapToDouble(Propagation::millis)
                        .toArray());
    }

    private static long reached(PropagationResult result) {
        return Arrays.stream(result.arrivalMicros())
                .filter(micros -> micros != PropagationResult.NEVER)
                .count();
    }

    private static String text(PropagationResult result) {
        return Arrays.toString(result.arrivalMicros())
                + List.of(result.copies(), result.notices(), result.requests(), result.bytes());
    }

    @Test
    void piecesArePipelinedAndEachIsValidated() {
        assertMillis(run(on(LINE), new Cut(FLOOD, FOUR), "validation", "5ms"), 0, 50, 85);
        assertMillis(run(on(LINE), new Cut(FLOOD, Pieces.ofBytes(20_000))), 0, 50, 90);
        assertMillis(run(on(LINE), new Cut(FLOOD, FOUR), "downlink-mbps", 4.0), 0, 90, 130);
        assertMillis(run(on(LINE, 1), new Cut(FLOOD, FOUR)), 0, 50, Double.NaN);
    }

    @Test
    void noticesAndRequestsAreForSinglePieces() {
        PropagationResult result = run(on(LINE), new Cut(ANNOUNCE, FOUR));
        assertMillis(result, 0, 70, 140);
        assertEquals(80_000 + 16 * PropagationEngine.NOTICE_BYTES, result.bytes());
        assertMillis(run(on(LINE), new Cut(ANNOUNCE, FOUR.withRequests(1, 1_000_000))), 0, 130, 260);
    }

    /** The notice of B reaches D first, but B would need 3.2 s. D gives up at 1,052 ms. */
    @Test
    void aSlowHolderIsLeftForAnother() {
        ApplicationContext diamond = Places.of(
                on(FixedDelays.of(4, "AB 2", "AC 10", "BD 6", "CD 10")),
                peer -> Place.named(peer == 1 ? "Paris" : "Tokyo"));
        assertMillis(run(diamond, new Cut(ANNOUNCE, Pieces.WHOLE), "uplinks", "Paris 0.1"), 0, 46, 94, 1_112);
    }

    @Test
    void aLostRequestOrReplyIsRepeated() {
        PropagationResult result =
                run(on(LINE.losing(0.15)), new Cut(ANNOUNCE, Pieces.ofCount(32).withNetworkCoding()));
        assertEquals(3, reached(result));
        assertTrue(result.requests() > 64 && result.arrivalMicros()[2] > 1_000_000, text(result));
        Pieces impatient = Pieces.ofCount(32).withNetworkCoding().withRequests(8, 1_000);
        assertEquals(3, reached(run(on(LINE.losing(0.15)), new Cut(ANNOUNCE, impatient))));
    }

    @Test
    void anyKPiecesDecodeAndOnlyRecoveryYieldsTheOthers() {
        ForwardingRule halves = problem -> requireNonNull(problem.piece()).index() % 2 == problem.self()
                ? FLOOD.forward(problem)
                : Forwarding.NONE;
        Pieces timed = FOUR.withCodingMicros(3_000, 7_000);
        assertMillis(run(on(LINE), new Cut(halves, timed.withErasureCoding(2, false))), 0, 60, Double.NaN);
        assertMillis(run(on(LINE), new Cut(halves, timed.withErasureCoding(2, true))), 0, 60, 127);
        assertEquals(1, reached(run(on(LINE), new Cut(halves, timed.withErasureCoding(1.5, true)))));
    }

    @Test
    void coefficientsHeadersAndRecodingHaveTheirCost() {
        Pieces coded = FOUR.withNetworkCoding().withHeaderBytes(996).withCodingMicros(8_000, 1_000);
        PropagationResult result = run(on(LINE), new Cut(FLOOD, coded));
        assertMillis(result, 0, 63, 96);
        assertEquals(8 * 11_000, result.bytes());
    }

    /** E has the message from B at 82 ms. The copy from A to E would start at 120 ms. */
    @Test
    void aCancellationWithdrawsOnlyCopiesThatHaveNotStarted() {
        ForwardingRule rule = new Cut(FLOOD, Pieces.WHOLE.withCancellation(true));
        FixedDelays near = FixedDelays.of(5, "AB 1", "AC 2", "AD 3", "BE 1", "AE 38");
        PropagationResult result = run(on(near), rule);
        assertEquals(List.of(4L, 2L), List.of(result.copies(), result.cancellations()));
        assertEquals(160_000 + 2 * PropagationEngine.NOTICE_BYTES, result.bytes());
        assertEquals(
                5,
                run(on(FixedDelays.of(5, "AB 1", "AC 2", "AD 3", "BE 1", "AE 39")), rule)
                        .copies());
        assertEquals(5, run(on(near, 4), rule).copies());
        assertEquals(5, run(on(near), rule, "sending", "shared").copies());
    }

    @Test
    void interleavingSendsFirstCopiesFirst() {
        ApplicationContext star = on(FixedDelays.of(3, "AB 1", "AC 2"));
        assertMillis(run(star, new Cut(FLOOD, FOUR)), 0, 71, 82);
        assertMillis(run(star, new Cut(FLOOD, FOUR.withInterleaving(true))), 0, 41, 82);
        assertMillis(run(star, new Cut(FLOOD, FOUR), "sending", "shared"), 0, 81, 82);
    }

    @Test
    void hopsAndTagsTravelAndAHigherTagAsksAgain() {
        List<String> asked = new ArrayList<>();
        ForwardingRule bounce = problem -> {
            Piece piece = requireNonNull(problem.piece());
            asked.add(problem.self() + ":" + piece.hops() + ":" + piece.tag());
            return Forwarding.split(problem.partners(), piece.hops() == 0 ? 0 : 2)
                    .withTag(problem.self() == 2 ? 255 : 200);
        };
        run(on(LINE), new Cut(bounce, Pieces.WHOLE));
        assertEquals(List.of("0:0:0", "1:1:200", "0:2:200", "2:2:200", "1:3:255"), asked);
    }

    @Test
    void onePieceSpreadsLikeAWholeMessage() {
        for (int seed = 0; seed < Effort.cases(12, 300); seed++) {
            ApplicationContext peers =
                    on(FixedDelays.random(20, 3, 1, seed % 2 == 0, seed), 3).withOutbursts(source -> new int[] {5});
            Object[] keys = {
                "sending", seed % 3 == 0 ? "shared" : "serial", "validation", "5ms", "slow-start", seed % 6 == 3
            };
            for (ForwardingRule rule : List.of(FLOOD, ANNOUNCE)) {
                Cut cut = new Cut(rule, Pieces.WHOLE.withRequests(1, 60_000_000));
                assertEquals(text(run(peers, rule, keys)), text(run(peers, cut, keys)), "seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossipsub", "gossip-pieces", "gossip-coded", "turbine", "raptorcast"})
    void rulesDeliverWithinTheRatesUnderAllSettings(String name) {
        for (int seed = 0; seed < Effort.cases(10, 400); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ApplicationContext peers = on(FixedDelays.random(14, 3, 1, random.nextBoolean(), seed), 3)
                    .drawing(seed);
            double kbytes = seed % 5 == 0 ? 0 : 50 + random.nextInt(200);
            double downlink = random.nextBoolean() ? 0 : 2;
            ForwardingRule rule = name.equals("gossipsub")
                    ? rule(name, "mesh", 2)
                    : name.startsWith("gossip")
                            ? rule(name, "pieces", 9, "mesh", 2, "push", random.nextInt(4))
                            : rule(name, "pieces", 9, "redundancy", 4.0);
            PropagationEngine engine = engine(
                    peers,
                    rule,
                    "message-kbytes",
                    kbytes,
                    "downlink-mbps",
                    downlink,
                    "sending",
                    random.nextBoolean() ? "shared" : "serial",
                    "slow-start",
                    random.nextInt(3) == 0,
                    "validation",
                    random.nextInt(2) + "ms");
            PropagationResult result = engine.from(0, 0);
            assertEquals(name.startsWith("gossip") ? reached(run(peers, FLOOD)) : 14, reached(result), "seed " + seed);
            assertEquals(text(engine.from(0, 0, true)), text(result), "seed " + seed);
            double least = kbytes * (downlink > 0 ? 4_000 : 1_000);
            assertTrue(
                    Arrays.stream(result.arrivalMicros()).skip(1).allMatch(micros -> micros >= least), "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"turbine", "raptorcast"})
    void directRulesCountTheirConnectionsAndHaveNoSlowStart(String name) {
        PropagationResult result = run(on(LINE), rule(name));
        assertEquals(1, result.extraConnections());
        assertEquals(text(result), text(run(on(LINE), rule(name), "slow-start", true)));
        assertEquals(0, run(on(LINE), rule("gossip-pieces")).extraConnections());
    }

    /** Monad's documentation gives the need for 87 % more pieces at 20 % loss if a third of the peers fail. */
    @Test
    void raptorCastNeedsItsRedundancyUnderLossAndWithholding() {
        // Two hops that each lose 10.6 % lose 20 % together.
        ApplicationContext peers = on(FixedDelays.random(16, 2, 1, true, 1).losing(0.106), 1, 2, 3, 4, 5);
        assertEquals(16, reached(run(peers, rule("raptorcast", "piece-bytes", 200, "redundancy", 2.1))));
        assertEquals(1, reached(run(peers, rule("raptorcast", "piece-bytes", 200, "redundancy", 1.5))));
    }

    @Test
    void whatWouldNotFitIsRefused() {
        ApplicationContext peers = on(FixedDelays.random(100, 1, 1, true, 1));
        Cut rule = new Cut(FLOOD, Pieces.ofCount(8_000).withErasureCoding(8, false));
        String error = assertThrows(IllegalArgumentException.class, () -> run(peers, rule))
                .getMessage();
        assertTrue(error.contains("64000 pieces among 100 peers") && error.contains("'pieces: 5000'"), error);
    }
}
