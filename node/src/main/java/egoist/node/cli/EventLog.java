package egoist.node.cli;

import egoist.node.view.NodeEvent;
import egoist.node.view.NodeListener;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * One line in the log for each change of state of a node. What others can cause at will, like input that is refused, is told
 * once in a while for each peer and reason, with the number of times it was not told, so that nobody fills a disk from afar.
 * A change of readiness that comes too soon after its like is put off, not dropped, so that the last such line holds.
 */
final class EventLog implements NodeListener {
    private static final int REMEMBERED = 4096;
    private static final Pattern PORT = Pattern.compile(":[0-9]{1,5}$");

    private final Logger logger;
    private final long repeatMicros;
    private final LongSupplier nowMicros;
    private volatile UnaryOperator<String> names = id -> "";
    private final Map<Subject, Told> told = new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Subject, Told> eldest) {
            return size() > REMEMBERED;
        }
    };

    private NodeEvent.@Nullable Kind toldReadiness;
    private @Nullable NodeEvent putOff;

    private record Subject(NodeEvent.Kind kind, String about, String reason) {}

    private record Told(long atMicros, long suppressed) {}

    /**
     * @param repeatMicros the same about the same peer is told once in this time; 0 for always
     * @param nowMicros a clock that never goes back
     */
    EventLog(Logger logger, long repeatMicros, LongSupplier nowMicros) {
        this.logger = logger;
        this.repeatMicros = repeatMicros;
        this.nowMicros = nowMicros;
    }

    /** How nodes are called; until it is told, lines name them by id alone. */
    void names(UnaryOperator<String> known) {
        names = known;
    }

    @Override
    public void happened(NodeEvent event) {
        switch (event.kind()) {
            case READY, NOT_READY -> tellReadiness(event);
            case STARTED, LEFT, CREDENTIALS -> tell(event, 0);
            default -> tell(event, untold(event));
        }
    }

    /** Tells the change of readiness that was put off, if its time has come. */
    synchronized void catchUp() {
        NodeEvent event = putOff;
        if (event != null && !tooSoon(told.get(subject(event)))) {
            putOff = null;
            toldReadiness = event.kind();
            tell(event, untold(event));
        }
    }

    private synchronized void tellReadiness(NodeEvent event) {
        if (putOff != null) {
            leaveOut(subject(putOff));
            putOff = null;
        }
        if (event.kind() == toldReadiness && tooSoon(told.get(subject(event)))) {
            leaveOut(subject(event));
        } else {
            putOff = event;
            catchUp();
        }
    }

    private void tell(NodeEvent event, long suppressed) {
        if (suppressed < 0) {
            return;
        }
        LoggingEventBuilder line = logger.atLevel(level(event.kind()));
        String name = event.peer().isEmpty() ? "" : names.apply(event.peer());
        if (!name.isEmpty()) {
            line = line.addKeyValue("name", name);
        }
        if (!event.peer().isEmpty()) {
            line = line.addKeyValue("peer", event.peer());
        }
        if (!event.reason().isEmpty()) {
            line = line.addKeyValue("reason", event.reason());
        }
        if (suppressed > 0) {
            line = line.addKeyValue("suppressed", suppressed);
        }
        String detail = event.detail().replaceAll("\\p{Cntrl}", " ");
        line.log(event.kind().label() + (detail.isEmpty() ? "" : ": " + detail));
    }

    private static Level level(NodeEvent.Kind kind) {
        return switch (kind) {
            case REJECTED, CONNECT_FAILED, LINK_LOST, NOT_READY, WARNING -> Level.WARN;
            case IN_LINK_OPENED, IN_LINK_CLOSED -> Level.DEBUG;
            default -> Level.INFO;
        };
    }

    /** How many of its like were not told since the last that was; -1 if this one is not to be told either. */
    private synchronized long untold(NodeEvent event) {
        Subject subject = subject(event);
        Told last = told.get(subject);
        if (tooSoon(last)) {
            leaveOut(subject);
            return -1;
        }
        told.put(subject, new Told(nowMicros.getAsLong(), 0));
        return last == null ? 0 : last.suppressed;
    }

    private boolean tooSoon(@Nullable Told last) {
        return last != null && nowMicros.getAsLong() - last.atMicros < repeatMicros;
    }

    private void leaveOut(Subject subject) {
        told.computeIfPresent(subject, (same, last) -> new Told(last.atMicros, last.suppressed + 1));
    }

    private static Subject subject(NodeEvent event) {
        return switch (event.kind()) {
            case READY, NOT_READY -> new Subject(event.kind(), "", "");
            default -> new Subject(event.kind(), about(event), event.reason());
        };
    }

    /** Whom it is about; where it is about this node, the file or part of it that its text begins with. */
    private static String about(NodeEvent event) {
        if (event.peer().isEmpty()) {
            // Warnings about rules are reported only once, so none may hide another.
            return event.reason().equals("rule")
                    ? event.detail()
                    : event.detail().split(" ", 2)[0];
        }
        // Strangers call from another port each time.
        return event.kind() == NodeEvent.Kind.REJECTED
                ? PORT.matcher(event.peer()).replaceFirst("")
                : event.peer();
    }
}
