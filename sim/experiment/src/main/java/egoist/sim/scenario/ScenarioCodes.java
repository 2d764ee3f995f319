package egoist.sim.scenario;

import egoist.config.Code;
import egoist.config.ConfigCodes;
import egoist.sim.data.format.FileFormats;
import java.util.ArrayList;
import java.util.List;

/**
 * Defines the error codes of invalid scenario files, {@code E100} and up, each with the explanation that
 * {@code egoist sim explain} prints. It also lists these codes together with the general codes of configuration errors.
 */
public final class ScenarioCodes {
    static final Code TOO_MANY_LINKS = new Code("E101", "more links than there are peers to link to", """
        A peer can link to every other peer once, so k is at most the number of peers minus one. In a grid, the
        k of every run that 'where' keeps must fit its number of peers. The policy full-mesh ignores k, so it may have
        any k. A link that is used both ways counts twice, so such a policy may have twice that k.\
        """);

    static final Code SAME_LABEL = new Code("E102", "two policies, metrics or applications with the same name", """
        Tables and files identify policies by their label, which is the policy's name unless 'as' gives another. Two variants
        of one policy need labels:
            policies:
              - best-response
              - {policy: epsilon-best-response, epsilon: 0.1, as: "BR(0.1)"}
              - {policy: epsilon-best-response, epsilon: 0.2, as: "BR(0.2)"}
        An application that is listed twice needs 'as' too. A metric can be listed once.\
        """);

    static final Code BAD_LABEL = new Code("E103", "invalid label", """
        A label given with 'as' appears in tables and CSV files. It must be 1 to 60 characters on one line, without
        leading or trailing spaces. The label of an application becomes part of the names of its measures, so it has at
        most 40 letters, digits, spaces, '.', '_', '%' or '-'.\
        """);

    static final Code NOTHING_MEASURED = new Code("E104", "no time left for measurements", """
        In mode protocol, observations are made every 'sample' after 'warmup' until 'duration'. The warm-up must end at least one
        sample before the end.\
        """);

    static final Code TOO_MANY_PEERS = new Code("E105", "more peers than the network or the mode has room for", """
        The latency model has a maximum number of peers; a matrix of measurements, for example, has as many rows as hosts were
        measured. Mode protocol takes 65,535 peers, or a million with 'protocol.view: partial'. A message in many pieces allows
        fewer. The limit is given with the error.\
        """);

    static final Code NEEDS_PROTOCOL_MODE = new Code("E106", "a setting that needs mode protocol", """
        In mode game, peers choose their links in turn; there are no messages and no peer leaves. Churn and faults
        need 'mode: protocol', which simulates every join, ping, announcement and departure. A scenario without
        'mode' gets that mode by itself.\
        """);

    static final Code TOO_FAST = new Code("E109", "a speed-up that leaves a period too short", """
        'speed-up' divides periods, but not timeouts, because a round trip takes as long as before. A member must
        answer one ping before the next is due, so 'protocol.ping' divided by the speed-up must be at least
        'protocol.ping-timeout'. Its default shrinks as far as 1s, which allows a speed-up of 35; this allows 70:
            protocol: {ping-timeout: 500ms}
        Every shortened period must also stay within the range of its key.\
        """);

    static final Code NO_ASSERTION = new Code("E107", "invalid line in 'assert'", """
        Each line compares two sums or products of numbers and results of the summary, which are means over the seeds:
            assert: |
              cost.best-response < 0.8 * cost.k-random
              ratio.k-closest > 1.2 where k = 3 and metric = delay
        The results are cost, ratio, rewired, links, efficiency, unreachable and bits. A policy's label follows the
        dot, in double quotes if it contains anything but letters, digits and dashes. A line must be true for every
        metric, n and k that 'where' selects; otherwise the run exits with code 3.
        'where mode = live' selects a mode, and live-ratio(cost).best-response is live divided by simulated.
        A measure of measures.csv is written measure(NAME) or measure(NAME:AT), and must have a value in every seed:
              measure(diameter).best-response <= 8

        A value of an axis follows in brackets. Without a policy, the line must be true under every policy:

            cost[k=8] < 0.9 * cost[k=4]
        A group of peers follows the policy, or replaces it if the line must be true under every policy. Its results
        are those of groups.csv. Settings in which a named group has no peers are skipped:
            path-cost.k-random.adopters < 0.8 * path-cost.k-random.others
            propagation-p90-ms.adopters < propagation-p90-ms.others\
        """);

    static final Code IMPOSSIBLE_COMPARISON = new Code("E114", "a comparison that the run cannot make", """
        'compare' names a result or measure that the run produces, one of the run's axes, and a value of that axis:

            compare: {by: messages-p90-ms, among: messages.forwarding, against: gossip}

        A measure is written NAME or NAME:AT, as in measures.csv. The label of its application precedes it, as in
        large/propagation-p90-ms, unless the labels are compared with 'among: application'. With 'group' or
        'among: group', 'by' is a result in groups.csv. The manual's page on measures says what each one needs.\
        """);

