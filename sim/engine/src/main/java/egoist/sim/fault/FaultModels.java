package egoist.sim.fault;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.sim.fault.Faults.Cut;
import egoist.sim.fault.Faults.Drift;
import egoist.sim.fault.Faults.Duplicate;
import egoist.sim.fault.Faults.Hidden;
import egoist.sim.fault.Faults.Loss;
import egoist.sim.fault.Faults.None;
import egoist.sim.fault.Faults.Partition;
import egoist.sim.fault.Faults.Pause;
import egoist.sim.fault.Faults.Reorder;
import egoist.sim.fault.Faults.Slow;
import egoist.sim.network.PeerList;
import egoist.sim.network.PeerResolver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the faults that a scenario can inject into a simulation, such as packet loss, partitions and crashes, with
 * their names and parameters. It also resolves which peers a fault affects in a given network.
 */
public final class FaultModels {
    private static final String LATEST = "10000d";
    private static final Pattern BUSIEST = Pattern.compile("(?i)busiest +(?:(\\d{1,9})|(\\d.*(?:%|peer).*))");

    private FaultModels() {}

    /** Returns a new registry of all faults. The first entry is the default. */
    public static Registry<Fault> registry() {
        return new Registry<Fault>("fault")
                .add("none", "no fault", List.of(), p -> new None(new Window(0, 0)))
                .add(
                        "loss",
                        "messages are lost",
                        parameters(
                                peers("peers", "the senders affected"),
                                peers("to", "the receivers affected"),
                                Parameter.number("probability", 0.1, 0, 1, "share of messages lost")),
                        p -> new Loss(Window.of(p), set(p, "peers"), set(p, "to"), p.number("probability")))
                .add(
                        "partition",
                        "all messages between some peers and the rest are lost",
                        parameters(peers("peers", "the peers on one side")),
                        p -> new Partition(Window.of(p), set(p, "peers")))
                .add(
                        "cut",
                        "all messages from some peers to others are lost, in that direction only",
                        parameters(peers("peers", "the senders affected"), peers("to", "the receivers affected")),
                        p -> new Cut(Window.of(p), set(p, "peers"), set(p, "to")))
                .add(
                        "slow",
                        "messages to and from some peers take longer",
                        parameters(
                                peers("peers", "the slow peers"),
                                Parameter.duration("by", "300ms", "1us", "1h", "added to each message's delay")),
                        p -> new Slow(Window.of(p), set(p, "peers"), p.micros("by")))
                .add(
                        "reorder",
                        "messages overtake each other",
                        parameters(
                                peers("peers", "the senders affected"),
                                Parameter.number("probability", 0.5, 0, 1, "share of messages delayed"),
                                Parameter.duration("by", "500ms", "1us", "1h", "maximum extra delay")),
                        p -> new Reorder(Window.of(p), set(p, "peers"), p.number("probability"), p.micros("by")))
                .add(
                        "duplicate",
                        "messages arrive twice",
                        parameters(
                                peers("peers", "the senders affected"),
                                Parameter.number("probability", 0.2, 0, 1, "share of messages duplicated"),
                                Parameter.duration(
                                        "by", "500ms", "0s", "1h", "maximum time between a message and its duplicate")),
                        p -> new Duplicate(Window.of(p), set(p, "peers"), p.number("probability"), p.micros("by")))
                .add(
                        "pause",
                        "some peers freeze, then process the messages and timers that they missed",
                        parameters(peers("peers", "the paused peers")),
                        p -> new Pause(Window.of(p), set(p, "peers")))
                .add(
                        "drift",
                        "clocks run fast or slow, and keep the accumulated offset afterwards",
                        parameters(
                                peers("peers", "the peers whose clocks drift"),
                                Parameter.integer(
                                        "ppm",
                                        200,
                                        -200_000,
                                        200_000,
                                        "clock error in parts per million; negative for a slow clock")),
                        p -> new Drift(Window.of(p), set(p, "peers"), p.integer("ppm")))
                .add(
                        "hidden",
                        "some peers are behind NAT: they exchange messages with the other peers, but not with each other",
                        parameters(peers("peers", "the peers behind NAT")),
                        p -> new Hidden(Window.of(p), set(p, "peers")))
                .add(
                        "crash",
                        "some peers stop without notice, and rejoin with fresh state when the fault ends",
                        parameters(
                                peers(
                                        "peers",
                                        "the peers that crash, where 'busiest 10%' or 'busiest 3' means those with the most links at that moment")),
                        FaultModels::crash);
    }

    /** Returns a fault as it affects the peers of one network, among which a seed draws its shares. */
    public static Fault on(Fault fault, PeerResolver peers, long seed) {
        return on(fault instanceof Timed timed ? timed.with(set -> set.drawnBy(seed)) : fault, peers);
    }

