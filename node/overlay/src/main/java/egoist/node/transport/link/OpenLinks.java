package egoist.node.transport.link;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.WallClock;
import egoist.node.transport.frame.LinkFrames;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's open connections to other nodes. Two nodes may have several connections, for example if both have
 * dialled at once. This class then chooses the one to send on, in such a way that both ends choose the same.
 * Thread-safe.
 */
public final class OpenLinks {
    private static final long ALIVE_CHECK_MILLIS = 2000;

    private final GlobalId self;
    private final WallClock clock;
    private final Map<Integer, LinkConnection> preferred = new ConcurrentHashMap<>();
    private final Collection<LinkConnection> all = ConcurrentHashMap.newKeySet();

    public OpenLinks(GlobalId self, WallClock clock) {
        this.clock = clock;
        this.self = self;
    }

    /** Adds a connection. Returns true if it is the first to its node. */
    public boolean add(LinkConnection connection) {
        all.add(connection);
        return prefer(connection);
    }

    /** Removes a connection. Returns true if it was the last to its node. */
    public boolean remove(LinkConnection connection) {
        all.remove(connection);
        return retire(connection);
    }

    public Collection<LinkConnection> all() {
        return all;
    }

    public int count() {
        return all.size();
    }

    /**
     * Returns whether no other running instance with the same key is connected. Pings an existing connection from
     * another instance, and closes it if there is no reply.
     */
    public boolean isOnlyInstance(LinkConnection fresh) {
        LinkConnection old = preferred.get(fresh.local());
        if (old == null || !old.isOpen() || old.bootNonce() == fresh.bootNonce()) {
            return true;
        }
        long asked = clock.nanos();
        old.send(LinkFrames.ping(0, 0));
        long giveUp = asked + ALIVE_CHECK_MILLIS * 1_000_000;
        while (old.isOpen() && clock.nanos() - giveUp < 0) {
            if (old.heardNanos() - asked > 0) {
                return false;
            }
            try {
                Thread.sleep(20);
            } catch (InterruptedException e) {
                return false;
            }
        }
        old.close("superseded");
        return true;
    }

    /**
     * Makes the connection the preferred one unless the existing one takes precedence. Both ends must prefer the same
     * connection, so the one dialled by the smaller id wins. Returns true if there was none before.
     */
    private boolean prefer(LinkConnection connection) {
        boolean[] first = new boolean[1];
        preferred.compute(connection.local(), (local, old) -> {
            first[0] = old == null;
            boolean keepOld = old != null && old.isOpen() && dialledBySmaller(old) && !dialledBySmaller(connection);
            return keepOld ? old : connection;
        });
        return first[0];
    }

    private boolean dialledBySmaller(LinkConnection connection) {
        return connection.dialled() == (self.compareTo(connection.node().id()) < 0);
    }

    /** Replaces an ended connection with another open one to the same node. Returns true if there is none. */
    private boolean retire(LinkConnection connection) {
        LinkConnection left = preferred.computeIfPresent(connection.local(), (local, used) -> {
            if (used != connection) {
                return used;
            }
            for (LinkConnection other : all) {
                if (other.local() == local.intValue() && other.isOpen()) {
                    return other;
                }
            }
            return null;
        });
        return left == null;
    }

    /** Returns the preferred open connection to a node, or null. */
    @Nullable
    public LinkConnection to(int local) {
        LinkConnection connection = preferred.get(local);
        return connection != null && connection.isOpen() ? connection : null;
    }

    /** Returns the preferred open connection of each connected node. */
    public List<LinkConnection> links() {
        return preferred.values().stream().filter(LinkConnection::isOpen).toList();
    }
}
