package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.KeyPath;
import egoist.config.Nearest;
import egoist.config.Origin;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.protocol.metric.Metric;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.application.graph.Eclipse;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.NodeChurn;
import egoist.sim.group.Group;
import egoist.sim.messages.MessageLoad;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.NodePreference;
import egoist.sim.network.PeerWeights;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.model.Stakes;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.random.SeedStreams;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks, before an experiment starts, that its data files have values for every simulated machine on which a peer will
 * be placed. Such files give, for example, the machines' processor loads, bandwidths or online periods. Peers are
 * placed on machines at random, so the check is repeated for each of the experiment's random seeds.
 *
 * <p>Some settings refer to a geographic region or to a group of peers by name. This class also checks that those
 * regions and groups exist.
 */
final class DataCoverageChecks {
    /** The maximum number of places to list in a message; with more, none is listed. */
    private static final int MAX_LISTED = 12;

    private final Scenario scenario;
    private final Point point;
    private final SeedStreams seeds;

    DataCoverageChecks(Scenario scenario, Point point) {
        this.scenario = scenario;
        this.point = point;
        this.seeds = new SeedStreams(scenario.seed());
    }

    /**
     * Returns the errors found. The checked files also include those with the weights of destinations, and those that
     * prescribe the peers' links.
     *
     * @param section the parsed scenario, which gives the position of each error
     */
    List<Problem> problems(Section section) {
        List<Problem> problems = new ArrayList<>();
        NetworkModels network = scenario.network();
        boolean game = !scenario.simulated();
        int newcomers = game ? scenario.game().newcomers() : 0;
        if (!network.load().data().isEmpty()) {
            check(section.section("network"), "load", problems, instance -> {
                Placement placement = network.latency().place(instance.peers + newcomers, instance.seeds);
                network.load().start(placement, instance.seeds);
            });
        }
        if (!network.bandwidth().data().isEmpty()) {
            check(section.section("network"), "bandwidth", problems, instance -> {
                Placement placement = network.latency().place(instance.peers + newcomers, instance.seeds);
                network.bandwidth().start(placement, instance.seeds);
            });
        }
        check(section, "preferences", problems, instance -> {
            Preference preference = scenario.preference();
            if (preference instanceof NodePreference table) {
                preference = table.placed(instance.resolver(), instance.seeds);
            } else if (preference instanceof Stakes stakes) {
                preference = stakes.placed(instance.resolver(), instance.seeds);
            }
            int peers = instance.peers;
            int[] members = IntStream.range(0, peers).toArray();
            preference.weights(peers - 1, members, peers);
        });
        ChurnModel churn = scenario.churn();
        if (!game && !churn.data().isEmpty()) {
            long untilMicros = scenario.timing().durationMicros();
            check(
                    section,
                    "churn",
                    problems,
                    instance -> followers(instance, group -> group.churn() == null)
                            .ifPresent(members -> NodeChurn.on(churn, instance.resolverForChurn(), members)
                                    .events(instance.peers, untilMicros, instance.seeds)));
        }
        for (int i = 0; i < scenario.applications().size(); i++) {
            if (scenario.applications().get(i) instanceof Propagation propagation) {
                int application = i;
                if (!propagation.without().isEmpty()) {
                    group(Propagation.WITHOUT, propagation.without(), section, i, problems);
                    survivors(propagation.without(), section.item("applications", i), problems);
                }
                propagation
                        .sending()
                        .places()
                        .forEach((key, named) -> rates(
                                named,
                                section.origin("applications", application, key),
                                KeyPath.ROOT
                                        .child("applications")
                                        .child(application)
                                        .child(key),
                                problems));
            } else if (scenario.applications().get(i) instanceof Eclipse eclipse) {
                group(Eclipse.GROUP, eclipse.group(), section, i, problems);
            }
        }
        if (scenario.publishes()) {
            scenario.messages()
                    .sending()
                    .places()
                    .forEach((key, named) -> rates(
                            named,
                            section.section(MessageLoad.KEY).origin(key),
                            KeyPath.ROOT.child(MessageLoad.KEY).child(key),
                            problems));
        }
        if (scenario.where() == Condition.ALL) {
            for (int i = 0; i < scenario.policies().size(); i++) {
                if (PolicyDecorator.unwrap(scenario.policies().get(i).made()) instanceof LinksFromFile wirings) {
                    wirings(wirings, section, i, problems);
                }
            }
        }
        return problems;
    }

