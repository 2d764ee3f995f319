package egoist.sim.report.compare;

import egoist.protocol.random.SplitMix64;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/**
 * Decides whether two experiments ran on the same simulated networks, so that their results can be compared in pairs,
 * seed by seed. A network is identified by the scenario's random seed, the network settings, the hashes of the data
 * files and the locations of the peers.
 */
final class RunNetworks {
    private record Key(Point point, int peers, int seed) {}

    private final String seed;
    private final boolean recorded;
    private final List<String> axes;
    /**
     * The network settings by key. Empty for results folders written by the release of commit 915b121, which did not
     * record these settings.
     */
    private final Map<String, String> network = new HashMap<>();

    private final List<String> data = new ArrayList<>();
    /** A hash of the places of the peers of each network. */
    private final Map<Key, Long> places = new HashMap<>();

    RunNetworks(ResultFolder folder) {
        JsonNode manifest = folder.manifest();
        recorded = FolderModes.isRecording(folder);
        axes = folder.axes();
        seed = manifest.path("seed").asString("");
        manifest.path("network")
                .properties()
                .forEach(each -> network.put(each.getKey(), each.getValue().asString("")));
        // A run that ignores a key would have had the same results with the other run's value.
        manifest.path("network_unused").forEach(key -> network.remove(key.asString("")));
        // A file of links belongs to a policy, and may be the very change that is compared.
        List<String> ofPolicies = manifest.path("data")
                .valueStream()
                .filter(file -> file.path("form").asString("").equals("links"))
                .map(file -> file.path("file").asString(""))
                .toList();
        manifest.path("data_sha256").forEachEntry((file, hash) -> {
            if (!ofPolicies.contains(file)) {
                data.add(hash.asString(""));
            }
        });
        Collections.sort(data);
        Map<Key, Long> byPoint = new HashMap<>();
        folder.forEachPlace(place -> byPoint.merge(
                new Key(place.point(), place.peers(), place.seed()),
                (long) Objects.hash(place.name(), place.longitude(), place.latitude()),
                (before, next) -> SplitMix64.mix(before) + next));
        // A seed gives the same network in every mode.
        byPoint.forEach((key, hash) -> places.put(new Key(FolderModes.without(key.point), key.peers, key.seed), hash));
    }

    /** Returns how the given seeds of a treatment can be compared with those of another run. */
    Pairing pairing(RunNetworks other, Treatment treatment, List<Integer> seeds) {
        // A recording has no seed, so it is compared with all seeds of the other run.
        boolean recording = recorded || other.recorded;
        return new Pairing(
                !recording
                        && sameSeed(other)
                        && sameNetwork(other)
                        && seeds.stream().allMatch(seed -> same(other, treatment, seed)),
                sameNetwork(other),
                recording);
    }

    boolean sameSeed(RunNetworks other) {
        return !seed.isEmpty() && seed.equals(other.seed);
    }

    /**
     * Returns whether both runs used the same network model and data, regardless of their seeds. Settings that only
     * one run recorded are ignored.
     */
    private boolean sameNetwork(RunNetworks other) {
        return data.equals(other.data)
                && network.entrySet().stream()
                        .allMatch(each -> other.network
                                .getOrDefault(each.getKey(), each.getValue())
                                .equals(each.getValue()));
    }

    /** Returns whether the given simulation had its peers in the same places in both runs. */
    private boolean same(RunNetworks other, Treatment treatment, int replication) {
        Map<String, String> swept = new LinkedHashMap<>(treatment.point().values());
        swept.keySet().retainAll(axes);
        Key key = new Key(FolderModes.without(new Point(swept)), treatment.peers(), replication);
        Long here = places.get(key);
        Long there = other.places.get(key);
        return here == null || there == null || here.equals(there);
    }
}
