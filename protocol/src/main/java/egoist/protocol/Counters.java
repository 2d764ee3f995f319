package egoist.protocol;

/**
 * Counts the events at one peer since its start, such as pings sent, announcements forwarded and links lost. The peer's
 * components increment the fields directly. Status reports read an immutable copy, {@link PeerStatus.Counts}, which
 * documents each counter.
 */
final class Counters {
    long originated;
    long forwarded;
    long duplicates;
    long stale;
    long expired;
    long pingsSent;
    long pingsLost;
    long deaths;
    long rewirings;
    long linksChanged;
    long linksOpened;
    long linksLost;
    long refusals;
    long joins;

    /**
     * @param renewals number of announcements that the driver (the simulator) stored and forwarded on this peer's
     *     behalf
     */
    PeerStatus.Counts snapshot(long renewals) {
        return new PeerStatus.Counts(
                originated,
                forwarded + renewals,
                duplicates,
                stale,
                expired,
                pingsSent,
                pingsLost,
                deaths,
                rewirings,
                linksChanged,
                linksOpened,
                linksLost,
                refusals,
                joins);
    }
}