    static final Code IDLE_FAULT = new Code("E108", "a fault that can never happen", """
        A fault names peers by id, from 0 to the number of peers minus one. Its start, 'from', is a virtual time
        before the end of the run:
            faults:
              - {fault: partition, from: 20m, until: 25m, peers: "0-9"}
              - {fault: loss, probability: 0.05}
              - {fault: slow, peers: 10%, by: 200ms}
        A percentage like 10% selects that share of the peers.\
        """);

    static final Code OUT_OF_REACH = new Code("E120", "a policy that is too slow at this size", """
        The policy would need hours to evaluate the wirings of a single decision. The error states which numbers of
        peers and links are feasible. Run it in a separate scenario with fewer peers or links, and compare it there
        with the local search of best-response.\
        """);

    static final Code NO_FAR_END = new Code("E125", "an audit with a metric that it cannot check", """
        The audit 'far-end' asks the other end of a link for its measurement. Both ends measure about the same delay,
        but not the same load or bandwidth, and network coordinates predict only delays. An audit therefore needs
        'metric: delay' and no other metric.\
        """);

    static final Code NO_SUCH_PLACE = new Code("E127", "a region or place without peers", """
        The latency model places peers in the cities of a generated network, or at the sites of a measured one. The
        error lists the allowed names. A region includes all its places:
            applications:
              - {application: propagation, uplinks: "europe 20.7, asia 15.7, Tokyo 100"}\
        """);

    public static final Code TOO_LITTLE_MEMORY = new Code("E126", "more memory needed than the heap has", """
        Before a run starts, Egoist estimates its peak memory, with one simulation running on each thread. In mode
        protocol, a simulation of n peers with k links needs about 17.6 n^2 + n (6000 + 880 k) bytes; links beyond 20 per
        peer need 233 bytes each. Mode game needs about a megabyte, plus n (200 + 18 k) bytes, plus 8 n per epoch. Up to
        4,096 peers, mode game also keeps a table of 4 n^2 bytes per seed and metric. Above
        'game.exact-up-to' peers, mode game needs about n (300 + 50 k) bytes, and at most 1000 n more for its policy.
        Data files add to this. The heap is 60 % of the machine's memory unless you set it. A run that cannot fit is
        rejected. Increase the heap,
            JDK_JAVA_OPTIONS=-Xmx8g egoist sim run FILE
        or run fewer simulations at once (-j 1), fewer peers, or only some seeds (--only 'seed < 5'). --dry-run prints the
        estimate.\
        """);

    static final Code NOT_LIVE = new Code("E128", "a setting that cannot work in mode live", """
        With full views, mode live runs real nodes. They cannot follow a policy that needs knowledge which no node has, they
        cannot measure an emulated bandwidth, and their connections neither reorder nor repeat messages. With partial views,
        each peer has a UDP socket. It cannot be behind a NAT or have a limited rate, it drops repeated datagrams, and a published
        message must fit into one datagram. The error gives the reason. Remove the setting, or remove live from 'mode'.
        'egoist sim list policies NAME' says if a policy cannot run live.\
        """);

    /**
     * The code for a live simulation whose nodes need more threads, descriptors or memory than the process may have.
     */
    public static final Code TOO_MANY_NODES = new Code("E129", "more real nodes than this machine can hold", """
        All nodes of a live simulation run in one process. A node needs about 12 threads, and two more and a file descriptor for each
        connection. A peer with a partial view needs one descriptor and one thread, or two threads with your own policy.
        --dry-run says how many nodes fit. 'ulimit -u' and systemd's TasksMax limit the threads, 'ulimit -Hn' the
        descriptors, and JDK_JAVA_OPTIONS=-Xmx4g sets the heap.\
        """);

    static final Code FIXED_WORKLOAD = new Code("E130", "a setting that the flood workload fixes", """
        'workload: flood' is a benchmark for comparing simulators, with a known number of announcements. It has fixed
        random links drawn from the seed (42 gives the published ones), fixed delays, no churn and no faults. You can
        set peers, k, seeds, seed and the times:
            mode: protocol
            workload: flood
            peers: 1000
            k: 5
            metric: delay
            policies: [k-random]
            seed: 42
            sample: 60s
            warmup: 60s
            duration: 180s
        Floods begin when the warm-up ends. The warm-up must be at least 1s and a multiple of 'sample'.\
        """);

    static final Code BAD_GROUP = new Code("E140", "invalid group", """
        A group has a name and one of share, count, names, places and where:
            groups:
              adopters: {share: 25%, policy: best-response}
              relays: {count: 5, k: 16}
              mine: {names: [0-4, Tokyo]}
              remote: {places: [oceania, Lima], uplink-mbps: 10}
              others: {accepts-links: false}
        'others' has the remaining peers. It can have settings, but none of those five keys.\
        """);

    static final Code GROUPS_DO_NOT_FIT = new Code("E141", "groups that do not fit the network", """
        A peer belongs to one group, so the shares, counts and listed peers together must not exceed the number of
        peers. This must hold for every number of peers, every seed and every combination of swept values. At least
        one peer must accept links, and a group's policy and churn model must support the number of peers.\
        """);

