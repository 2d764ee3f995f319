package egoist.sim.scenario;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.fault.FaultModels;
import egoist.sim.group.Group;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.NodePreference;
import egoist.sim.network.PeerList;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Placement;
import egoist.sim.network.model.Stakes;
import egoist.sim.policy.LinkRequest;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Warns the user if a name or number in an experiment's configuration or data files may select other peers than
 * intended. For example, an experiment can place its simulated peers on machines whose measured delays are given as a
 * matrix. The number 7 could then mean either the peer with id 7 or the machine in row 7. The warning says which
 * meaning was used. This class also warns if the user names a machine on which no peer is placed.
 */
public final class PeerNotes {
    /**
     * With one seed, node numbers may equal peer ids, or every listed node may have a peer, by chance. With several,
     * hardly.
     */
    private static final int MAX_SEEDS = 5;

    private final Scenario scenario;
    private final Point point;
    /** The first note on each subject. */
    private final Map<String, String> notes = new LinkedHashMap<>();

    private PeerNotes(Scenario scenario, Point point) {
        this.scenario = scenario;
        this.point = point;
    }

    /** Returns the distinct notes of all points of a sweep. */
    public static List<String> of(Sweep sweep) {
        return sweep.scenarios().entrySet().stream()
                .flatMap(at -> of(at.getValue(), at.getKey()).stream())
                .distinct()
                .toList();
    }

    static List<String> of(Scenario scenario, Point point) {
        List<String> all = new ArrayList<>();
        for (int peers : scenario.peers()) {
            PeerNotes notes = new PeerNotes(scenario, point);
            SeedNetwork.of(scenario, peers).limit(MAX_SEEDS).forEach(notes::examine);
            all.addAll(notes.notes.values());
        }
        return all.stream().distinct().toList();
    }

    private void add(String subject, Optional<String> note) {
        note.ifPresent(text -> notes.putIfAbsent(subject, text));
    }

    private void examine(SeedNetwork network) {
        for (Scenario.Chosen<WiringPolicy> policy : scenario.policies()) {
            links(policy.label(), policy.made(), group -> group.policy() == null, 0, network);
        }
        weights(network);
        for (Group group : scenario.groups().all()) {
            group(group, network);
        }
        for (int fault = 0; fault < scenario.faults().size(); fault++) {
            String subject = "faults[" + fault + "]";
            for (String text : FaultModels.lists(scenario.faults().get(fault))) {
                PeerResolver peers = network.resolverWithGroups();
                list(subject, FaultModels.listed(text, peers), network);
                for (String name : text.strip().split(" *, *", -1)) {
                    if (scenario.groups().names().contains(name)
                            && peers.group(name).isEmpty()) {
                        notes.putIfAbsent(
                                subject + name,
                                subject + ": '" + name + "' means the node or region; for the group, write 'group "
                                        + name + "'");
                    }
                }
                regions(subject, FaultModels.regions(text, network.resolver()), network);
            }
        }
        scenario.applications().stream()
                .filter(Propagation.class::isInstance)
                .flatMap(application -> ((Propagation) application).sending().places().entrySet().stream())
                .forEach(named -> regions("'" + named.getKey() + "'", named.getValue(), network));
        if (scenario.publishes()) {
            scenario.messages()
                    .sending()
                    .places()
                    .forEach((key, named) -> regions("'messages." + key + "'", named, network));
        }
    }

    private void group(Group group, SeedNetwork network) {
        String subject = "group " + group.name();
        if (!group.members().names().isEmpty()) {
            list(subject, new PeerList(group.members().names(), network.resolver()), network);
        }
        List<String> places = group.members().places();
        regions(subject, places, network);
        if (places.stream().anyMatch(place -> PeerResolver.number(place) >= 0)) {
            numbers(subject, network.resolver().ambiguity(places, NumberMeaning.NODES));
        }
        Predicate<Group> own = other -> other.name().equals(group.name());
        Group.Policy policy = group.policy();
        if (policy != null) {
            links("the policy of " + subject, policy.made(), own, group.degree(), network);
        }
    }

    private void list(String subject, PeerList list, SeedNetwork network) {
        numbers(subject, list.ambiguity());
        List<String> vacant = list.vacant();
        if (!vacant.isEmpty()) {
            notes.putIfAbsent(
                    "vacant in " + subject,
                    "with " + network.peers + " peers and seed " + network.replication + ", " + vacant.size()
                            + " of the nodes in " + subject + " have no peer " + PeerResolver.some(vacant));
        }
    }

    private void numbers(String subject, Optional<String> ambiguity) {
        add("numbers in " + subject, ambiguity.map(text -> "the numbers in " + subject + " " + text));
    }

    private void regions(String subject, List<String> names, SeedNetwork network) {
        if (names.stream()
                .anyMatch(name ->
                        PeerResolver.isRegion(name) && !network.resolver().isName(name))) {
            add(
                    "regions in " + subject,
                    network.resolver()
                            .unlocated("peers")
                            .map(text -> "with seed " + network.replication + ", " + text + ", so no region in "
                                    + subject + " includes them; list them by name, or give their nodes lat and lon"
                                    + " in a file NAME.nodes.csv beside the delays"));
        }
    }

    private void weights(SeedNetwork network) {
        if (scenario.preference() instanceof Stakes stakes) {
            if (network.replication == 0) {
                add("stakes", stakes.unused(network.resolver(), network.seeds));
            }
            numbers(stakes.file(), network.resolver().ambiguity(stakes.names(network.resolver()), NumberMeaning.NODES));
            regions(stakes.file(), stakes.names(network.resolver()), network);
        } else if (scenario.preference() instanceof NodePreference table) {
            add("preferences", table.note(network.resolver()));
        }
    }

    /** @param degree k of the peers that follow the policy; 0 for that of the run */
    private void links(String label, WiringPolicy policy, Predicate<Group> follows, int degree, SeedNetwork network) {
        if (!(PolicyDecorator.unwrap(policy) instanceof LinksFromFile wirings)) {
            return;
        }
        BitSet members = network.peersWith(follows);
        LinkRequest request = network.links(
                scenario.metrics().get(0).name(),
                degree == 0 ? scenario.degrees().get(0) : degree,
                point,
                members);
        numbers(String.valueOf(wirings.summary().file().getFileName()), wirings.ambiguity(request));
        if (network.replication == 1
                && wirings.hasSameIds(request)
                && !delays(network).equals(delays(new SeedNetwork(scenario, network.peers, 0)))) {
            notes.putIfAbsent(
                    "seeds of " + label,
                    label + " has the same links for all seeds, but each seed places the peers differently;"
                            + " links made for one placement need that seed only");
        }
    }

    /** Returns the delays from peer 0 to the other peers, which show whether two seeds place the peers differently. */
    private List<Integer> delays(SeedNetwork network) {
        Placement placement = scenario.network().latency().place(network.peers, network.seeds);
        return IntStream.range(0, network.peers)
                .mapToObj(to -> placement.oneWayMicros(0, to, 0))
                .toList();
    }
}
