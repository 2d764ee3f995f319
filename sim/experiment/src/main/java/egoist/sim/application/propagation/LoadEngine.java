package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Pieces;
import egoist.protocol.forwarding.Topology;
import egoist.sim.application.ApplicationContext;
import egoist.sim.engine.Carriage;
import egoist.sim.harness.RunningLinks;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.Measured;
import egoist.sim.messages.DeliveryLog;
import egoist.sim.messages.MessageLoad;
import egoist.sim.messages.MessagePlan;
import egoist.sim.messages.MessageSchedule;
import egoist.sim.messages.UnrepairedMessages;
import egoist.sim.network.transfer.SendingSettings;
import egoist.sim.network.transfer.StableHeap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a continuous stream of broadcast messages that compete for the peers' bandwidth. It publishes each message
 * at its scheduled time and spreads it with a {@link PropagationEngine}. All messages share the same send queues. A
 * message's state is discarded when the message expires or has stopped spreading.
 *
 * <p>Events with the same time are handled in this order: data arrives, peers act and publish, and new transmissions
 * start.
 */
final class LoadEngine implements UnrepairedMessages {
    /** Changes of links are seen at most this late, because advancing the protocol for every event would be slow. */
    private static final long LINK_STEP_MICROS = 1_000;

    private static final int EVENTS_PER_POLL = 1 << 14;

    private final MessagePlan plan;
    private final LongFunction<ApplicationContext> overlays;
    /** Null in mode {@code game}, where the links are fixed. */
    private final @Nullable RunningLinks running;

    private final SendingSettings settings;
    private final PieceQueues queues;
    private final PieceLimits limits = PieceLimits.ofLoad();
    private final List<MessageClass> classes = new ArrayList<>();
    /**
     * The messages, ordered by the time of their next task. An entry is obsolete if its time differs from the message's
     * {@code wakeMicros}.
     */
    private final StableHeap<Published> wakes = new StableHeap<>();

    private final Presence presence;
    /** The class that publishes next. */
    private MessageClass nextClass;

    private long linksMicros;

    LoadEngine(MessagePlan plan, LongFunction<ApplicationContext> overlays, @Nullable RunningLinks running) {
        this.plan = plan;
        this.overlays = overlays;
        this.running = running;
        this.settings = plan.sending();
        boolean predictable = running == null
                && (!settings.shared()
                        || plan.load().published().values().stream()
                                .allMatch(load -> load.rule().pieces() != null))
                && !settings.slowStart()
                && Arrays.stream(settings.downlinkMbps()).allMatch(Double::isInfinite);
        this.queues = new PieceQueues(settings, !predictable, running != null);
        this.presence = new Presence(plan.network().peers());
        plan.classes().forEach((name, own) -> classes.add(new MessageClass(name, own)));
        this.nextClass = earliestClass();
        for (int peer = 0; running == null && peer < plan.network().peers(); peer++) {
            joined(peer, 0);
        }
    }

    private MessageClass earliestClass() {
        return Collections.min(classes, Comparator.comparingLong(each -> each.schedule.nextMicros()));
    }

    @Override
    public void joined(int peer, long micros) {
        presence.joined(peer);
        classes.forEach(each -> each.log.joined(peer, micros));
    }

    @Override
    public void left(int peer, long micros) {
        presence.left(peer, micros);
        queues.disconnect(micros, peer);
        classes.forEach(each -> each.log.left(peer, micros));
    }

    @Override
    public boolean runUntil(long untilMicros, LongConsumer advanceLinks, BooleanSupplier stopped) {
        for (int events = 1; events % EVENTS_PER_POLL != 0 || !stopped.getAsBoolean(); events++) {
            long arrival = queues.nextArrivalMicros();
            // The key of an empty heap is infinite, which becomes NEVER.
            long task = (long) wakes.firstKey();
            long publication = nextClass.schedule.nextMicros();
            long now = Math.min(Math.min(arrival, task), Math.min(publication, queues.nextStartMicros()));
            if (now >= untilMicros) {
                return true;
            }
            if (running != null && now > linksMicros + (now == publication ? 0 : LINK_STEP_MICROS)) {
                linksMicros = now;
                advanceLinks.accept(now);
            } else if (now == arrival) {
                queues.deliver(now);
            } else if (now == task) {
                wakes.remove().wake(now);
            } else if (now == publication) {
                nextClass.publish(now);
                nextClass = earliestClass();
            } else {
                queues.start(now);
            }
        }
        return false;
    }

    @Override
    public List<Measured> finish() {
        return classes.stream()
                .flatMap(own -> own.log.finish(plan.durationMicros()).stream()
                        .map(each ->
                                new Measured(MeasureLabels.labelled(own.name, each.name()), each.at(), each.value())))
                .toList();
    }

    /** One class of messages. */
    private final class MessageClass {
        final String name;
        final MessagePlan own;
        final MessageLoad load;
        final MessageSchedule schedule;
        final DeliveryLog log;
        final BitSet audience;
        /** The number of messages that each peer has published. */
        final int[] numbers;
        /** The messages in flight, the oldest first. */
        final Set<Published> inFlight = new LinkedHashSet<>();