    static final Code NO_ROOM = new Code("E145", "link limits that leave no room for the links", """
        A peer with a link limit ('most-links', 'in-links', or the default of its policy) accepts as many in-links as
        the limit exceeds the links that it opens. A peer with 'accepts-links: false' accepts none. If all peers
        together open more links than that, all are full from the start and no link can move, so every policy would
        give the result of random links. For example, 8 of 40 peers with 'most-links: 6' and k = 4 accept 32 of 80
        links; they need a limit above 12.\
        """);

    static final Code NEEDS_FULL_VIEW = new Code("E160", "a setting that needs full views", """
        With 'protocol.view: partial', a peer knows a small sample of the members and receives no link state. A policy
        that reads all links or all members, audits and false announcements therefore need 'protocol.view: full'.
        In a sweep, 'where' leaves out the runs that cannot work:
            sweep: {protocol.view: [full, partial]}
            where: protocol.view = full or policy != best-response\
        """);

    static final Code NO_SUCH_AXIS = new Code("E110", "a key that cannot be swept", """
        peers, k and metric accept several values directly: 'k: 2..8'. Set the number of seeds with 'seeds', and list
        policies under 'policies'. name, description, compare, assert, sweep and where do not affect the simulation, and
        neither does a key that all modes of the scenario ignore. The name of an axis must differ from the
        columns that identify a simulation: policy, k, n, metric and seed. Rename such an axis:
            sweep:
              share: {key: policies[1].fraction, values: [0.1, 0.2]}\
        """);

    static final Code TOO_MANY_POINTS = new Code("E111", "a sweep with too many points", """
        Every combination of axis values is a separate experiment, with all policies, k, n and seeds. The limit is
        10,000 combinations. Remove some values, or begin with larger steps.\
        """);

    static final Code NO_CONDITION = new Code("E112", "invalid condition", """
        'where' and --only take comparisons joined by 'and' (or a comma) and 'or':
            where: loss < 0.1 and k >= 3 or policy = best-response
        Names are policy, k, n, metric, seed (only for --only) and the axes of the sweep. Operators are = != < <= >
        >=. The operators = and != also accept alternatives, 2|4|8, and ranges, 3..5. Put text with spaces or commas
        in quotes.\
        """);

    /**
     * The error code for a condition that excludes every combination of policy, setting and seed, so that nothing is
     * left to run.
     */
    public static final Code NOTHING_LEFT = new Code("E113", "no combination is left", """
        No combination of axes, n, k, metric and policy satisfies both 'where' and --only, or --shard selects an empty
        part of a sweep that has fewer simulations than parts.\
        """);

    /** The general code for an unusable file, with the formats of measured networks added to its explanation. */
    public static final Code DATA = new Code(
            ConfigCodes.FILE.id(),
            ConfigCodes.FILE.title(),
            ConfigCodes.FILE.explanation().strip() + "\n\n" + formats());

    private ScenarioCodes() {}

    private static String formats() {
        StringBuilder text = new StringBuilder("""
            'egoist sim data FILE' shows how a file of measurements is read. With --out it writes the plain format: n lines of n round
            trips in ms, separated by commas, with nan for pairs that were not measured. These formats are read, with or without gzip:
            """);
        FileFormats.all()
                .forEach(format -> text.append("- ")
                        .append(format.id())
                        .append(format.id().equalsIgnoreCase(format.name()) ? "" : " (" + format.name() + ")")
                        .append(": ")
                        .append(format.describes())
                        .append('\n'));
        return text.append("""
            These settings of the latency or bandwidth model override what the reader detects: format, from, to, value, where, sheet,
            transpose, mirror, paths, unit, kind, missing, names and statistic. 'egoist sim data --help' has examples.

            'egoist sim data FILE --holds links' shows how a file of links is read. Such a file has one of the formats table, json,
            markdown, graphml, gml and adjacency, which has a node and its neighbours in each line.\
            """).toString();
    }

    /** Returns every error code that a scenario can cause. */
    public static List<Code> all() {
        List<Code> all = new ArrayList<>(ConfigCodes.all());
        all.replaceAll(code -> code.id().equals(DATA.id()) ? DATA : code);
        all.addAll(List.of(
                TOO_MANY_LINKS,
                SAME_LABEL,
                BAD_LABEL,
                NOTHING_MEASURED,
                TOO_MANY_PEERS,
                NEEDS_PROTOCOL_MODE,
                NO_ASSERTION,
                IMPOSSIBLE_COMPARISON,
                IDLE_FAULT,
                TOO_FAST,
                OUT_OF_REACH,
                NO_FAR_END,
                TOO_LITTLE_MEMORY,
                NO_SUCH_PLACE,
                NOT_LIVE,
                TOO_MANY_NODES,
                FIXED_WORKLOAD,
                BAD_GROUP,
                GROUPS_DO_NOT_FIT,
                NO_ROOM,
                NEEDS_FULL_VIEW,
                NO_SUCH_AXIS,
                TOO_MANY_POINTS,
                NO_CONDITION,
                NOTHING_LEFT));
        return List.copyOf(all);
    }
}
