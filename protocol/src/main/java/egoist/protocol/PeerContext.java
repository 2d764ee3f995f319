package egoist.protocol;

import java.util.random.RandomGenerator;

/**
 * The dependencies that all components of a peer share.
 *
 * @param id the peer's id
 * @param random the peer's random generator
 */
record PeerContext(int id, PeerConfig config, Environment environment, RandomGenerator random, Counters counters) {}
