/**
 * Relates the results of simulations to real nodes, for a user who wants to deploy the policy that did best. Start
 * reading at {@link NodeDifferences}, which finds where a real node would behave differently from a simulated peer.
 * {@link NodeMeasurements} gets the delays and links of a running overlay, and {@link DeployFacts} collects what is
 * needed to advise on a deployment.
 */
@NullMarked
package egoist.sim.deploy;

import org.jspecify.annotations.NullMarked;
