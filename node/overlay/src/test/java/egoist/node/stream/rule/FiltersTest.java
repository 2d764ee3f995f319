package egoist.node.stream.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.topic.FilterIndex;
import egoist.node.topic.Filters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FiltersTest {
    @Test
    void theExamplesOfTheMqttSpecificationHold() {
        """
sport/tennis/player1/# sport/tennis/player1 true
sport/tennis/player1/# sport/tennis/player1/score/wimbledon true
sport/# sport true
sport/tennis/+ sport/tennis/player1/ranking false
sport/+ sport false
sport/+ sport/ true
+/+ /finance true
/+ /finance true
+ /finance false
# $SYS false
+/monitor/Clients $SYS/monitor/Clients false
$SYS/monitor/+ $SYS/monitor/Clients true
ACCOUNTS Accounts false
""".lines().forEach(line -> {
            String[] words = line.split(" ", -1);
            assertEquals(Boolean.parseBoolean(words[2]), Filters.matches(words[0], words[1]), line);
        });
    }

    @Test
    void theIndexAndOverlapAgreeWithMatching() {
        List<String> topics = names(3, "a", "$b", "");
        List<String> filters = new ArrayList<>(List.of("#"));
        names(2, "a", "$b", "", "+").forEach(name -> filters.addAll(List.of(name, name + "/#")));
        FilterIndex<String> index = new FilterIndex<>();
        filters.forEach(filter -> index.add(filter, filter));
        for (String removed : List.copyOf(filters)) {
            Set<String> overlapping = new TreeSet<>();
            for (String topic : topics) {
                if (Filters.matches(removed, topic)) {
                    assertTrue(topic.startsWith(Filters.prefix(removed)));
                    index.match(topic, overlapping::add);
                }
            }
            assertEquals(
                    filters.stream()
                            .filter(other -> Filters.overlap(removed, other))
                            .sorted()
                            .toList(),
                    List.copyOf(overlapping),
                    removed);
            index.remove(removed, removed);
            filters.remove(removed);
        }
    }

    private static List<String> names(int depth, String... levels) {
        List<String> names = new ArrayList<>(List.of(levels));
        if (depth > 1) {
            names(depth - 1, levels).forEach(name -> Stream.of(levels).forEach(level -> names.add(name + "/" + level)));
        }
        return names;
    }
}
