package egoist.protocol.partialview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Message;
import egoist.protocol.message.RandomMessages;
import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.BriefSurvey;
import egoist.protocol.policy.bounded.BoundedBestResponse;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol of peers with partial views. */
class PartialPeerTest {
    @Test
    void vectorsHoldNearlyTheShortestDistancesToTheSameLandmarks() {
        PeerConfig config =
                PartialWorld.config(new BoundedBestResponse(10, 40, -1, 0.003, 0), 4, Map.of("epoch", "0s"));
        PartialWorld world = new PartialWorld(60, 1, id -> config).joinAll().run(160);
        Map<Integer, long[]> vectors = new HashMap<>();
        world.listener = (from, message) -> {
            if (message instanceof BriefReply reply) {
                vectors.put(from, PackedVectors.unpack(Objects.requireNonNull(reply.vector())));
            }
        };
        Map<Long, Integer> landmarks = new HashMap<>();
        for (int id : world.present()) {
            world.peer(id).receive((id + 1) % 60, new BriefSurvey(0, BriefSurvey.VECTOR, 0));
            Arrays.stream(Objects.requireNonNull(vectors.get(id)))
                    .filter(entry -> (entry & DistanceVector.MAX_DISTANCE) == 0)
                    .forEach(entry -> landmarks.put(entry, id));
        }
        assertEquals(10, landmarks.size());
        var paths = new DijkstraShortestPath<>(world.graph());
        double reported = 0;
        double shortest = 0;
        for (int id : world.present()) {
            long[] vector = Objects.requireNonNull(vectors.get(id));
            assertEquals(10, vector.length);
            long step = Arrays.stream(vector)
                                    .map(entry -> entry & DistanceVector.MAX_DISTANCE)
                                    .max()
                                    .orElseThrow()
                            / 255
                    + 1;
            for (long entry : vector) {
                var path = paths.getPath(id, landmarks.get(entry & ~DistanceVector.MAX_DISTANCE));
                // Each peer on the path rounds up, and keeps a small fall to itself unless the landmark is the root.
                double growth = Math.pow(entry == vector[0] ? 1.0005 : 1.15, path.getLength());
                long distance = entry & DistanceVector.MAX_DISTANCE;
                assertTrue(
                        distance >= path.getWeight() - step && distance <= growth * path.getWeight() + step,
                        "peer " + id + ": " + distance + " for " + path.getWeight());
                reported += distance;
                shortest += path.getWeight();
            }
        }
        assertEquals(1, reported / shortest, 0.02);
    }

    @Test
    void replacesTheLinksToAPeerThatLeavesAtOnceAndToOneThatCrashesAfterItsKeepAlives() {
        PartialWorld world = PartialWorld.of("bitcoin", 30, 2).run(60);
        int leaving = world.peer(0).wiring().neighbour(0);
        int crashing = world.peer(0).wiring().neighbour(1);
        world.peer(leaving).leave(false);
        world.crash(leaving);
        world.crash(crashing);
        assertFalse(world.run(1).peer(0).wiring().contains(leaving));
        assertTrue(world.run(8).peer(0).wiring().contains(crashing));
        assertFalse(world.run(12).peer(0).wiring().contains(crashing));
        assertEquals(2, world.run(10).peer(0).wiring().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void aTinyOverlayConnectsAndComesToRest(int peers) {
        for (String policy :
                new String[] {"bounded-best-response", "bounded-best-response 2", "k-random", "close-random"}) {
            PartialWorld world = PartialWorld.of(policy, peers, 3).run(200);
            assertEquals(1, world.parts(), policy);
            world.bytes.clear();
            assertFalse(world.run(100).bytes.containsKey(Message.Kind.LINK_OPEN), policy);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", "bounded-best-response 5", "t-man", "scramble", "scramble 1"})
    void randomMessagesNeverBreakAPeer(String policy) {
        PartialWorld world = PartialWorld.of(policy, 12, 4).run(100);
        RandomMessages messages = new RandomMessages(4);
        Message.Kind[] kinds = Message.Kind.values();
        for (int i = 0; i < 3_000; i++) {
            int from = world.random.nextInt(-1, 14);
            world.peer(world.random.nextInt(12))
                    .receive(from, messages.next(kinds[world.random.nextInt(kinds.length)]));
            world.run(i % 30 == 0 ? 1 : 0);
        }
        assertEquals(1, world.run(400).parts());
    }
}
