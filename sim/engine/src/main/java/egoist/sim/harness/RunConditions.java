package egoist.sim.harness;

import egoist.protocol.PeerConfig;
import egoist.protocol.StateMachine;
import egoist.protocol.message.Message;
import egoist.sim.churn.ChurnEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the conditions that an experiment on real sockets (mode {@code live}) must emulate in order to match a
 * simulation of the same scenario. The conditions include each peer's configuration and random seed, the times of joins
 * and departures, and the delay or loss of each message.
 *
 * <p>Peers are identified by their numbers in the scenario, and the bootstrap server has the id {@link
 * egoist.protocol.Bootstrap#ID}. Implementations are thread-safe.
 */
public interface RunConditions {
    /** Returned in place of a delay if a message is lost. */
    long LOST = -1;

    /** Changes the messages of a peer that misbehaves. */
    interface Filter {
        /** Returns the message to send in place of {@code message}, or null to send nothing. */
        @Nullable
        Message apply(Message message, StateMachine peer);
    }

    /** Returns a peer's configuration, with the settings of its group. */
    PeerConfig config(int id);

    /** Returns the seed of a peer's random numbers. {@code incarnation} counts the peer's restarts, from 0. */
    long seed(int id, int incarnation);

    /** Returns the first joins and the churn, in chronological order. */
    List<ChurnEvent> events();

    /** Returns a new filter for a peer. One with a full view must number the others by {@link LocalIds}. */
    Filter filter(int id);

    /** Returns whether the links that a peer opens carry traffic in both directions. */
    boolean opensBothWays(int id);

    /** Returns the delay of a message that is sent at the given time, or {@link #LOST}. */
    long delayMicros(int from, int to, long atMicros);

    /** Returns the delay of a packet that a connection sends again if it is lost, or {@link #LOST} if all attempts fail. */
    long resentDelayMicros(int from, int to, long atMicros);

    /** Returns whether every message is lost, because there is no path or a fault has cut it. */
    boolean isBlocked(int from, int to, long atMicros);

    /** Returns whether others cannot open a connection to the peer. */
    boolean isHidden(int id, long atMicros);

    /** Returns the time at which a paused peer resumes, or 0 if it is not paused. */
    long pausedUntilMicros(int id, long atMicros);

    /** Returns the load of a peer's host. */
    double load(int id, long atMicros);
}
