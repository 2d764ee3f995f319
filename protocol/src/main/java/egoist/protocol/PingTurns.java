package egoist.protocol;

import java.util.random.RandomGenerator;

/** Whose turn it is to be pinged: in each tick that of one slice of the id space. So no ping times are stored. */
final class PingTurns {
    private static final long MAX_TICK_MICROS = 1_000_000;
    private static final long MIN_TICK_MICROS = 10_000;
    private static final int MARGIN_TICKS = 2;

    /** Greatest number of members pinged in a period, 0 for all. */
    private final int limit;

    private final long tickMicros;
    private final int timeoutTicks;
    private final int mostPatience;
    private final int ticksPerPeriod;
    /** The slice of tick 0. */
    private final int phase;
    /** Number of ids at each of the last ticks, to find their slices again. */
    private final int[] idsThen;

    PingTurns(PeerConfig.Probing config, RandomGenerator random) {
        this.limit = config.limit();
        this.tickMicros = Math.max(MIN_TICK_MICROS, Math.min(MAX_TICK_MICROS, config.timeoutMicros() / 3));
        this.ticksPerPeriod = (int) Math.max(1, config.periodMicros() / tickMicros);
        this.timeoutTicks = (int) (config.timeoutMicros() / tickMicros);
        int room = (ticksPerPeriod - MARGIN_TICKS) / timeoutTicks;
        this.mostPatience =
                config.periodMicros() == 0 ? config.patience() : Math.max(1, Math.min(config.patience(), room));
        this.phase = random.nextInt(ticksPerPeriod);
        this.idsThen = new int[waitTicks(mostPatience)];
    }

    long tickMicros() {
        return tickMicros;
    }

    /** The greatest patience for which pings are judged before the same members are pinged again. */
    int mostPatience() {
        return mostPatience;
    }

    /** After so many ticks a slice is judged. */
    int waitTicks(int patience) {
        return patience * timeoutTicks + MARGIN_TICKS;
    }

    /** A tick's share of so many pings a second; at least one. */
    int inTick(int perSecond) {
        return (int) Math.max(1, perSecond * tickMicros / MAX_TICK_MICROS);
    }

    /** Whether a tick has that place in its period, counted cyclically. */
    boolean isInPeriod(long tick, int place) {
        return tick % ticksPerPeriod == place % ticksPerPeriod;
    }

    /** Whether it takes more than a period to ping so many ids. */
    boolean takesLonger(int ids) {
        return slices(ids) > ticksPerPeriod;
    }

    private long slices(int ids) {
        int rounds = limit == 0 ? 1 : Math.max(1, (ids + limit - 1) / limit);
        return (long) ticksPerPeriod * rounds;
    }

    /** A tick begins while there are so many ids. */
    void begin(long tick, int ids) {
        idsThen[(int) (tick % idsThen.length)] = ids;
    }

    /** Number of ids at one of the last ticks. */
    int ids(long tick) {
        return idsThen[(int) (tick % idsThen.length)];
    }

    /** The first id of a tick's slice. */
    int first(long tick) {
        return start(tick, 0);
    }

    /** One more than the last id of a tick's slice. */
    int end(long tick) {
        return start(tick, 1);
    }

    private int start(long tick, int further) {
        int ids = ids(tick);
        long slices = slices(ids);
        return (int) (((tick + phase) % slices + further) * ids / slices);
    }

    /** How many times all ids have had their turn. */
    long rotation(long tick) {
        return (tick + phase) / slices(ids(tick));
    }
}
