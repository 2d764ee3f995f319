package egoist.protocol.partialview;

/**
 * The scratch memory that simulated peers use while they search for better links. It is larger than all the permanent
 * state of a peer, so all peers that run on one thread share one instance. It carries no data from one event to the
 * next, so sharing it does not affect the results.
 */
public final class Workspace {
    /** Checkpoints save it, because a policy can see the length of its arrays. */
    final GlobalIds globalIds = new GlobalIds();

    /** Creates a workspace that allocates its memory on first use. */
    public Workspace() {}
}
