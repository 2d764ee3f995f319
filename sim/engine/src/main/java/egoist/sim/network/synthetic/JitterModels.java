package egoist.sim.network.synthetic;

import egoist.protocol.parameter.Registry;
import egoist.sim.network.JitterModel;
import java.util.List;

/**
 * Lists the jitter models that a scenario file can select by name, with their settings. A jitter model decides how the
 * delays between simulated peers vary over time.
 */
public final class JitterModels {
    private JitterModels() {}

    /** Returns a new registry of all jitter models; the default comes first. */
    public static Registry<JitterModel> registry() {
        return new Registry<JitterModel>("jitter model")
                .add("none", "delays never change", List.of(), parameters -> seeds -> new Constant())
                .add(
                        "heavy-tailed",
                        "mostly small but occasionally large changes of delay, route shifts, and queueing delay"
                                + " per message",
                        HeavyTailedJitter.PARAMETERS,
                        HeavyTailedJitter::new);
    }

    /** The jitter of the model {@code none}, which leaves every delay unchanged. */
    private record Constant() implements JitterModel.Jitter {
        @Override
        public int linkMicros(int baseMicros, int from, int to, long atMicros) {
            return baseMicros;
        }

        @Override
        public boolean changes() {
            return false;
        }

        @Override
        public boolean delaysMessages() {
            return false;
        }

        @Override
        public int messageMicros(int linkMicros, int from, int to, long atMicros) {
            return linkMicros;
        }
    }
}
