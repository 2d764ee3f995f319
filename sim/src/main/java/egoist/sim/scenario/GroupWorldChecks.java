package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Nearest;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnModel;
import egoist.sim.group.internal.Group;
import egoist.sim.group.internal.ListedPeers;
import egoist.sim.group.internal.Membership;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import egoist.sim.sweep.Point;
import egoist.sim.wiring.FixedWirings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks that the groups of a scenario fit its policies and the network of every seed. */
final class GroupWorldChecks {
    /** The maximum number of places to list in a message; with more, none is listed. */
    private static final int MAX_LISTED = 12;

    private final Scenario scenario;
    private final Section section;
    private final Map<String, Section> blocks;
    private final List<Problem> problems = new ArrayList<>();
    private final RoomChecks room;
    /** The places of the peers in all networks of the run; collected only if a group lists its peers. */
    private final Set<Place> places = new HashSet<>();

    private GroupWorldChecks(Scenario scenario, Section section, Point point) {
        this.room = new RoomChecks(scenario, section, point);
        this.scenario = scenario;
        this.section = section;
        this.blocks = section.sections(GroupFormat.KEY);
    }

    static List<Problem> problems(Scenario scenario, Section section, Point point) {
        GroupWorldChecks checks = new GroupWorldChecks(scenario, section, point);
        if (!scenario.groups().isEmpty()) {
            checks.check();
            checks.problems.addAll(checks.room.problems());
        }
        return checks.problems;
    }

    private void check() {
        List<Group> groups = scenario.groups().all();
        if (!scenario.simulated()
                && scenario.game().newcomers() > 0
                && groups.stream().anyMatch(Group::changesLinks)) {
            problems.add(section.section("game")
                    .problem(
                            ConfigCodes.NOT_TOGETHER,
                            "newcomers",
                            "newcomers cannot join groups that set 'policy', 'k' or 'accepts-links'",
                            "to study a few peers with another policy, make them a group with a 'count'"));
        }
        relays();
        try {
            for (int peers : scenario.peers()) {
                for (int replication = 0; replication < scenario.seeds(); replication++) {
                    world(peers, replication);
                }
            }
        } catch (IllegalArgumentException e) {
            problems.add(
                    section.problem(ScenarioCodes.GROUPS_DO_NOT_FIT, GroupFormat.KEY, String.valueOf(e.getMessage())));
            return;
        }
        groups.stream().filter(group -> group.members().listed()).forEach(this::listed);
    }

    /** Rejects policies that route differently, since a path passes through the peers of several groups. */
    private void relays() {
        List<Group> groups = scenario.groups().all();
        boolean inherited = groups.stream().anyMatch(group -> group.policy() == null);
        long limits = Stream.concat(
                        scenario.groups().policies().stream().map(Group.Policy::made),
                        scenario.policies().stream().filter(policy -> inherited).map(Scenario.Chosen::made))
                .map(WiringPolicy::mostRelays)
                .distinct()
                .count();
        if (limits > 1 && !scenario.groups().policies().isEmpty()) {
            problems.add(section.problem(
                    ConfigCodes.NOT_TOGETHER,
                    GroupFormat.KEY,
                    "a policy that limits the relays on a path, such as direct or one-relay, cannot share an overlay"
                            + " with a policy that has another limit or none",
                    "full-mesh has the same links without a limit"));
        }
    }

