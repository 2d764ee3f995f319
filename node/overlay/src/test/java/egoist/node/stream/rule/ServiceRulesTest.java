package egoist.node.stream.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules for UDP, port ranges, Unix sockets and fallbacks. */
class ServiceRulesTest {
    private static StreamRules rules(String expose, String forward) {
        return StreamRules.of(expose, forward, "", "", StreamRules.Limits.USUAL);
    }

    private static String at(StreamRules rules, Protocol protocol, int service) {
        return rules.exposure(protocol, service).map(Exposure::atText).orElse("none");
    }

    private static List<String> ports(StreamRules rules, Protocol protocol) {
        return rules.forwardedPorts(protocol).stream()
                .map(one -> one.listenText() + " -> " + one.targetsText())
                .toList();
    }

    @Test
    @SuppressWarnings("deprecation") // released programs use this method
    void tcpAndUdpNumbersAreSeparate() {
        StreamRules rules = rules(
                "53/udp=10.0.0.1:53 to all, 22/tcp to all, 7/UDP to a, 7=8 to b",
                "5353/udp -> nas:53, 5353 -> nas:54, [::1]:9/udp -> nas:9/udp direct");
        assertEquals("10.0.0.1:53/udp", at(rules, Protocol.UDP, 53));
        assertEquals("none", at(rules, Protocol.TCP, 53));
        assertEquals("none", at(rules, Protocol.UDP, 22));
        assertEquals("127.0.0.1:7/udp", at(rules, Protocol.UDP, 7));
        assertEquals("127.0.0.1:8", at(rules, Protocol.TCP, 7));
        assertEquals(List.of("127.0.0.1:5353 -> nas:54"), ports(rules, Protocol.TCP));
        assertEquals(
                List.of("127.0.0.1:5353/udp -> nas:53/udp", "[::1]:9/udp -> nas:9/udp"), ports(rules, Protocol.UDP));
    }

    @Test
    void aRangeMapsEachPortToItsCounterpart() {
        StreamRules rules = rules("10-12=my-host:20-22 to all, 1-65535/udp to a", "5-6 -> my-db:10-11 or b:20-21");
        assertEquals("none", at(rules, Protocol.TCP, 9));
        assertEquals("my-host:20", at(rules, Protocol.TCP, 10));
        assertEquals("my-host:22", at(rules, Protocol.TCP, 12));
        assertEquals("none", at(rules, Protocol.TCP, 13));
        assertEquals("none", at(rules, Protocol.UDP, 0));
        assertEquals("127.0.0.1:65535/udp", at(rules, Protocol.UDP, 65_535));
        assertEquals(
                List.of("127.0.0.1:5 -> my-db:10 or b:20", "127.0.0.1:6 -> my-db:11 or b:21"),
                ports(rules, Protocol.TCP));
    }

    @Test
    void aPathIsAUnixSocket() {
        StreamRules rules = rules(
                "80=/run/a.sock proxy-protocol to all\n81=unix:/run/b=1 to all\n82=unix:82 to all",
                "/run/c.sock -> a:80\nunix:/run/d.sock mode=0660 -> a:81 or b:81 direct");
        assertEquals(Path.of("/run/a.sock"), rules.expose().get(0).socket());
        assertTrue(rules.expose().get(0).proxyProtocol());
        assertEquals("/run/b=1", at(rules, Protocol.TCP, 81));
        assertEquals(new Endpoint("unix", 82), rules.expose().get(2).at());
        assertEquals(
                List.of(
                        new Forward.UnixSocket(Path.of("/run/c.sock"), Integer.parseInt("600", 8)),
                        new Forward.UnixSocket(Path.of("/run/d.sock"), Integer.parseInt("660", 8))),
                rules.forward().stream().map(Forward::socket).toList());
        assertTrue(rules.forward().get(1).direct());
    }

