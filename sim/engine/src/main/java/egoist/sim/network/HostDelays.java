package egoist.sim.network;

import egoist.protocol.parameter.RefusalException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The one-way delays between the real machines of an experiment that is distributed over several machines. These delays
 * come on top of the emulated delays between the peers. Peers are assigned to the machines round-robin by id.
 */
public final class HostDelays {
    /** The key of a scenario that holds the {@link #text}. */
    public static final String KEY = "network.host-delays";

    private static final int MAX_MILLIS = 10_000;

    /** A delay counts as unchanged within this time plus {@link #TOLERANCE}. */
    private static final int TOLERANCE_MICROS = 2000;

    private static final double TOLERANCE = 0.1;

    private final int[][] micros;

    /** Takes a square matrix, which nobody may modify afterwards. */
    public HostDelays(int[][] micros) {
        this.micros = micros;
    }

    /**
     * Parses a matrix in the format that {@link #text} writes.
     *
     * @throws IllegalArgumentException if the text is not such a matrix
     */
    public static HostDelays parse(String text) {
        String[] rows = text.strip().split("\\s*[;\\n]\\s*");
        int[][] micros = new int[rows.length][];
        for (int row = 0; row < rows.length; row++) {
            micros[row] = Arrays.stream(rows[row].split("\\s+"))
                    .mapToInt(HostDelays::micros)
                    .toArray();
            if (micros[row].length != rows.length) {
                throw new RefusalException("row " + (row + 1) + " has " + micros[row].length
                        + " delays, but needs one for each of the " + rows.length + " rows, as in '0 20; 20 0'");
            }
        }
        return new HostDelays(micros);
    }

    private static int micros(String millis) {
        if (!millis.matches("\\d+(\\.\\d+)?") || Double.parseDouble(millis) > MAX_MILLIS) {
            throw new RefusalException("'" + millis + "' is not a delay from 0 to " + MAX_MILLIS
                    + " ms; write rows such as '0 20.5; 20.5 0'");
        }
        return (int) Math.round(1000 * Double.parseDouble(millis));
    }

    public int hosts() {
        return micros.length;
    }

    /** Returns the delay between the hosts of two peers. The first peer of a host has that host's number. */
    public int micros(int from, int to) {
        return micros[from % micros.length][to % micros.length];
    }

    /** Describes the first difference from earlier delays that noise does not explain. */
    public Optional<String> changeSince(HostDelays earlier, IntFunction<String> names) {
        if (earlier.hosts() != hosts()) {
            return Optional.of("there are " + hosts() + " hosts, but were " + earlier.hosts());
        }
        for (int from = 0; from < hosts(); from++) {
            for (int to = 0; to < from; to++) {
                int before = earlier.micros(from, to);
                int now = micros(from, to);
                if (Math.abs(now - before) > TOLERANCE_MICROS + TOLERANCE * before) {
                    return Optional.of("the delay between " + names.apply(to) + " and " + names.apply(from) + " is "
                            + millis(now) + " ms, but was " + millis(before) + " ms");
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the override that gives a scenario these delays. */
    public String override() {
        return KEY + "=" + text();
    }

    /** Returns the rows in milliseconds, separated by semicolons. */
    public String text() {
        return Arrays.stream(micros)
                .map(row -> Arrays.stream(row).mapToObj(HostDelays::millis).collect(Collectors.joining(" ")))
                .collect(Collectors.joining("; "));
    }

    static String millis(int micros) {
        return BigDecimal.valueOf(micros, 3).stripTrailingZeros().toPlainString();
    }
}
