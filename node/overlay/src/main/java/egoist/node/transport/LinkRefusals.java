package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.EventSink;
import egoist.node.view.NodeEvent;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Remembers the members that have recently refused this node's request for an overlay link, so that the node's status
 * can list them. A member that refuses repeatedly is logged only the first time. Thread-safe.
 */
final class LinkRefusals {
    /**
     * How long a refusal is remembered. With the default epoch, a peer repeats a refused request within five minutes.
     */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final EventSink reporter;
    private final LongSupplier nanoClock;
    private final Map<GlobalId, Latest> byMember = new ConcurrentSkipListMap<>();

    private record Latest(String text, long nanos) {}

    LinkRefusals(EventSink reporter, LongSupplier nanoClock) {
        this.reporter = reporter;
        this.nanoClock = nanoClock;
    }

    void answered(GlobalId member, String name, boolean accepts) {
        expire();
        String text = name + " has refused a link, because of its policy or its limit on links";
        if (accepts) {
            byMember.remove(member);
        } else if (byMember.put(member, new Latest(text, nanoClock.getAsLong())) == null) {
            reporter.happened(new NodeEvent(NodeEvent.Kind.WARNING, member.toString(), "link-refused", text));
        }
    }

    Stream<String> texts() {
        expire();
        return byMember.values().stream().map(Latest::text);
    }

    private void expire() {
        byMember.values().removeIf(latest -> nanoClock.getAsLong() - latest.nanos > KEPT_NANOS);
    }
}
