package egoist.node.http;

import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.StoreConsumers;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.StoreConsumer;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the paths of a node's HTTP API that list and end its <em>consumers</em>: the sessions and members for which
 * the node keeps durable messages.
 */
final class ConsumerPages {
    static final String LIST = "/v1/consumers";
    static final String END = "/v1/consumers/end";

    private final Supplier<NodeTopics> topics;

    /** @param topics throws a {@link RequestException} if the node has no store */
    ConsumerPages(Supplier<NodeTopics> topics) {
        this.topics = topics;
    }

    Reply list() {
        StoreConsumers consumers = topics.get().consumers();
        try {
            consumers.awaitReceipts();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the next wait reports it
        }
        return reply("consumers", Store.await(consumers.list(), Store.REQUEST_WAIT));
    }

    Reply end(Query query) {
        String name = query.get("name");
        String away = query.get("away");
        if ((name == null) == (away == null) || (away != null && !away.matches("[0-9]{1,12}"))) {
            throw new RequestException(
                    400, "either 'name=' with a consumer, or 'away=' with a number of seconds is needed");
        }
        StoreConsumers consumers = topics.get().consumers();
        List<StoreConsumer> all = Store.await(consumers.list(), Store.REQUEST_WAIT);
        List<StoreConsumer> ended = name != null
                ? List.of(find(all, name))
                : all.stream()
                        .filter(one -> one.away() != null && one.away().toSeconds() >= Long.parseLong(away))
                        .toList();
        consumers.end(ended);
        topics.get().store().awaitSync(Store.REQUEST_WAIT);
        return reply("ended", ended);
    }

    private static StoreConsumer find(List<StoreConsumer> all, String name) {
        try {
            return StoreConsumers.find(all, name);
        } catch (NoSuchElementException e) {
            throw new RequestException(404, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw new RequestException(409, String.valueOf(e.getMessage()));
        }
    }

    private static Reply reply(String field, List<StoreConsumer> consumers) {
        ObjectNode document = Documents.document();
        ArrayNode rows = document.putArray(field);
        for (StoreConsumer consumer : consumers) {
            ObjectNode row = rows.addObject()
                    .put("name", consumer.holder().name())
                    .put("kind", consumer.holder().kind().label())
                    .put("key", consumer.holder().key())
                    .put("messages", consumer.messages())
                    .put("bytes", consumer.holder().bytes());
            if (consumer.away() != null) {
                row.put("awaySeconds", consumer.away().toSeconds());
            }
            consumer.behind().forEach(row.putArray("behind")::add);
        }
        return Reply.json(document);
    }
}
