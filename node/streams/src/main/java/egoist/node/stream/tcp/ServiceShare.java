package egoist.node.stream.tcp;

/**
 * Decides whether a node may forward another TCP connection to a service. Several services share one limit on
 * connections, and this class keeps one of them from using it up, whether that service is busy, idle or hung. HAProxy's
 * {@code maxconn} for one server has the same purpose.
 *
 * <p>A service is refused while it has eight times as many connections as there are free places. One service
 * can thus occupy about eight ninths of all places, and a second one eight ninths of the rest. This is the dynamic
 * threshold algorithm of Choudhury and Hahne, by which a relay also shares its connections among its clients.
 *
 * <p>The node that exposes a service applies the rule to each member's connections separately, so that one member's pool
 * leaves room for the other members.
 *
 * <p>A relay cannot apply the rule to services, because it does not see which service a connection leads to. It
 * therefore announces its limit, the setting {@code limits.relayed}, and each client's node applies the rule to its own
 * share of that limit.
 */
public final class ServiceShare {
    /** How many connections a service, or a relay's client, may hold for each place that is free. */
    public static final int PER_FREE_PLACE = 8;

    private ServiceShare() {}

    /**
     * Returns whether a service may have another connection.
     *
     * @param own the service's connections that count towards the limit
     * @param used the connections of all services
     */
    public static boolean admits(long own, int used, int limit) {
        // Under a limit of at most eight, the first condition alone would leave no place.
        return own < PER_FREE_PLACE * ((long) limit - used) && (own == 0 || own + 1 < limit);
    }

    /**
     * Returns whether a member may have another connection to a service that other members use too. The shares of a few
     * members would add up to all places if the service hangs, so the last places are only for members without a
     * connection to it.
     *
     * @param ofMember the member's connections to the service
     * @param ofService all members' connections to the service
     */
    public static boolean admitsMember(long ofMember, long ofService, int used, int limit) {
        return admits(ofMember, used, limit)
                && (ofMember == 0 || ofService < PER_FREE_PLACE * PER_FREE_PLACE * ((long) limit - used));
    }

    /** Returns how many connections a relay with this limit grants to its only client. */
    public static int ofRelay(int limit) {
        return limit - limit / (PER_FREE_PLACE + 1);
    }
}
