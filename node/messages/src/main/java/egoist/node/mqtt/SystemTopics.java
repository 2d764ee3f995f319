package egoist.node.mqtt;

import egoist.io.Labels;
import egoist.node.topic.Filters;
import egoist.node.topic.TopicGap;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defines the {@code $SYS} topics on which a node tells its MQTT clients about conditions for which MQTT has no packet.
 * One topic reports that the client has missed messages. The other reports whether the node is connected to the
 * overlay.
 */
final class SystemTopics {
    static final String GAP = "$SYS/egoist/gap";
    static final String CONNECTIVITY = "$SYS/egoist/connectivity";

    private SystemTopics() {}

    /**
     * Returns whether a bridged broker reports its state on this topic. Nodes carry no such topic, but a refusal would
     * end the bridge.
     */
    static boolean isBridgeState(String topic) {
        return topic.startsWith("$SYS/broker/connection/") && topic.endsWith("/state");
    }

    static boolean matchesAny(String filter) {
        return Filters.matches(filter, GAP) || Filters.matches(filter, CONNECTIVITY);
    }

    /** Returns the fields of the HTTP API's event {@code gap}. */
    static String gap(TopicGap gap) {
        ObjectNode data = fields(gap.topic(), label(gap.reason()))
                .put("source", gap.source())
                .put("sourceName", gap.sourceName());
        return (gap.missed() == TopicGap.UNKNOWN ? data : data.put("missed", gap.missed())).toString();
    }

    /** Describes one message that reached the session but not its client. */
    static String gap(String topic, String reason) {
        return fields(topic, reason).put("missed", 1).toString();
    }

    private static ObjectNode fields(String topic, String reason) {
        return JsonNodeFactory.instance.objectNode().put("topic", topic).put("reason", reason);
    }

    private static String label(TopicGap.Reason reason) {
        return Labels.of(reason);
    }
}