    /**
     * Checks that the regions and places in a list of uplink or downlink rates exist. A region may have no peers, since a small
     * sample can miss it.
     */
    private void rates(List<String> named, Origin origin, KeyPath path, List<Problem> problems) {
        if (named.isEmpty()) {
            return;
        }
        Set<Place> places = new HashSet<>();
        for (int peers : scenario.peers()) {
            for (int replication = 0; replication < scenario.seeds(); replication++) {
                Placement placement = scenario.network().latency().place(peers, seeds.replication(replication));
                IntStream.range(0, peers).mapToObj(placement::place).forEach(places::add);
            }
        }
        Set<String> known = new TreeSet<>();
        places.stream()
                .flatMap(place -> Stream.of(place.name(), place.site()))
                .filter(name -> !name.isEmpty())
                .forEach(known::add);
        String allowed = known.size() > MAX_LISTED ? "the places of the network" : String.join(", ", known);
        if (places.stream().anyMatch(place -> !place.region().isEmpty())) {
            known.addAll(Place.REGIONS);
            allowed = String.join(", ", Place.REGIONS) + ", and " + allowed;
        }
        for (String name : named) {
            if (!known.contains(name)) {
                List<String> help = new ArrayList<>();
                Nearest.question(name, known).ifPresent(help::add);
                if (name.contains(",")) {
                    help.add("give each name a rate in Mbit/s: europe 20.7, asia 15.7");
                }
                help.add(known.isEmpty() ? "this network has no locations for its peers" : "allowed: " + allowed);
                problems.add(Problem.of(
                        ScenarioCodes.NO_SUCH_PLACE,
                        origin,
                        path,
                        "no peer is located in '" + name + "'",
                        help.toArray(String[]::new)));
            }
        }
    }

    /** Checks that some peer with a weight is left to publish a message if a group fails. */
    private void survivors(String failed, Section application, List<Problem> problems) {
        check(application, Propagation.WITHOUT, problems, network -> {
            if (!problems.isEmpty()) {
                return;
            }
            double[] stakes = scenario.preference() instanceof Stakes given
                    ? PeerWeights.byPeer(given.placed(network.resolver(), network.seeds))
                    : new double[0];
            if (followers(network, group -> !group.name().equals(failed))
                    .filter(rest -> rest.stream().noneMatch(peer -> stakes.length == 0 || stakes[peer] > 0))
                    .isPresent()) {
                throw new RefusalException("without the group '" + failed + "', no "
                        + (stakes.length == 0 ? "peer" : "stake") + " is left");
            }
        });
    }

    /** Checks that the group which a key of an application names exists. */
    private void group(String key, String group, Section section, int application, List<Problem> problems) {
        List<String> names = scenario.groups().names();
        if (!names.contains(group)) {
            List<String> help = new ArrayList<>();
            Nearest.question(group, names).ifPresent(help::add);
            help.add(names.isEmpty() ? "declare it under 'groups'" : "there are " + String.join(", ", names));
            Section item = section.item("applications", application);
            String[] lines = help.toArray(String[]::new);
            problems.add(
                    item.origin(key).isDefault()
                            ? item.blockProblem(
                                    ScenarioCodes.BAD_GROUP,
                                    "eclipse needs a group '" + group + "', or the name of another in 'group'",
                                    lines)
                            : item.problem(ScenarioCodes.BAD_GROUP, key, "there is no group '" + group + "'", lines));
        }
    }

    /**
     * Checks that a file of fixed links has valid links for the network of every seed and number of peers in the run.
     */
    private void wirings(LinksFromFile wirings, Section section, int policy, List<Problem> problems) {
        try {
            SeedNetwork.all(scenario)
                    .forEach(network -> followers(network, group -> group.policy() == null)
                            .ifPresent(members -> {
                                for (Scenario.Chosen<Metric> metric : scenario.metrics()) {
                                    for (int degree : scenario.degrees()) {
                                        wirings.in(network.links(metric.name(), degree, point, members));
                                    }
                                }
                            }));
        } catch (IllegalArgumentException e) {
            RefusalException.rethrowIfBug(e);
            problems.add(Problem.of(
                    ConfigCodes.NOT_TOGETHER,
                    section.origin("policies", policy),
                    KeyPath.ROOT.child("policies").child(policy),
                    String.valueOf(e.getMessage())));
        }
    }

    /** Returns the peers whose group passes a test; empty if the groups do not fit, which their own check reports. */
    private static Optional<BitSet> followers(SeedNetwork network, Predicate<Group> test) {
        try {
            return Optional.of(network.peersWith(test));
        } catch (IllegalArgumentException e) {
            RefusalException.rethrowIfBug(e);
            return Optional.empty();
        }
    }

    /** Calls a model in each network as a run would, to find out whether the model fails. */
    private void check(Section section, String key, List<Problem> problems, Consumer<SeedNetwork> attempt) {
        try {
            SeedNetwork.all(scenario).forEach(attempt);
        } catch (IllegalArgumentException e) {
            RefusalException.rethrowIfBug(e);
            problems.add(section.problem(ConfigCodes.NOT_TOGETHER, key, String.valueOf(e.getMessage())));
        }
    }
}
