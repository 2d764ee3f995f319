package egoist.node.transport.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class ConnectionQuotaTest {
    @Test
    void anEighthIsReservedForOverlayLinks() {
        ConnectionQuota places = new ConnectionQuota(16, 16);
        for (int i = 0; i < 14; i++) {
            assertTrue(places.take(false));
        }
        assertFalse(places.take(false));
        assertTrue(places.take(true));
        assertTrue(places.take(true));
        assertFalse(places.take(true), "there is an end to them too");
        places.release();
        assertFalse(places.take(false), "what is kept is filled first");
        assertTrue(places.take(true));
        assertFalse(places.take(true), "all are taken again");
    }

    @Test
    void theSmallestLimitReservesOneConnection() {
        ConnectionQuota places = new ConnectionQuota(4, 4);
        for (int i = 0; i < 3; i++) {
            assertTrue(places.take(false));
        }
        assertFalse(places.take(false));
        assertTrue(places.take(true));
    }

    @Test
    void anyNumberOfProvedMembersShareAnAddress() throws Exception {
        InetAddress nat = InetAddress.getByName("192.0.2.1");
        ConnectionQuota places = new ConnectionQuota(1024, 16);
        for (int member = 0; member < 100; member++) {
            assertTrue(places.takeAt(nat));
            assertEquals(new GlobalId(member, 0), places.proved(nat, new GlobalId(member, 0)));
        }
        int connections = 1;
        for (; places.takeAt(nat); connections++) {
            places.proved(nat, new GlobalId(0, 0));
        }
        assertEquals(32, connections, "one member gets its own share and that of the address");
    }

    @Test
    void eachAddressHasItsOwnLimit() throws Exception {
        InetAddress here = InetAddress.getByName("192.0.2.1");
        InetAddress there = InetAddress.getByName("192.0.2.2");
        ConnectionQuota places = new ConnectionQuota(100, 2);
        assertTrue(places.takeAt(here));
        assertTrue(places.takeAt(here));
        assertFalse(places.takeAt(here));
        assertTrue(places.takeAt(there));
        places.releaseAt(here);
        assertTrue(places.takeAt(here));
    }
}