    private void world(int peers, int replication) {
        SeedStreams seeds = new SeedStreams(scenario.seed()).replication(replication);
        List<Group> groups = scenario.groups().all();
        boolean located = groups.stream().anyMatch(group -> group.members().listed())
                || scenario.groups().policies().stream().anyMatch(policy -> policy.made() instanceof FixedWirings);
        int newcomers = scenario.simulated() ? 0 : scenario.game().newcomers();
        List<Place> where = located ? places(peers, newcomers, seeds) : Collections.nCopies(peers, Place.UNKNOWN);
        if (located) {
            places.addAll(where);
        } else if (replication > 0 && groups.stream().allMatch(group -> group.churn() == null)) {
            return;
        }
        Membership membership = scenario.groups().assign(peers, where::get, seeds);
        if (IntStream.range(0, peers)
                .noneMatch(peer -> groups.get(membership.of(peer)).acceptsLinks())) {
            throw new IllegalArgumentException("none of the " + peers + " peers accepts links, so there is no overlay");
        }
        room.check(membership, peers, replication);
        for (Group group : groups) {
            try {
                models(group, where, replication, seeds);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("group " + group.name() + ": " + e.getMessage(), e);
            }
        }
    }

    private List<Place> places(int peers, int newcomers, SeedStreams seeds) {
        Placement placement = scenario.network().latency().place(peers + newcomers, seeds);
        return IntStream.range(0, peers).mapToObj(placement::place).toList();
    }

    /** Calls a group's policy and churn model as a run would, so that they throw now if they do not fit. */
    private void models(Group group, List<Place> where, int replication, SeedStreams seeds) {
        ChurnModel churn = group.churn();
        if (churn != null && !churn.data().isEmpty()) {
            churn.events(where.size(), scenario.timing().durationMicros(), seeds);
        }
        Group.Policy own = group.policy();
        for (int ofRun : scenario.degrees()) {
            int degree = group.degree(ofRun);
            if (own == null) {
                scenario.policies().forEach(policy -> policy.made().admit(where.size(), degree));
            } else if (own.made() instanceof FixedWirings wirings) {
                List<String> names = where.stream().map(Place::name).toList();
                scenario.metrics()
                        .forEach(metric ->
                                wirings.in(new FixedWirings.Wanted(metric.name(), degree, replication, names)));
            } else {
                own.made().admit(where.size(), degree);
            }
        }
    }

    /** Reports the names and places that match no peer in any network. A region may have none, as a sample can miss it. */
    private void listed(Group group) {
        boolean byName = !group.members().names().isEmpty();
        Set<String> known = new TreeSet<>();
        places.stream().map(Place::name).filter(name -> !name.isEmpty()).forEach(known::add);
        String allowed = known.size() > MAX_LISTED
                ? "the network's names, such as " + known.iterator().next()
                : String.join(", ", known);
        if (!byName && places.stream().anyMatch(place -> !place.region().isEmpty())) {
            known.addAll(Place.REGIONS);
            allowed = String.join(", ", Place.REGIONS) + ", and " + allowed;
        }
        Set<String> keys = known.stream().map(ListedPeers::key).collect(Collectors.toSet());
        int peers = Collections.max(scenario.peers());
        Place any = places.iterator().next();
        ListedPeers ids = new ListedPeers(peers, peer -> any);
        Section block = Objects.requireNonNull(blocks.get(group.name()));
        for (String entry : byName ? group.members().names() : group.members().places()) {
            int[] range = byName ? ids.idRange(entry) : new int[0];
            if (keys.contains(ListedPeers.key(entry))
                    || (range.length > 0 && range[0] <= range[1] && range[1] < peers)) {
                continue;
            }
            List<String> help = new ArrayList<>();
            Nearest.of(entry, known).ifPresent(near -> help.add("did you mean '" + near + "'?"));
            if (byName && Place.REGIONS.contains(ListedPeers.key(entry))) {
                help.add("list a region under 'places'");
            }
            help.add(known.isEmpty() ? "this network has no names or places" : "allowed: " + allowed);
            if (byName && ids.idRange("0").length > 0) {
                help.add("ids run from 0 to " + (peers - 1));
            }
            problems.add(block.problem(
                    ScenarioCodes.NO_SUCH_PLACE,
                    byName ? "names" : "places",
                    (byName ? "there is no peer '" : "no peer is located in '") + entry + "'",
                    help.toArray(String[]::new)));
        }
    }
}
