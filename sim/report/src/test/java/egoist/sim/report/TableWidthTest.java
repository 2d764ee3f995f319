package egoist.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Terminal;
import egoist.io.TextWidth;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TableWidthTest {
    private static final List<String> WORDS = List.of("東京", "서울", "Zu\u0308rich", "🚀", "𠮷", "ｶﾅ", "Ａ", "Київ");

    @Test
    void charactersTakeZeroOneOrTwoColumns() {
        assertEquals(
                List.of(4, 4, 6, 2, 2, 2, 2, 4),
                WORDS.stream().map(TextWidth::of).toList());
        assertEquals("𠮷", TextWidth.cut("𠮷𠮷", 3));
        assertEquals("Zu\u0308", TextWidth.cut("Zu\u0308rich", 2));
    }

    @Test
    void tablesAreAlignedAndFitWithoutLosingACharacter() {
        Random random = new Random(1);
        for (int columns = 20; columns < 120; columns++) {
            List<String> labels =
                    Stream.of("", " ", " ").map(gap -> label(random, gap)).toList();
            OutputTable<String> table = new OutputTable<>(labels);
            table.addLeft("policy", label -> label);
            table.add("cost", String::length);
            String whole = table.terminal(Terminal.NONE);
            assertEquals(1, whole.lines().map(TextWidth::of).distinct().count(), whole);
            String narrow = table.terminal(columns);
            assertEquals(whole.replaceAll("\\p{ASCII}", ""), narrow.replaceAll("\\p{ASCII}", ""));
            for (String line : (narrow + Terminal.fitted(labels.get(1), columns, 2))
                    .lines()
                    .toList()) {
                assertTrue(TextWidth.of(line) <= columns, line);
            }
        }
    }

    private static String label(Random random, String gap) {
        return random.ints(1 + random.nextInt(20), 0, WORDS.size())
                .mapToObj(WORDS::get)
                .collect(Collectors.joining(gap));
    }
}
