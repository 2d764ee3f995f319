package egoist.node;

import egoist.protocol.PeerStatus;

/**
 * Decides whether a node is ready to serve its overlay. A newcomer is ready when it has all its links and has measured all
 * members, or when it makes no further progress: it does not wait for members that never answer. A ready node stays ready while
 * others restart, sleep or refuse it, as long as it has a link.
 */
final class Readiness {
    /** After this time without progress, a newcomer counts as ready. */
    private static final long SETTLED_MICROS = 15_000_000;
    /** A lost link is replaced within this time. */
    private static final long REPLACED_MICROS = 10_000_000;

    /** A disconnected node loses its members one by one. */
    private static final long REMEMBERED_MICROS = 60_000_000;

    private boolean was;
    private long progressMicros;
    private int progress = -1;
    private long linkedMicros;
    /** The greatest number of members in the last minute in which it was ready. */
    private int known;

    private long knownMicros;

    /**
     * @param others live members, without those that it excludes
     * @param linkable those of them that its operator allows links to
     * @param degree greatest number of its links
     * @return why it is not ready, or empty
     */
    String judge(PeerStatus status, int others, int linkable, int degree, long nowMicros) {
        if (status.phase() == PeerStatus.Phase.GONE) {
            return "it has left";
        }
        if (status.phase() == PeerStatus.Phase.LEAVING) {
            return "it is leaving";
        }
        int links = status.wiring().size();
        int wanted = Math.min(degree, linkable);
        String missing = "";
        if (others == 0) {
            missing = known > 1 ? "it has lost all members it knew" : "it has not found a member yet";
        } else if (links < wanted) {
            missing = "it has " + links + " of " + wanted + " links";
        } else if (status.measured() < others) {
            missing = "it has measured " + status.measured() + " of " + others + " members";
        }
        // A node that is cut off wants no links either, but must not pass for linked when it hears of a member again.
        boolean cutOff = others == 0 && known > 1;
        if (links > 0 || (wanted == 0 && !cutOff)) {
            linkedMicros = nowMicros;
        }
        if (missing.isEmpty() || (was ? staysReady(others, nowMicros) : isSettled(status, others, nowMicros))) {
            was = true;
            if (missing.isEmpty() && (others >= known || nowMicros - knownMicros > REMEMBERED_MICROS)) {
                known = others;
                knownMicros = nowMicros;
            }
            return "";
        }
        return was && others > 0 ? "it has lost all its links" : missing;
    }

    /** If there was only one other member, that one may be away. If there were several, this node is disconnected. */
    private boolean staysReady(int others, long nowMicros) {
        return others == 0 ? known <= 1 : nowMicros - linkedMicros < REPLACED_MICROS;
    }

    private boolean isSettled(PeerStatus status, int others, long nowMicros) {
        int now = status.wiring().size() + status.measured();
        if (now > progress) {
            progress = now;
            progressMicros = nowMicros;
        }
        return others > 0 && status.wiring().size() > 0 && nowMicros - progressMicros > SETTLED_MICROS;
    }
}