    /** Returns a fault as it affects the peers of one network. */
    public static Fault on(Fault fault, PeerResolver peers) {
        return (fault instanceof Timed timed ? timed.with(set -> set.on(peers)) : fault).among(peers.count());
    }

    /** Returns whether the value of a parameter such as {@code peers} lists its peers, unlike {@code all} or a share. */
    public static boolean isList(String text) {
        return !BUSIEST.matcher(text).matches() && PeerSet.withNames(text).isListed();
    }

    /** Returns the values of a fault's parameters that list their peers. */
    public static List<String> lists(Fault fault) {
        return sets(fault).stream()
                .filter(PeerSet::isListed)
                .map(PeerSet::toString)
                .toList();
    }

    /**
     * Returns why a fault has no effect among the given number of peers, for example because its percentage rounds to
     * no peer. An explicit 0 % is intended, and is not reported.
     */
    public static Optional<String> whyIdle(Fault fault, int peers) {
        for (PeerSet asked : sets(fault)) {
            if (asked.isDrawn() || asked.isAll()) {
                long count = asked.sizeAmong(peers);
                if (count == 0) {
                    return Optional.of(asked + " selects none of the " + peers + " peers");
                }
                if (count == peers && fault instanceof Partition) {
                    return Optional.of("all " + peers + " peers are on one side");
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether a fault has no effect while only the given peers are online. */
    public static boolean sparesAll(Fault fault, int[] online) {
        return sets(fault).stream()
                .anyMatch(set -> Arrays.stream(online).noneMatch(set::contains)
                        || (fault instanceof Partition && Arrays.stream(online).allMatch(set::contains)));
    }

    /**
     * Returns how many of a fault's parameters select random peers without a suffix such as {@code /2}. All such
     * parameters select the same peers.
     */
    public static long commonDraws(Fault fault) {
        return sets(fault).stream()
                .filter(set ->
                        !fault.readsLinks() && set.isDrawn() && !set.toString().contains("/"))
                .count();
    }

    /**
     * Returns the sets of peers of a fault, starting with {@code peers}. A crash selects its peers only when it starts.
     */
    public static List<PeerSet> sets(Fault fault) {
        List<PeerSet> sets = new ArrayList<>();
        if (fault instanceof Timed timed) {
            timed.with(set -> {
                sets.add(set);
                return set;
            });
        }
        return sets;
    }

    /** Returns the nodes and peers that the value of such a parameter lists. */
    public static PeerList listed(String text, PeerResolver peers) {
        return new PeerList(PeerSet.withNames(text).entries(peers), peers);
    }

    /** Returns the regions that the value of such a parameter lists. */
    public static List<String> regions(String text, PeerResolver peers) {
        return PeerSet.withNames(text).regions(peers);
    }

    private static List<Parameter> parameters(Parameter... own) {
        List<Parameter> parameters = new ArrayList<>();
        parameters.add(Parameter.duration("from", "0s", "0s", LATEST, "when the fault starts"));
        parameters.add(Parameter.duration("until", LATEST, "0s", LATEST, "when the fault ends"));
        parameters.addAll(List.of(own));
        return parameters;
    }

    private static Parameter peers(String name, String description) {
        return new Parameter(
                name,
                Parameter.Kind.TEXT,
                "all",
                0,
                Integer.MAX_VALUE,
                List.of(Parameter.PERCENT),
                description
                        + ": all, a share like 10%, a count like '5 peers', or groups, nodes, regions and ranges like Paris,asia,20-29");
    }

    private static Fault crash(Parameters parameters) {
        Matcher busiest = BUSIEST.matcher(parameters.text("peers"));
        if (!busiest.matches()) {
            return new Crash(Window.of(parameters), set(parameters, "peers"), false);
        }
        PeerSet amount = parse(busiest.group(1) == null ? busiest.group(2) : busiest.group(1) + " peers", "peers");
        if (amount.isListed()) {
            throw new RefusalException("'peers': after 'busiest', write a share like 10%, or a count like 3");
        }
        return new Crash(Window.of(parameters), amount, true);
    }

    private static PeerSet set(Parameters parameters, String name) {
        String text = parameters.text(name);
        if (BUSIEST.matcher(text).matches()) {
            throw new RefusalException(
                    "'" + name
                            + "': only the fault 'crash' can select the busiest peers; write a share like 10%, or list the peers");
        }
        return parse(text, name);
    }

    private static PeerSet parse(String text, String name) {
        try {
            return PeerSet.withNames(text);
        } catch (RefusalException e) {
            throw new RefusalException("'" + name + "': " + e.getMessage(), e);
        }
    }
}
