package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.Filters;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AcceptanceTest {
    private static final List<String> LEVELS = List.of("a", "b", "c", "d", "+");

    private static String filter(SplittableRandom random, int kinds) {
        return random.ints(random.nextInt(1, 4), 0, kinds).mapToObj(LEVELS::get).collect(Collectors.joining("/"));
    }

    @Test
    void includesEveryAcceptedMessage() {

        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<GlobalId> ids =
                    random.longs(6).mapToObj(high -> new GlobalId(high, 1)).toList();
            Map<String, Integer> sources = new HashMap<>();
            for (int i = random.nextInt(1, 20); i > 0; i--) {
                sources.put(filter(random, 5) + (random.nextBoolean() ? "/#" : ""), random.nextInt(5));
            }
            TopicRules rules = TopicRules.parse(sources.entrySet().stream()
                    .map(rule -> rule.getKey() + " from "
                            + (random.nextBoolean()
                                    ? "NODE" + rule.getValue()
                                    : ids.get(rule.getValue()).toString().substring(0, random.nextInt(4, 33))))
                    .collect(Collectors.joining(", ")));
            Acceptance stated = Acceptance.of(seed % 10 == 0 ? Interest.ALL : Interest.of(sources.keySet()), rules);
            for (int i = 0; i < 20; i++) {
                String topic = filter(random, 4);
                sources.forEach((filter, source) -> assertTrue(
                        !Filters.matches(filter, topic)
                                || stated.from(ids.get(source), "node" + source).wants(topic),
                        () -> topic + " under " + rules));
            }
        }
    }

    @Test
    void fourNamesLetInLessThanOneOtherPublisherInAHundred() {
        int strangers = 0;
        for (int i = 0; i < 2000; i++) {
            TopicRules rules = TopicRules.parse("t from aN bN cN dN".replace("N", "-" + i));
            GlobalId id = new GlobalId(new SplittableRandom(i).nextLong(), 1);
            strangers += Acceptance.of(Interest.ALL, rules).from(id, "e-" + i).equals(Interest.NONE) ? 0 : 1;
        }
        assertTrue(strangers < 20, strangers + " of 2000 strangers are included");
    }
}
