package egoist.sim.measure;

import egoist.protocol.PeerConfig;
import java.util.List;

/**
 * Calculates the control traffic that the formulas in the EGOIST papers predict, in bits per peer and second, for
 * comparison with measured traffic. One formula is from CoNEXT 2008, section 4.3. The other is from the technical
 * report 2007-013 (also ToN 2011, section VII.A), and assumes a different size of link-state announcements. As in the
 * papers, forwarded messages and replies to pings are not counted.
 */
public final class PaperOverhead {
    private static final double PING_BITS = 320;

    private PaperOverhead() {}

    /**
     * Evaluates the papers' traffic formulas for the given number of peers and links per peer. If peers announce their
     * links only when these change, the formulas use the paper's announcement period of 20 s.
     */
    public static List<Measured> of(int peers, int degree, PeerConfig config) {
        double pingSeconds = config.probing().periodMicros() / 1e6;
        double announceSeconds = config.announcing().periodMicros() / 1e6;
        double pings = pingSeconds == 0 ? 0 : Math.max(0, peers - degree - 1) * PING_BITS / pingSeconds;
        return List.of(
                new Measured("paper-bits-per-s", "ping", pings),
                new Measured("paper-bits-per-s", "announcement (C08)", (64 + 40.0 * degree) / announceSeconds),
                new Measured("paper-bits-per-s", "announcement (TR13, T11)", (192 + 32.0 * degree) / announceSeconds));
    }
}
