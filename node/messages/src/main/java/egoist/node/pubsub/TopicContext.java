package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.forwarding.Acceptance;
import egoist.node.pubsub.forwarding.DirectLinks;
import egoist.node.pubsub.message.Age;
import egoist.node.stream.rule.Audience;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which a node's publish-subscribe logic learns about the node and its overlay, for example which
 * members are alive and which topics they want. Tests implement it to run that logic without a network. No method
 * blocks or calls back.
 */
interface TopicContext {
    /**
     * What this node knows about another member.
     *
     * @param run differs between the member's runs; 0 unless its record announces retained messages, a log or wills
     * @param answers whether it answers requests for its log and its wills
     */
    record Standing(long run, boolean answers, boolean alive) {
        static final Standing ABSENT = new Standing(0, false, false);
    }

    /**
     * What a member's record states, whether or not the member is listed.
     *
     * @param untilMillis when the record ceases to prove membership, by the machine's clock
     * @param run as in {@link Standing}
     */
    record Admission(String name, long untilMillis, long run) {
        static final long LONG_AGO = 1;

        /** Returns the admission of a member whose record has become invalid while this node was stopped. */
        static Admission ended(String name) {
            return new Admission(name, LONG_AGO, 0);
        }

        boolean isValid() {
            return untilMillis != LONG_AGO;
        }
    }

    /**
     * The end of a member that cannot return.
     *
     * @param maxAgeMillis the time since its invitation, before which it cannot have run
     */
    record Removal(String name, long maxAgeMillis) {
        /** Creates the removal of a member that may have run at any time. */
        Removal(String name) {
            this(name, Age.UNBOUNDED);
        }
    }

    /** The validity of an expired member's certificate, by the machine's clock. */
    record Term(String name, long fromMillis, long untilMillis) {}

    GlobalId self();

    long incarnation();

    DirectLinks direct();

    /** States in this node's record that it has retained messages, a log or wills, and returns its {@link Standing#run}. */
    long announce();

    /** Returns the other members whose records this node holds. */
    Map<GlobalId, Standing> members();

    /** Returns the topics and publishers that the records of the other members state, also of those that are not listed. */
    Map<GlobalId, Acceptance> interests();

    /** Returns when a member has signed its current record, by its own clock, which never goes back between its runs. */
    long recordMicros(GlobalId id);

    /** Returns whether a member answers a request for its log although it announces none, because it has rules. */
    boolean listens(GlobalId id);

    /** Returns whether a member answers direct requests without a referral, and a connection with it may be possible. */
    boolean answersDirectly(GlobalId id);

    /** Returns whether this node has no link, although it needs one. */
    boolean isCutOff();

    /** Returns whether a member states that it cannot be dialled. */
    boolean isHidden(GlobalId id);

    /** Returns whether a member has announced its departure. */
    boolean hasLeft(GlobalId id);

    /** Returns the nodes that an authority has removed or replaced, and the absent members whose names have gone to running ones. */
    Map<GlobalId, Removal> removals();

    /** Returns the members whose expiry this node has seen, or has been told of. */
    Map<GlobalId, Term> expiries();

    /** Returns the name in a member's record, which proves nothing; empty if there is no record. */
    String claimedName(GlobalId member);

    /** Returns null unless this node has a valid record of a member, or has refused the stored one at its start. */
    @Nullable
    Admission admission(GlobalId id);

    /**
     * Returns whether a node is no longer admitted. One that has failed or left, or was forgotten, still is. Only
     * {@link KnownSources#isRemoved} knows of an expiry before this run.
     */
    boolean isRemoved(GlobalId id);

    /** Returns whether a rule's audience includes a source. Its earlier name counts if its record is gone. */
    boolean admits(Audience audience, Origin source);

    String verifiedName(GlobalId member);

    /** Returns the time for the stamps of retained messages: the latest of this node's clock and the members' clocks. */
    long stampMillis();

    void warn(String reason, String text);
}
