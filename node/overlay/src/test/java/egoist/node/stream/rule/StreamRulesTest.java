package egoist.node.stream.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of stream rules and its error messages. */
class StreamRulesTest {

    private static StreamRules rules(String expose, String forward, String socks, String relay) {
        return StreamRules.of(expose, forward, socks, relay, StreamRules.Limits.USUAL);
    }

    @Test
    void aBarePortMeansLoopback() {
        assertEquals(
                List.of(
                        new Exposure(5432, new Endpoint("127.0.0.1", 5432), new Audience(false, List.of("n1", "n2"))),
                        new Exposure(80, new Endpoint("127.0.0.1", 8080), Audience.ALL),
                        new Exposure(81, new Endpoint("10.0.0.7", 8081), Audience.ALL)),
                StreamRules.exposed("5432 to n1 n2, 80=8080 to all, 81=10.0.0.7:8081 to all"));
        assertEquals(
                List.of(
                        new Forward(new Endpoint("127.0.0.1", 5432), new Target("db1", 5432)),
                        new Forward(new Endpoint("::1", 8080), new Target("2778a83c", 80))),
                StreamRules.forwards("5432->db1:5432, [::1]:8080 -> 2778a83c:80"));
        assertEquals(new Endpoint("127.0.0.1", 1080), StreamRules.proxy("1080"));
        assertNull(StreamRules.proxy(""));
    }

    @Test
    void onlyListedMembersReachAService() {
        StreamRules rules = rules("5432 to n1 2778a, 80 to all, 81 to nobody", "", "", "");
        assertTrue(admits(rules, 5432, "n1"));
        assertTrue(admits(rules, 5432, "2778a"));
        assertFalse(admits(rules, 5432, "n3"));
        assertTrue(admits(rules, 80, ""));
        assertFalse(admits(rules, 81, "n1"));
        assertFalse(admits(rules, 22, "n1"));
    }

    private static boolean admits(StreamRules rules, int service, String word) {
        return rules.exposure(Protocol.TCP, service)
                .filter(one -> one.to().admits(word::equals))
                .isPresent();
    }

    @Test
    void aNodeThatOpensStreamsRelaysByDefault() {
        assertEquals(Audience.ALL, rules("", "1 -> n1:1", "", "").relay());
        assertEquals(Audience.ALL, rules("", "", "1080", "").relay());
        assertEquals(Audience.NOBODY, rules("1 to all", "", "", "").relay());
        assertEquals(Audience.NOBODY, rules("", "1 -> n1:1", "", "nobody").relay());
        assertEquals(
                new Audience(false, List.of("n2")),
                rules("", "1 -> n1:1", "", "n2").relay());
        assertTrue(rules("", "", "", "").isEmpty());
        assertFalse(rules("", "", "", "all").isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "5432|names no members",
                "5432 to|names no members",
                "x to all|'x' is not a port",
                "99999 to all|is not a port from 1 to 65535",
                "80=nowhere to all|'nowhere' is not a port",
                "80 to all n1|stand alone",
                "22 to admin 80 to guest|separate entries by commas",
                "22 to admin; 80|'admin;' in",
                "22 to *|'*' in '*' is not a member's name or id",
                "22 to 10.0.0.7|is not a member's name or id",
                "22 to n1 !n2|'!n2' in",
                "22 to n1 80=8080|'80=8080' in",
                "80 proxy to all|the only one is 'proxy-protocol'",
                "80 to n1 proxy-protocol|before 'to'",
                "80 to n1, 80 to n2|exposed twice"
            })
    void errorsInServicesAreReported(String text, String told) {
        String message = assertThrows(IllegalArgumentException.class, () -> StreamRules.exposed(text))
                .getMessage();
        assertTrue(message.contains(told), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "5432|names no service",
                "5432 -> db1|a member and a port it exposes",
                "5432 -> :80|a member and a port it exposes",
                "0 -> db1:80|'0' is not a port",
                "1 -> a:1 2 -> b:1|separate entries by commas",
                "1 -> a:1 dircet|write 'direct', 'overlay' or 'via RELAY'",
                "1 -> a:1, 1 -> b:1|127.0.0.1:1 leads to two services"
            })
    void errorsInForwardsAreReported(String text, String told) {
        String message = assertThrows(IllegalArgumentException.class, () -> StreamRules.forwards(text))
                .getMessage();
        assertTrue(message.contains(told), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "22 to admin ops\n80 to guest\n",
                "22 to admin ops,\r\n80 to guest",
                "22 to admin # not guest, and nobody else\n  ops\n\n# public\n80 to\nguest"
            })
    void eachLineIsARuleUnlessItContinuesOne(String text) {
        assertEquals(StreamRules.exposed("22 to admin ops, 80 to guest"), StreamRules.exposed(text));
    }

    @Test
    void aPortOnItsOwnLineIsNotAnIdPrefix() {
        assertThrows(IllegalArgumentException.class, () -> StreamRules.exposed("22 to admin\n5432"));
    }

    @Test
    void rulesTakeOptions() {
        assertEquals(
                List.of(true, false),
                StreamRules.forwards("1 -> a:1 direct\n2 -> direct:1").stream()
                        .map(Forward::direct)
                        .toList());
        assertEquals(
                List.of(new Exposure(80, new Endpoint("::1", 8080), Audience.ALL, true)),
                StreamRules.exposed("80=[::1]:8080 proxy-protocol to all"));
    }

    @ParameterizedTest
    @CsvSource({
        "no,nobody",
        "No,nobody",
        "false,nobody",
        "off,nobody",
        "none,nobody",
        "yes,all",
        "ALL,all",
        "no se,no se"
    })
    void relayIsAlsoASwitch(String text, String audience) {
        assertEquals(Audience.parse(audience), StreamRules.relay(text, true));
    }

    @Test
    void theProxyIsForThisMachineAlone() {
        assertThrows(IllegalArgumentException.class, () -> StreamRules.proxy("0.0.0.0:1080"));
    }
}
