package egoist.sim.experiment;

import egoist.protocol.annotation.Internal;

/**
 * The traffic of one type of protocol message after the warm-up.
 *
 * @param kind the type's name in result files, such as {@code link-open}
 * @param originated bits per peer and second sent by the messages' origins
 * @param forwarded bits per peer and second sent by forwarding peers
 * @param messages the number of messages sent by all peers
 * @param lost how many of them never arrived
 * @param repeated how many of them arrived twice
 * @hidden
 */
@Internal
public record KindTraffic(String kind, double originated, double forwarded, long messages, long lost, long repeated) {}
