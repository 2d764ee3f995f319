package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostNamesTest {
    private final HostNames names = new HostNames(List.of("N1.lan", "metrics.example.net."));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n1.lan:61224",
                "N1.LAN",
                "n1.lan.:61224",
                "metrics.example.net",
                "localhost:61224",
                "127.0.0.1:61224",
                "[::1]:61224",
                "[fe80::1%eth0]"
            })
    void configuredHostNamesAreAccepted(String header) {
        assertTrue(names.allow(header), header);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"evil.example", "n1.lan.evil.example:61224", "lan", "", "127.0.0.1.evil.example", "example.net"})
    void dnsRebindingIsRejected(String header) {
        assertFalse(names.allow(header), header);
    }

    @Test
    void theMachinesOwnNameNeedsNoSetting() throws Exception {
        assertTrue(new HostNames(List.of()).allow(InetAddress.getLocalHost().getHostName() + ":61224"));
        assertFalse(names.allow(null));
    }
}
