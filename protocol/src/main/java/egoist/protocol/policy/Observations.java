package egoist.protocol.policy;

import egoist.protocol.policy.Reads.Input;
import org.jspecify.annotations.Nullable;

/**
 * Carries the optional inputs of a neighbour selection policy, such as the ages of links or the arrival times of
 * messages. The simulator or node fills in this record, and the policy reads it through {@link Observed}.
 *
 * @param arrivals null if no published messages are scored
 * @param view the nearby peers found by a peer that knows only a sample of the overlay
 * @param floods the blocks that the simulator has flooded for all peers at once, if it has
 * @param linkCounts by id, the number of links that a member has reported, or -1; null if the overlay has all links
 * @param landmarks null if the distances to the landmarks are to be computed from the overlay
 * @param access null if the policy may read everything
 * @param call null unless the policy exchanges its own messages with other peers
 * @param outbox null except during a call of a policy in Java
 */
public record Observations(
        @Nullable LinkFacts facts,
        @Nullable Arrivals arrivals,
        int @Nullable [] view,
        @Nullable FloodedBlocks floods,
        int @Nullable [] linkCounts,
        @Nullable LandmarkDistances landmarks,
        @Nullable Access access,
        @Nullable Call call,
        @Nullable PolicyOutbox outbox) {

    public static final Observations NONE = new Observations(null, null, null, null, null, null, null, null, null);

    /**
     * What a user's policy may read.
     *
     * @param request whether the problem is that of a request for a link or of a letter
     * @param weighted whether the sources of assumed messages are drawn by their weights
     * @param oneWay whether the links that the peer opens carry nothing back
     */
    public record Access(Reads reads, boolean request, boolean weighted, boolean oneWay, RunFacts run) {}

    /** Returns the observations of a call of a talking policy. */
    public static Observations ofCall(@Nullable LinkFacts facts, Call call) {
        return new Observations(facts, null, null, null, null, null, null, call, null);
    }

    public Observations withFacts(@Nullable LinkFacts other) {
        return new Observations(other, arrivals, view, floods, linkCounts, landmarks, access, call, outbox);
    }

    public Observations withArrivals(Arrivals other) {
        return new Observations(facts, other, view, floods, linkCounts, landmarks, access, call, outbox);
    }

    public Observations withView(int[] other) {
        return new Observations(facts, arrivals, other, floods, linkCounts, landmarks, access, call, outbox);
    }

    public Observations withFloods(@Nullable FloodedBlocks other) {
        return new Observations(facts, arrivals, view, other, linkCounts, landmarks, access, call, outbox);
    }

    public Observations withLinkCounts(int @Nullable [] other) {
        return new Observations(facts, arrivals, view, floods, other, landmarks, access, call, outbox);
    }

    public Observations withLandmarks(@Nullable LandmarkDistances other) {
        return new Observations(facts, arrivals, view, floods, linkCounts, other, access, call, outbox);
    }

    public Observations withAccess(@Nullable Access other) {
        return new Observations(facts, arrivals, view, floods, linkCounts, landmarks, other, call, outbox);
    }

    public Observations withCall(Call other) {
        return new Observations(facts, arrivals, view, floods, linkCounts, landmarks, access, other, outbox);
    }

    public Observations withOutbox(PolicyOutbox other) {
        return new Observations(facts, arrivals, view, floods, linkCounts, landmarks, access, call, other);
    }

    /** Returns the letter to handle, or null for a regular decision. */
    public @Nullable Envelope letter() {
        return call == null ? null : call.arrived();
    }

    /** Returns a peer's observations under other ids. */
    public Observations renumbered(Renumbering to) {
        return new Observations(
                facts == null ? null : facts.renumbered(to.ids()),
                arrivals == null ? null : new Arrivals(to.list(arrivals.peers()), arrivals.lateness()),
                view == null ? null : to.list(view),
                floods,
                linkCounts == null ? null : to.byId(linkCounts, 0),
                landmarks == null ? null : landmarks.renumbered(to),
                access,
                call == null ? null : call.renumbered(to),
                null);
    }

    /** Returns whether the policy may read an input now. */
    public boolean allows(Input input) {
        return access == null || (access.reads.allows(input) && !isTooCostly(input));
    }

    private boolean isTooCostly(Input input) {
        return access != null && access.request && InputTraits.of(input).source() != InputTraits.Source.OWN;
    }

    /** @throws IllegalStateException if the policy may not read the input; the message says what to do */
    void require(Input input) {
        if (!allows(input)) {
            throw new IllegalStateException(
                    isTooCostly(input)
                            ? (call == null ? "an InLinkRule" : "receive") + " cannot read " + input
                                    + "; keep what it needs in the policy's memory"
                            : "the policy has not declared this input; let reads() return Reads.Input." + input
                                    + " too");
        }
    }

    RunFacts run() {
        return access == null ? RunFacts.OF_NODE : access.run;
    }

    /** Returns the name of the group of the peer with a global number. */
    String group(long key) {
        if (access == null) {
            throw new IllegalStateException("only a simulation has groups");
        }
        return access.run.groups().apply(Math.toIntExact(key));
    }
}
