package egoist.protocol.policy.bounded;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.metric.PathAlgebra;

/**
 * The interface through which {@link BoundedSearch} learns about the overlay while it looks for better links for one
 * peer. Each method either reads that peer's own state, or corresponds to one short request to another peer whose id is
 * already known, such as a ping. No method lists all peers or all links, which ensures that the search also works in
 * overlays too large for any peer to know completely.
 */
public interface SearchContext {
    /** Returns a member drawn with 32 random bits, as a peer-sampling service does. */
    int randomPeer(int bits);

    /** Returns the number of a peer's links, in-links included. */
    int links(int peer);

    /** Returns the other end of one of a peer's links. */
    int neighbour(int peer, int link);

    /** Returns whether one of the deciding peer's links is {@link LinkTable#OPENED} or {@link LinkTable#ACCEPTED}. */
    boolean has(int self, int link, int flag);

    /** Returns the measured length of one of the deciding peer's links. */
    int length(int self, int link);

    /** Measures the length of a possible link; returns {@link PathAlgebra#NO_LINK} if it cannot be opened, or is a loop. */
    int ping(int self, int other);

    /** Returns whether a peer accepts another link. */
    boolean hasRoom(int peer);

    /** Copies a peer's distances to the landmarks into an array. */
    void vector(int peer, long[] into, int at);

    /** Returns a peer's height; see {@link LandmarkVectors#rank}. */
    long height(int peer);

    /** Returns whether a peer has a link to a lower peer other than {@code excluded}. */
    boolean descendsWithout(int peer, int excluded);

    /**
     * Announces that the given peers are about to be probed. In a large simulation, nearly every answer misses the
     * processor's caches, and reading them in one short loop lets the misses overlap.
     *
     * @return a meaningless value, which the caller must store so that the compiler keeps the reads
     */
    long prefetch(int self, int[] peers, int count);

    /** Converts a length to the unit of the vectors. */
    int units(int length);
}
