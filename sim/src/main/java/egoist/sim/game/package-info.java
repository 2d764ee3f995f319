/**
 * Mode game: peers choose their links in turn on true costs, without messages. This is the selfish neighbour selection
 * (SNS) game of the papers. It uses the same policies as mode protocol and scales further. Start at
 * {@link egoist.sim.game.WiringGame}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>The game: {@code WiringGame}, with {@code GameConfig} (rules), {@code FirstWirings} (start), {@code GameLinks}
 *       (state), {@code GameProblems} (what a peer knows), {@code GameTurns} (applies decisions),
 *       {@code GameHistory} (convergence) and {@code TurnsAhead} (parallel decisions).
 *   <li>Measuring: {@code GameMeasure}, with {@code EstimatedEpochs} and {@code SampledEpochs}.
 *   <li>Results: {@code GameResult}, {@code EpochSample}, {@code Rewiring}, {@code RewiringLog}. Mode protocol uses
 *       the last three too.
 *   <li>Progress: {@code GameWatch}, {@code GameProgress}.
 *   <li>{@code NewcomerStudy} measures what a late joiner pays.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>One thread plays a game. Worker threads only compute decisions, while the links do not change.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>The result equals that of a sequential game, for any number of threads.
 *   <li>Costs change only between epochs.
 * </ul>
 */
@NullMarked
package egoist.sim.game;

import org.jspecify.annotations.NullMarked;
