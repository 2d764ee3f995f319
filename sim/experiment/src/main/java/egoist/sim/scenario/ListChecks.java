package egoist.sim.scenario;

import egoist.config.KeyPath;
import egoist.config.Nearest;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.sim.fault.FaultModels;
import egoist.sim.group.Group;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.PeerList;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Checks the lists by which a scenario selects the peers of a group or the victims of a fault. Every name, number and
 * region in a list must exist in the simulated network. An error suggests what the user may have meant.
 */
final class ListChecks {
    /** The maximum number of places to list in a message; with more, none is listed. */
    private static final int MAX_LISTED = 12;

    /** The fault parameters whose values are sets of peers. */
    private static final List<String> PEER_SETS = List.of("peers", "to");

    private final Scenario scenario;
    private final Section section;
    private final List<Problem> problems = new ArrayList<>();
    /** The places of the peers in all networks of the run; collected when the first list needs them. */
    private final Set<Place> places = new HashSet<>();

    private ListChecks(Scenario scenario, Section section) {
        this.scenario = scenario;
        this.section = section;
    }

    static List<Problem> problems(Scenario scenario, Section section) {
        ListChecks checks = new ListChecks(scenario, section);
        Map<String, Section> blocks = section.sections(GroupFormat.KEY);
        for (Group group : scenario.groups().all()) {
            if (group.members().listed() && group.members().rows().isEmpty()) {
                checks.group(group.members(), Objects.requireNonNull(blocks.get(group.name())));
            }
        }
        List<Selection> faults = section.selections("faults");
        for (int i = 0; i < faults.size(); i++) {
            for (String key : PEER_SETS) {
                Object text = faults.get(i).values().get(key);
                if (text != null && FaultModels.isList(text.toString())) {
                    checks.fault(text.toString(), i, key);
                }
            }
        }
        return checks.problems;
    }

    private Set<Place> places() {
        if (places.isEmpty()) {
            SeedNetwork.all(scenario)
                    .forEach(network -> IntStream.range(0, network.peers)
                            .mapToObj(network.resolver()::place)
                            .forEach(places::add));
        }
        return places;
    }

    private boolean hasRegions() {
        return places().stream()
                .anyMatch(place -> place.located() || !place.region().isEmpty());
    }

    /** Returns whether a name is that of a node on which no seed places a peer. */
    private boolean isNeverPlaced(String name, PeerResolver peers) {
        String key = PeerResolver.key(name);
        return PeerResolver.number(name) < 0
                && peers.isName(name)
                && peers.peers(name, NumberMeaning.NODES).length == 0
                && places().stream()
                        .noneMatch(place -> PeerResolver.key(place.name()).equals(key));
    }

    /** Reports the names and places that match no peer in any network. A region may have none, as a sample can miss it. */
    private void group(Group.Members members, Section block) {
        boolean byName = !members.names().isEmpty();
        PeerResolver peers = new SeedNetwork(scenario, Collections.max(scenario.peers()), 0).resolver();
        List<String> unknown = byName
                ? new PeerList(members.names(), peers).unknown()
                : members.places().stream()
                        .filter(place -> !peers.isName(place) && !(PeerResolver.isRegion(place) && hasRegions()))
                        .toList();
        for (String entry : byName ? members.names() : members.places()) {
            if (unknown.contains(entry) || isNeverPlaced(entry, peers)) {
                List<String> help = help(entry, peers, !byName, byName);
                problems.add(block.problem(
                        ScenarioCodes.NO_SUCH_PLACE,
                        byName ? "names" : "places",
                        (byName ? "there is no peer '" : "no peer is located in '") + entry + "'",
                        help.toArray(String[]::new)));
            }
        }
    }

    private void fault(String text, int position, String key) {
        for (int count : scenario.peers()) {
            PeerResolver peers = new SeedNetwork(scenario, count, 0).resolverWithGroups();
            PeerList list = FaultModels.listed(text, peers);
            List<String> wrong = new ArrayList<>(list.unknown());
            list.vacant().stream().filter(name -> isNeverPlaced(name, peers)).forEach(wrong::add);
            FaultModels.regions(text, peers).stream()
                    .filter(region -> !hasRegions())
                    .forEach(wrong::add);
            if (!wrong.isEmpty()) {
                List<String> help = new ArrayList<>(help(wrong.get(0), peers, true, true));
                List<String> groups = scenario.groups().names();
                if (wrong.get(0).matches("0?\\.\\d+")) {
                    help.add(0, "write a share as a percentage, such as 30%");
                } else if (text.matches("\\d{1,9}") && Integer.parseInt(text) <= Collections.max(scenario.peers())) {
                    help.add(0, "a number names one peer; for a count, write '" + text + " peers'");
                } else if (!groups.isEmpty()) {
                    help.add(
                            0,
                            Nearest.of(wrong.get(0).replaceFirst("^group ", ""), groups)
                                    .map(near -> "did you mean 'group " + near + "'?")
                                    .orElse("the groups are " + String.join(", ", groups)));
                }
                problems.add(Problem.of(
                        ScenarioCodes.IDLE_FAULT,
                        section.origin("faults", position, key),
                        KeyPath.ROOT.child("faults").child(position).child(key),
                        "there is no peer '" + wrong.get(0) + "' among " + count,
                        help.toArray(String[]::new)));
                return;
            }
        }
    }

    /**
     * Returns hints for an entry that matches no peer.
     *
     * @param regions whether the list allows regions
     * @param numbers whether it allows numbers
     */
    private List<String> help(String entry, PeerResolver peers, boolean regions, boolean numbers) {
        if (peers.isName(entry)) {
            return List.of("the network has this node, but no seed places a peer on it; use more peers");
        }
        Set<String> known = new TreeSet<>();
        places().stream().map(Place::name).filter(name -> !name.isEmpty()).forEach(known::add);
        String allowed = known.size() > MAX_LISTED
                ? "the network's names, such as " + known.iterator().next()
                : String.join(", ", known);
        if (regions && hasRegions()) {
            known.addAll(Place.REGIONS);
            allowed = String.join(", ", Place.REGIONS) + ", and " + allowed;
        }
        List<String> help = new ArrayList<>();
        Nearest.question(entry, known).ifPresent(help::add);
        if (PeerResolver.isRegion(entry)) {
            help.add(
                    regions
                            ? "no node has a known location; give lat and lon in a file NAME.nodes.csv beside the delays"
                            : "list a region under 'places'");
        }
        if (!numbers
                || !entry.matches("[0-9 .-]+")
                || known.stream().anyMatch(name -> PeerResolver.number(name) >= 0)) {
            help.add(known.isEmpty() ? "this network has no names or places" : "allowed: " + allowed);
        }
        if (numbers) {
            int rows = peers.nodes().places().size();
            help.add("ids run from 0 to " + (peers.count() - 1)
                    + (peers.nodes().measured() && rows > peers.count() && known.isEmpty()
                            ? "; for one of the " + rows + " rows of the data, write 'node " + (rows - 1) + "'"
                            : ""));
        }
        return help;
    }
}
