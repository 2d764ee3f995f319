package egoist.protocol;

import java.util.Locale;

/**
 * The two values of the setting {@code protocol.view}, and how a node behaves with each. Code that differs between them
 * asks for the property on which it depends.
 */
public enum ViewKind {
    FULL,
    PARTIAL;

    /** Reads the flag by which messages between nodes state the view. */
    public static ViewKind of(boolean partial) {
        return partial ? PARTIAL : FULL;
    }

    /**
     * Returns whether a node pings every member regularly, and so has current round trips to all. Otherwise it pings its
     * neighbours, and measures other members only on request.
     */
    public boolean pingsAll() {
        return this == FULL;
    }

    /** Returns whether all members announce their links to all others, so that every node can compute paths over them. */
    public boolean floodsLinks() {
        return this == FULL;
    }

    /** Returns whether nodes spread their list of members by gossip, and find their candidates for links by surveys. */
    public boolean gossips() {
        return this == PARTIAL;
    }

    /** Returns whether the overlay may have thousands of members, so that a node must not contact them all. */
    public boolean suitsThousands() {
        return this == PARTIAL;
    }

    public ViewKind other() {
        return this == FULL ? PARTIAL : FULL;
    }

    /** Returns the value of the setting. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
