package egoist.sim.scenario;

import egoist.config.GivenSetting;
import egoist.config.Setting;
import egoist.protocol.parameter.Durations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes sure that an experiment measures its injected faults and the recovery from them. If a fault would begin during
 * the warm-up, when nothing is measured, this class shortens the warm-up. If a simulation would end too soon after a
 * fault, this class lengthens the simulation. Only defaults change, never a value that the user has set. All
 * simulations of the experiment get the same defaults, because averages over different periods cannot be compared.
 *
 * <p>This class runs after {@link FittedDefaults}, which adjusts defaults for other reasons. All times are in
 * microseconds, before the setting {@code speed-up} is applied.
 */
final class RunLengths {
    private static final String WARMUP = "warmup";
    private static final String DURATION = "duration";

    /** A default duration is kept if it leaves this long for the recovery from each fault. */
    private static final long RECOVERY = Durations.micros("10m");

    private static final long EXTENSION = Durations.micros("1h");

    /** A run does not wait for the end of a long fault that is this late, because such an {@code until} often means "never". */
    private static final long LASTING = Durations.micros("1d");

    private record Period(long warmup, long duration) {
        Period including(Period other) {
            return new Period(Math.min(warmup, other.warmup), Math.max(duration, other.duration));
        }
    }

    /** Points share a period unless the sweep gives them different warm-ups or durations. */
    private final Map<Map<String, Long>, Period> byGivenTimes = new HashMap<>();

    private final Sweep sweep;

    RunLengths(Sweep sweep) {
        this.sweep = sweep;
        sweep.scenarios().values().stream()
                .filter(RunLengths::isTimed)
                .forEach(scenario -> byGivenTimes.merge(givenTimes(scenario), needed(scenario), Period::including));
    }

    /** Returns whether no point needs other defaults. */
    boolean areFitted() {
        return sweep.scenarios().values().stream().map(this::changes).allMatch(List::isEmpty);
    }

    /** Returns the defaults with which a scenario of the sweep must be read again. */
    List<GivenSetting> changes(Scenario scenario) {
        List<GivenSetting> changes = new ArrayList<>();
        Map<String, Long> given = givenTimes(scenario);
        Period period = byGivenTimes.get(given);
        if (period == null || !isTimed(scenario)) {
            return changes;
        }
        // The warm-up of a flood must end at one of its own samples.
        if (!given.containsKey(WARMUP) && period.warmup != time(scenario, WARMUP) && !scenario.floods()) {
            changes.add(GivenSetting.fitted(WARMUP, Durations.text(period.warmup)));
        }
        // A shorter warm-up must not undo the duration that was fitted to the longer one.
        boolean wasFitted = !changes.isEmpty()
                && scenario.settings().stream()
                        .anyMatch(each ->
                                each.path().equals(DURATION) && each.origin().isFitted());
        if (!given.containsKey(DURATION) && (period.duration != time(scenario, DURATION) || wasFitted)) {
            changes.add(GivenSetting.fitted(DURATION, Durations.text(period.duration)));
        }
        return changes;
    }

    private static Period needed(Scenario scenario) {
        long warmup = time(scenario, WARMUP);
        long duration = time(scenario, DURATION);
        Period needed = new Period(warmup, duration);
        for (int i = 0; scenario.simulated() && i < scenario.faults().size(); i++) {
            String prefix = "faults[" + i + "].";
            if (!scenario.setting(prefix + "from").isEmpty()) {
                long from = time(scenario, prefix + "from");
                long until = time(scenario, prefix + "until");
                boolean lasts = until >= LASTING && until - from >= Math.min(from, LASTING);
                long last = lasts ? from : until;
                needed = needed.including(new Period(
                        hides(warmup, from, until) ? from : warmup,
                        last + RECOVERY > duration ? last + EXTENSION : duration));
            }
        }
        return needed;
    }

    /** Returns whether a warm-up hides the start of a fault, or all of one that is there from the beginning. */
    static boolean hides(long warmup, long from, long until) {
        return from < Math.min(warmup, until) && (from > 0 || until <= warmup);
    }

    private static boolean isTimed(Scenario scenario) {
        return scenario.simulated() || scenario.publishes();
    }

    private static Map<String, Long> givenTimes(Scenario scenario) {
        Map<String, Long> given = new HashMap<>();
        for (Setting setting : scenario.settings()) {
            if (List.of(WARMUP, DURATION).contains(setting.path())
                    && !setting.origin().isDefault()) {
                given.put(setting.path(), Durations.micros(setting.value()));
            }
        }
        return given;
    }

    private static long time(Scenario scenario, String path) {
        return Durations.micros(scenario.setting(path));
    }
}