    @Test
    void viaPinsEveryFormOfForward() {
        StreamRules rules = rules(
                "",
                "1 -> a:1 via vps, 2-3/udp -> a:2-3/udp or b:2-3 via 2778a83c\n/run/a mode=660 -> a:1\n via my vps # why\n"
                        + "5 -> a:1 via\n 2778a83c\n6 -> via:1\n7 -> a via b:1, 8 -> a:1 or vps:1 via vps, 9 -> a:1 direct");
        assertEquals(
                List.of("via vps", "via my vps", "via 2778a83c", "", "", "via vps", "direct"),
                rules.forwardedPorts(Protocol.TCP).stream()
                        .map(Forward::routeText)
                        .toList());
        assertEquals(
                List.of("2778a83c", "2778a83c"),
                rules.forwardedPorts(Protocol.UDP).stream().map(Forward::via).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "53/sctp to all||'sctp' is not a protocol",
                "53=53/udp to all||write /udp after the first port",
                "53/udp proxy-protocol to all||only with TCP",
                "53/udp to a, 50-60/udp to b||service 53/udp is exposed twice",
                "9-5 to all||write 5-9",
                "5-70000 to all||'70000' is not a port",
                "5-9=80 to all||they have 5 and 1",
                "5-9=/run/a to all||one TCP port",
                "5/udp=/run/a to all||one TCP port",
                "/run/a to all||write '80=/run/a to ...'",
                "80=./a to all||absolute path",
                "80=unix:a.sock to all||absolute path",
                "|5353 -> nas:53/udp|write /udp after the first port",
                "|5-9 -> a:5|they have 5 and 1",
                "|5-9 -> a:5-9, 7 -> b:7|127.0.0.1:7 leads to two services",
                "|1-1000 -> a:1-1000, 2001-2025 -> a:1-25|1025 TCP ports; at most 1024",
                "|/a -> a:1, /a -> b:1|/a leads to two services",
                "|/a -> a:1-2|they have 1 and 2",
                "|/a mode=777 -> a:1|must be 600",
                "|/a b -> a:1|without spaces",
                "|~/a -> a:1|absolute path",
                "|80 mode=600 -> a:1|only a Unix socket",
                "|80 -> a:/run/a|by the port number",
                "|80 -> a:1 b:1|separate fallbacks by 'or'",
                "|80 -> a:1, b:1|with a fallback",
                "|80 -> a or b:1|'a' should be a member and a port",
                "|80 -> a:1 or|must follow 'or'",
                "|80 -> a:1 via|must follow 'via'",
                "|80 -> a:1 via b direct|only one of them",
                "|80 -> a:1 direct via b|only one of them",
                "|80 -> a:1 overlay via b|only one of",
                "|80 -> a:1 via b overlay|only one of",
                "|80 -> a:1 direct overlay|only one of",
                "|80 -> a:1 overlay direct|only one of",
                "|80 -> a:1 via b:22|without a port",
                "|80 -> a:1 via b or c|takes one member",
                "|80 -> a:1 via b via c|takes one member",
                "|80 -> a:1 via b or c:1|ends the entry",
                "|80 -> a:1 via A|cannot relay to itself",
                "|80 -> a:1 over b|'via RELAY'",
                "|80 -> a:1 or a:1|listed twice"
            })
    void errorsNameTheirCause(String expose, String forward, String expected) {
        String message = assertThrows(
                        IllegalArgumentException.class,
                        () -> rules(expose == null ? "" : expose, forward == null ? "" : forward))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void overlayPinsAllPortsAndFallbacksAndStaysAValidName() {
        for (Forward port : rules("", "80-81 -> a:1-2 or b:1-2 overlay").forwardedPorts(Protocol.TCP)) {
            assertTrue(port.followsLinks() && !port.direct());
            assertEquals("overlay", port.routeText());
        }
        assertEquals(
                List.of("", "via overlay"),
                rules("", "80 -> overlay:1, 81 -> a:1 via overlay").forward().stream()
                        .map(Forward::routeText)
                        .toList());
    }
}
