package egoist.node.pubsub;

import egoist.node.identity.GlobalId;

/**
 * Identifies the node that published a message, with the id and name that subscribers see. The field
 * {@code incarnation} increases each time that node restarts.
 */
record Origin(GlobalId member, String id, String name, long incarnation) {
    boolean isSameRun(Origin other) {
        return incarnation == other.incarnation && member.equals(other.member);
    }
}
