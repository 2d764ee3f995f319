package egoist.node.pubsub;

/**
 * Says whether this node has caught up with one publisher's durable messages. The publisher keeps those messages in a
 * log on disk, so that a node that has missed some can request them later. The nested enum {@code Event} lists the
 * transitions between the states.
 */
enum SourceState {
    /** This node may lack messages, and must ask for a page, the next part of the log. */
    BEHIND,
    /** This node waits for a page. */
    ASKING,
    /** This node has had the last page, and gets every further message through the source's stream. */
    IN_STEP,
    /** The source has no pages that the rules want. */
    IDLE;

    /** The table of transitions: each event lists the state that follows BEHIND, ASKING, IN_STEP and IDLE. */
    enum Event {
        ASKED(ASKING, ASKING, IN_STEP, IDLE),
        /** The request was answered, has timed out, or is for rules that have changed. */
        REQUEST_ENDED(BEHIND, BEHIND, IN_STEP, IDLE),
        REACHED_END(IN_STEP, IN_STEP, IN_STEP, IN_STEP),
        /** The stream has a hole, or the source has restarted or failed. */
        MISSED(BEHIND, ASKING, BEHIND, BEHIND),
        /** The position was replaced by the disk's, or given up. */
        REWOUND(BEHIND, BEHIND, BEHIND, BEHIND),
        UNWANTED(IDLE, IDLE, IDLE, IDLE);

        private final SourceState afterBehind;
        private final SourceState afterAsking;
        private final SourceState afterInStep;
        private final SourceState afterIdle;

        Event(SourceState afterBehind, SourceState afterAsking, SourceState afterInStep, SourceState afterIdle) {
            this.afterBehind = afterBehind;
            this.afterAsking = afterAsking;
            this.afterInStep = afterInStep;
            this.afterIdle = afterIdle;
        }
    }

    SourceState after(Event event) {
        return switch (this) {
            case BEHIND -> event.afterBehind;
            case ASKING -> event.afterAsking;
            case IN_STEP -> event.afterInStep;
            case IDLE -> event.afterIdle;
        };
    }

    /** Returns whether pages must bring the source's durable messages, so that those in its stream may have to be ignored. */
    boolean isBehind() {
        return this == BEHIND || this == ASKING;
    }
}
