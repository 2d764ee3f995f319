package egoist.node.view;

import egoist.node.LinkRules;
import egoist.node.stream.rule.StreamRules;
import java.io.IOException;
import java.util.List;

/**
 * A running node as operators see it. Every method may be called by any thread at any time and answers from a snapshot that
 * is at most about a second old, so that a reader never slows the node down. Nodes are named by their global id, 32
 * hexadecimal digits.
 */
public interface NodeView {
    /** How it is. */
    NodeStatus status();

    /** Every member it knows, itself first. */
    List<Member> members();

    /** What its operator holds of links to single nodes. */
    LinkRules rules();

    /** Its own links, out before in. */
    List<Link> links();

    /** The newest announcement of every origin: its picture of the whole overlay. */
    List<Announced> database();

    /** What members measured to each other: the first look has them asked, later ones tell when all have answered. */
    default Measurements measurements() {
        return Measurements.NONE;
    }

    /** What was counted at the sockets. */
    Traffic traffic();

    /** What it carries for applications. */
    default Carried carried() {
        return Carried.NOTHING;
    }

    /** Its services, forwards and other rules for streams. */
    default StreamRules streamRules() {
        return StreamRules.NONE;
    }

    /**
     * Lets a name mean another member than it did when it was first used for streams.
     *
     * @return whether it meant one
     * @throws IOException if that cannot be written down
     */
    default boolean forgetName(String name) throws IOException {
        return false;
    }

    /** How its open links are doing. */
    List<LinkHealth> linkHealth();

    /** What threads did that are gone although the node runs: none, unless something is badly wrong. */
    default List<String> missingThreads() {
        return List.of();
    }

    /** How well its machine treats it. */
    LocalHealth localHealth();

    /** From now on tells this listener what happens, from whatever thread it happens on: it must be quick. */
    void listen(NodeListener listener);

    /**
     * Asks the node to leave the overlay and stop; returns at once.
     *
     * @param restarts whether others are to keep it as a member, as it will be back in a moment
     */
    void leave(boolean restarts);
}
