/**
 * Implements mode {@code game}, the simulator's fastest mode. The peers take turns to choose their links, know the true
 * link costs, and exchange no protocol messages. A round in which every peer has one turn is called an <em>epoch</em>.
 * This is the selfish neighbour selection (SNS) game of the EGOIST papers. Start reading at {@link WiringGame}.
 *
 * <p>This mode runs the same neighbour selection policies as the message-level simulator in {@link egoist.sim.engine},
 * and scales to more peers.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Playing: {@code WiringGame} runs the epochs with the settings in {@code GameConfig}. {@code FirstWirings}
 *       builds the initial links, and {@code GameLinks} holds the current ones. {@code GameProblems} asks a peer's
 *       policy for new links, and {@code GameTurns} applies them. {@code TurnOrder} orders the turns,
 *       {@code LinkLimits} and {@code GameInLinks} handle incoming links, and {@code GameTimers} holds the policies'
 *       timers. {@code GameLandmarks} computes the input {@code landmarks}, and {@code GameHistory} detects convergence.
 *   <li>Speed: {@code GamePlan} selects the optimizations, and the estimates of time and memory read it too.
 *       {@code TurnsAhead} computes turns in parallel. {@code FirstLinks}, {@code Shortlists}, {@code GameFloods}
 *       and {@code BoundedEpochs} (with {@code GameSearchContext}) avoid quadratic work.
 *       {@code AllPeers} and {@code Shortlists} compute a policy's input only as far as it is read.
 *   <li>Measuring: {@code GameMeasure}, with {@code EstimatedEpochs} and {@code SampledEpochs}, which follows a
 *       {@code MeasuringPlan}. {@code NewcomerStudy} measures the cost of a peer that joins the finished overlay.
 *   <li>Results: {@code GameResult}, {@code EpochSample}, {@code Rewiring} and {@code RewiringLog}. The other modes
 *       also use the last three. {@code GameEvents} reports each change of a link, and {@code GameRecords} passes the
 *       policies' own measurements to a {@code RecordSink}.
 *   <li>Progress reports: {@code GameReporter} sends a {@code GameProgress} to a {@code GameWatch}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>One thread runs a simulation. Worker threads only compute the peers' choices, and only while the links do not
 * change.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>With any number of threads, the result is the same as with one thread.
 *   <li>Link costs change only between epochs.
 * </ul>
 */
@NullMarked
package egoist.sim.game;

import org.jspecify.annotations.NullMarked;
