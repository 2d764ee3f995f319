package egoist.sim.engine;

import egoist.protocol.policy.WiringProblem;
import egoist.sim.engine.MessageDissemination.Envelope;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.Measured;
import egoist.sim.messages.MessagePlan;
import egoist.sim.network.transfer.SendingModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Carries the packets of the application messages that simulated peers publish. A scenario can define several classes
 * of such messages ({@link MessageDissemination}). All classes pass through one model of TCP connections and access links
 * ({@link SendingModel}), so they compete for the same bandwidth.
 *
 * <p>The overlay's own control traffic, such as pings, does not pass through this class, because a real node never
 * makes control traffic wait behind application messages.
 */
final class MessageTransport {
    private final EventQueue queue;
    private final int peers;
    private final SendingModel<Envelope> model;
    private final String[] names;
    private final MessageDissemination[] classes;
    /** The time of the earliest queued {@link MessageDissemination#TRANSMIT} event. */
    private long transmitMicros = SendingModel.IDLE;

    MessageTransport(
            MessagePlan plan, Setting setting, EventQueue queue, Population population, SimulatedNetwork network) {
        this.queue = queue;
        this.peers = population.size();
        this.model = new SendingModel<>(plan.sending());
        Map<String, MessagePlan> plans = plan.classes();
        this.names = plans.keySet().toArray(String[]::new);
        this.classes = new MessageDissemination[names.length];
        int index = 0;
        for (MessagePlan own : plans.values()) {
            classes[index] = new MessageDissemination(index, own, setting, queue, population, network, model);
            index++;
        }
    }

    void joined(int id) {
        for (MessageDissemination dissemination : classes) {
            dissemination.joined(id);
        }
    }

    void left(int id) {
        for (MessageDissemination dissemination : classes) {
            dissemination.left(id);
        }
    }

    void linksChanged(int id) {
        for (MessageDissemination dissemination : classes) {
            dissemination.linksChanged(id);
        }
    }

    /** Adds the deliveries of the first class, which is the one that policies score. */
    WiringProblem withDeliveries(WiringProblem problem) {
        return classes[0].withDeliveries(problem);
    }

    /** Handles an event that {@link MessageDissemination#push} or this method has queued. */
    void handle(int code, int value) {
        long now = queue.nowMicros();
        if (code == MessageDissemination.TRANSMIT) {
            transmitMicros = now >= transmitMicros ? SendingModel.IDLE : transmitMicros;
            for (Envelope envelope = model.poll(now); envelope != null; envelope = model.poll(now)) {
                classes[envelope.messageClass()].arrive(envelope);
            }
        } else {
            classes[value / peers].handle(code, value % peers);
        }
        if (model.nextMicros() < transmitMicros) {
            transmitMicros = Math.max(model.nextMicros(), now);
            queue.push(transmitMicros, Events.of(MessageDissemination.TRANSMIT, 0));
        }
    }

    /** Returns the measures, labelled with their classes. It must be called once, at the end of the run. */
    List<Measured> finish() {
        List<Measured> measures = new ArrayList<>();
        for (int i = 0; i < classes.length; i++) {
            for (Measured each : classes[i].log.finish(queue.nowMicros())) {
                measures.add(new Measured(MeasureLabels.labelled(names[i], each.name()), each.at(), each.value()));
            }
        }
        return measures;
    }
}
