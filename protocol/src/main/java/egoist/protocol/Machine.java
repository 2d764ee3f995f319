package egoist.protocol;

/**
 * The former name of {@link StateMachine}, the interface through which the simulator or a node runs a peer. It remains
 * so that programs written for earlier releases still compile and run.
 *
 * @deprecated use {@link StateMachine}
 */
@Deprecated
public interface Machine extends StateMachine {}
