package egoist.node;

import egoist.node.topic.MessageSettings;
import egoist.protocol.forwarding.ForwardingRules;
import java.util.Map;

/**
 * The defaults and the refusals that apply with {@code protocol.view: partial}. Such a node lists all members, but does
 * not know their links, so it cannot use whatever is computed from all links.
 */
public final class PartialViewSettings {
    /** The default policy. That of a full view needs all links. */
    public static final String POLICY = "bounded-best-response";

    /** The default rule for messages. */
    public static final String FORWARDING = "gossip";

    public static final String NO_TREES = "this rule needs the links of all members, which a node with"
            + " 'protocol.view: partial' does not know; use '" + FORWARDING + "' or 'flood'";

    public static final String NO_ROUTES_OVER_LINKS = "the route 'overlay' needs the links of all members, which a node"
            + " with 'protocol.view: partial' does not know; omit it for the fastest route, or name a relay with 'via'";

    public static final String NO_JOURNAL = "a journal can be replayed only with 'protocol.view: full'; with a partial"
            + " view, 'egoist node events' shows the changes of links, and 'egoist sim record' records the overlay";

    public static final String NO_LINK_RULES = "links.exclude and links.bias need 'protocol.view: full'; with a partial"
            + " view, choose the relay of a forward with 'via' or 'direct', and the links with a policy of your own";

    private PartialViewSettings() {}

    /**
     * Returns the settings that a program has given to a node, with the default rule for messages that suits its view.
     *
     * @throws IllegalArgumentException if a setting needs a full view
     */
    @SuppressWarnings("ReferenceEquality") // an equal rule that the program has chosen itself is refused
    static NodeSettings fit(NodeSettings given) {
        if (!given.peer().hasPartialView()) {
            return given;
        }
        if (given.journal() != null) {
            throw new IllegalArgumentException(NO_JOURNAL);
        }
        MessageSettings messages = given.messages();
        if (messages.forwarding() == MessageSettings.DEFAULT.forwarding()) {
            return given.withMessages(messages.withForwarding(
                    ForwardingRules.registry().get(FORWARDING).create(Map.of())));
        }
        if (messages.forwarding().needsOverlay()) {
            throw new IllegalArgumentException("messages.forwarding: " + NO_TREES);
        }
        return given;
    }
}
