/**
 * Peers that announce false links or refuse to relay, and the audits that other peers apply. Game mode and protocol
 * mode share this model.
 *
 * <p>{@link egoist.sim.misbehaviour.Misbehaviour} holds the scenario's settings, and
 * {@link egoist.sim.misbehaviour.Claims} applies them to the peers of one replication. Neither changes after
 * construction, and all random choices follow from the seed.
 */
@NullMarked
package egoist.sim.misbehaviour;

import org.jspecify.annotations.NullMarked;
