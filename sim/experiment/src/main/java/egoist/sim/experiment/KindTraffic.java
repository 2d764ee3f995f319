package egoist.sim.experiment;

/**
 * The traffic that one type of protocol message, such as pings, caused in a simulation after the warm-up. A
 * simulation's result has one such record for each type that was sent, which shows what the overlay's control overhead
 * consists of.
 *
 * @param kind the type's name in result files, such as {@code link-open}
 * @param originated bits per peer and second sent by the peers that created the messages
 * @param forwarded bits per peer and second sent by forwarding peers
 * @param messages the number of messages sent by all peers
 * @param lost how many of them never arrived
 * @param repeated how many of them arrived twice
 */
public record KindTraffic(String kind, double originated, double forwarded, long messages, long lost, long repeated) {}
