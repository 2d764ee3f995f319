package egoist.node.transport.link;

import egoist.node.runtime.WallClock;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.Hello;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Compares this node's time with the time that another node reports in its handshake. Each node has two clocks that
 * tell the date and time, and either may be wrong. One is the system's wall clock. The other is a <em>steady
 * clock</em>, which copies the wall clock at startup and ignores later changes to it. This node refuses the other node
 * unless at least one clock of each node shows about the same time.
 *
 * @param allowed the difference up to which two clocks agree
 */
public record HelloClocks(WallClock clock, Duration allowed) {
    /** How far ahead of its own time a node accepts a timestamp. */
    private static final long DAY_MICROS = TimeUnit.DAYS.toMicros(1);

    /** Returns a hello with this node's clocks. */
    public Hello.Builder hello() {
        return Hello.newBuilder()
                .setWallMillis(clock.comparedMillis())
                .setClockMillis(clock.wallMillis())
                .setSteadyMillis(clock.steadyMillis());
    }

    /** Returns why the other node is refused if no pair of clocks agrees. */
    public Optional<String> refusal(Hello hello) {
        clock.compare(hello.getWallMillis());
        long skew = Math.min(distance(hello, clock.steadyMillis()), distance(hello, clock.wallMillis()));
        return skew > allowed.toMillis() ? Optional.of("clocks differ by " + skew / 1000 + " s") : Optional.empty();
    }

    /** Returns whether a node that starts with this time would be refused. */
    boolean refuses(long wallMillis) {
        return Math.min(Math.abs(wallMillis - clock.steadyMillis()), Math.abs(wallMillis - clock.wallMillis()))
                > allowed.toMillis();
    }

    /**
     * Notes whether the clocks of a verified member show that this node uses or holds timestamps from a wrong clock.
     */
    public void met(Hello hello, KnownNode member, Directory directory) {
        long wall = clock.wallMillis();
        long latestMillis = clocks(hello).reduce(wall, Math::max);
        long latest = Math.max(TimeUnit.MILLISECONDS.toMicros(latestMillis), member.issuedMicros());
        boolean uses = clock.micros() - latest > DAY_MICROS - TimeUnit.MICROSECONDS.convert(allowed);
        // A record that was accepted under a wrong clock would keep out the current one of its node.
        boolean holds = Stream.concat(Stream.of(directory.self()), directory.others().stream())
                .anyMatch(node -> node.issuedMicros() - latest > DAY_MICROS);
        clock.evidence().sawAhead(hello.getWallMillis() - clock.steadyMillis());
        clock.evidence().met((uses || holds) && distance(hello, wall) <= allowed.toMillis());
    }

    private static long distance(Hello hello, long millis) {
        return clocks(hello).map(theirs -> Math.abs(theirs - millis)).min().orElse(Long.MAX_VALUE);
    }

    private static LongStream clocks(Hello hello) {
        return LongStream.of(hello.getWallMillis(), hello.getClockMillis(), hello.getSteadyMillis());
    }
}