        @Nullable
        Prepared prepared;

        /** The objects that all messages share while the overlay stays the same. */
        private record Prepared(
                ApplicationContext overlay, RuleForwarder forwarder, Relaying relaying, Carriage fixed) {}

        MessageClass(String name, MessagePlan own) {
            this.name = name;
            this.own = own;
            this.load = own.load();
            this.schedule = own.schedule();
            this.log = own.log();
            this.audience = own.audience();
            this.numbers = new int[own.network().peers()];
        }

        void publish(long now) {
            forgetExpired(now);
            int source = schedule.take(peer -> running == null || running.canPublish(peer));
            if (source == MessageSchedule.NO_SOURCE) {
                log.sourceDown(now);
                return;
            }
            Prepared on = preparedFor(overlays.apply(now));
            Pieces pieces = load.rule().pieces();
            Carriage links =
                    running == null ? on.fixed : presence.links(running, now, pieces == null || !pieces.direct());
            int number = numbers[source]++;
            PropagationEngine engine = new PropagationEngine(
                    links, new RuleForwarder(on.forwarder, number), settings, on.relaying, load.bytes());
            log.published(source, 0, number, now);
            Published message = new Published(this, engine, source, number, now);
            inFlight.add(message);
            message.flight.publish();
            message.changed();
        }

        private void forgetExpired(long now) {
            while (!inFlight.isEmpty()
                    && inFlight.iterator().next().flight.launch.expiryMicros() < now) {
                inFlight.iterator().next().forget();
                queues.dropExpired(now);
            }
        }

        @SuppressWarnings("ReferenceEquality") // The overlay is the same object until the links change.
        private Prepared preparedFor(ApplicationContext overlay) {
            if (prepared != null && prepared.overlay == overlay) {
                return prepared;
            }
            double[] uplinks = settings.uplinkMbps();
            RuleForwarder forwarder = new RuleForwarder(
                    overlay.drawing(own.seeds().seed("applications", 0)),
                    load.rule(),
                    uplinks,
                    load.validationMicros(),
                    load.bytes(),
                    peer -> new Topology.Member(own.announcedMbps(peer, uplinks), own.isWilling(peer)),
                    audience.cardinality() == overlay.peers() ? null : audience);
            BitSet silent = (BitSet) overlay.silent().clone();
            // A rule that knows the overlay uses unwilling peers only where there is no other path.
            IntStream.range(0, load.rule().needsOverlay() ? 0 : overlay.peers())
                    .filter(peer -> !own.isWilling(peer))
                    .forEach(silent::set);
            prepared = new Prepared(
                    overlay,
                    forwarder,
                    new Relaying(load.validationMicros(), 0, settings.shared(), false).withSilent(silent),
                    new FixedLinks(overlay.inDelay(), overlay.delays(), overlay.atMicros()));
            return prepared;
        }
    }

    /** Keeps one message in {@link #wakes}, and reports what happens to it to the log of its class. */
    private final class Published implements Flight.Observer {
        final MessageClass of;
        final int source;
        final int number;
        final Flight flight;
        /** The time of its valid entry in {@link #wakes}. */
        long wakeMicros = PropagationResult.NEVER;

        boolean forgotten;

        Published(MessageClass of, PropagationEngine engine, int source, int number, long now) {
            this.of = of;
            this.source = source;
            this.number = number;
            long expiry =
                    now + Math.max(of.load.deadlineMicros(), of.load.limits().retentionMicros());
            this.flight = engine.among(queues, new Flight.Launch(source, 0, now, expiry, limits.part(), this));
        }

        void wake(long now) {
            if (now == wakeMicros && !forgotten) {
                flight.now = now;
                while (flight.nextTaskMicros() <= now) {
                    flight.runTask();
                }
                wakeMicros = PropagationResult.NEVER;
                changed();
            }
        }

        @Override
        public void changed() {
            long task = flight.nextTaskMicros();
            if (forgotten) {
                return;
            }
            if (task < wakeMicros && task <= flight.launch.expiryMicros()) {
                wakeMicros = task;
                wakes.add((double) task, this);
            } else if (task == PropagationResult.NEVER && flight.pendingCopies == 0) {
                forget();
            }
        }

        void forget() {
            forgotten = true;
            of.inFlight.remove(this);
            flight.launch.limits().release();
            if (running == null) {
                of.log.settled(source, 0, number);
            }
        }

        @Override
        public void sent(int peer, int bytes, long micros) {
            of.log.sent(peer, DeliveryLog.Sent.PAYLOAD, bytes, micros);
        }

        @Override
        public void signalled(int peer, int count, long micros) {
            of.log.sent(peer, DeliveryLog.Sent.NOTICES, (long) count * PropagationEngine.NOTICE_BYTES, micros);
        }

        @Override
        public void received(Transfer copy, int bytes, boolean fresh, long micros) {
            of.log.received(copy.to(), bytes, fresh, copy.requested(), micros);
        }

        @Override
        public void delivered(Transfer last, long micros) {
            of.log.relayed(last.to(), source, 0, number, last.from(), last.hops());
            of.log.delivered(last.to(), source, 0, number, micros);
        }
    }
}
