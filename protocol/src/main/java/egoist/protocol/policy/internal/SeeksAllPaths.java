package egoist.protocol.policy.internal;

/**
 * Marks best response and its variants. They have no ring, because they want a path to every member anyway. A peer may
 * therefore open a missing path on their behalf, which it must not do for other policies without the ring.
 */
public interface SeeksAllPaths {}
