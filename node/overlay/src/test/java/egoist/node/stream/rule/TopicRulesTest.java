package egoist.node.stream.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.monitor.RuleWarnings;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicRulesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "news from n1 n2, eu/metrics.v2 from all",
                "news from n1 n2\neu/metrics.v2 from ALL\n",
                "news from n1 n2 # editors, all\r\neu/metrics.v2 from all,",
                "news from\n  n1\n  n2\neu/metrics.v2\tfrom  all",
                "news\u00a0from\u00a0n1\u00a0n2, eu/metrics.v2 from all"
            })
    void everySpellingGivesTheSameRules(String text) {
        assertEquals(
                "news from n1 n2, eu/metrics.v2 from all",
                TopicRules.parse(text).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    news                              | is not a topic with its publishing members
                    news from                         | is not a topic with its publishing members
                    news to n1                        | is not a topic with its publishing members
                    news from n1, n2                  | is not a topic with its publishing members
                    news from n1 metrics from n2      | separate entries by commas
                    news from n1, news from n2        | listed twice
                    news from all n1                  | stand alone
                    news from *                       | is not a member's name
                    news.* from all                   | the wildcards are + and #
                    old news from all                 | is not a topic
                    news/#/x from all                 | the whole last one
                    news+ from all                    | a whole level
                    $SYS/# from all                   | are reserved
                    "old news from all                | needs double quotes
                    news from "n1"                    | is not a member's name
                    """)
    void anInvalidRuleIsExplained(String text, String message) {
        String error = assertThrows(IllegalArgumentException.class, () -> TopicRules.parse(text))
                .getMessage();
        assertTrue(error.contains(message), error);
    }

    @Test
    void quotesProtectANameAndCommentsKeepTheirMeaning() {
        TopicRules rules = TopicRules.parse(
                "# from all\nzürich/# from n1 # the \"old, one\n\"a, \"\"b\"\" from c/+\" from n2, \"#\" from n3 # \"x\"");
        assertEquals(
                List.of("zürich/#", "a, \"b\" from c/+", "#"),
                List.copyOf(rules.sources().keySet()));
        assertEquals(rules, TopicRules.parse(rules.toString()));
    }

    @Test
    void matchingRulesAddUpUnlessOneSaysNobody() {
        TopicRules rules = TopicRules.parse("a/# from n1, +/b from n2, a/secret/# from nobody");
        assertEquals("n1 n2", rules.from("a/b").orElseThrow().toString());
        assertEquals(Optional.of(Audience.NOBODY), rules.from("a/secret"));
        assertTrue(rules.overlaps("c/+"));
        assertFalse(rules.overlaps("c/+/+"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/+", "#", "$SYS", "a\nb", "\0", "\033[2J", "\u009b", "\u2028", "\ud800", "\uffff"})
    void aNameThatCouldNotStayTextIsNoTopic(String name) {
        String error = assertThrows(IllegalArgumentException.class, () -> TopicRules.checkTopic(name))
                .getMessage();
        assertTrue(error.matches("\\p{Print}+"), error);
    }

    @Test
    void theErrorForAnUnlistedTopicSaysWhatToAdd() {
        TopicRules rules = TopicRules.parse("news from n1");
        assertEquals(Optional.empty(), rules.from("News"));
        assertTrue(
                rules.unlisted("News").contains("(did you mean news?): add 'News from all'"), rules.unlisted("News"));
        assertEquals(TopicRules.NONE, TopicRules.parse(" \n"));
    }

    @Test
    void anUnknownSourceGetsAWarning() {
        assertEquals(
                List.of("'n1' in topic news: unknown"),
                RuleWarnings.of(TopicRules.parse("news from n1"), List.of(), word -> Optional.of("unknown")));
    }

    @Test
    void randomTextIsRefusedOrSurvivesPrinting() {
        String[] pieces = {
            "news",
            " from ",
            " from ",
            "n1",
            "all",
            " ",
            ",",
            "\n",
            "#",
            "7",
            "/",
            "\u00a0",
            "\0",
            "to",
            "\"",
            "\"a, #\"",
            "+"
        };
        SplittableRandom random = new SplittableRandom(1);
        int accepted = 0;
        for (int i = 0; i < 5000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(1, 8), 0, pieces.length).forEach(piece -> text.append(pieces[piece]));
            TopicRules rules;
            try {
                rules = TopicRules.parse(text.toString());
            } catch (IllegalArgumentException e) {
                continue;
            }
            accepted += rules.sources().size();
            assertEquals(rules, TopicRules.parse(rules.toString()), text.toString());
        }
        assertTrue(accepted > 0);
    }
}
