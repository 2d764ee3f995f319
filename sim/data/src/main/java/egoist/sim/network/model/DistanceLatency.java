package egoist.sim.network.model;

import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.sim.data.FileSummary;
import egoist.sim.data.format.PeerFile;
import egoist.sim.data.format.PlacesFormat;
import egoist.sim.input.DataException;
import egoist.sim.input.GreatCircle;
import egoist.sim.input.ReadSummary;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.Nodes;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.Proximity;
import egoist.sim.random.SeedStreams;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A latency model for a table of peers with coordinates. The delay between two peers is that of light in fibre along the
 * great circle, as for a file in the format {@code places}. It is computed on demand, so memory is linear in the peers.
 */
public record DistanceLatency(Nodes nodes, List<FileSummary> data) implements LatencyModel {

    /** The name of the model in a scenario. */
    public static final String NAME = "distances";

    /** What the registry creates, before {@link TableLatency#of} gives it the peers. */
    static final DistanceLatency WITHOUT_TABLE = new DistanceLatency(Nodes.NONE, List.of());

    /** Adds this model to the registry, and returns the registry. */
    public static Registry<LatencyModel> addTo(Registry<LatencyModel> registry) {
        return registry.add(
                NAME,
                "light in fibre between the coordinates in a table of 'peers'; the default with such a table",
                List.of(),
                parameters -> WITHOUT_TABLE);
    }

    static DistanceLatency of(PeerFile table) {
        if (!table.hasCoordinates() || table.selectsPlaces()) {
            throw DataException.in(
                    table.path(),
                    table.selectsPlaces()
                            ? "'place' needs the delays between those places; name their file in 'network.latency'"
                            : "has no columns lat and lon; name a file of delays between the peers' places in"
                                    + " 'network.latency', or select coordinates with 'lat' and 'lon'");
        }
        table.requireCoordinates();
        List<Place> places = table.nodes().stream()
                .map(node -> new Place(node.name(), node.latitude(), node.longitude()))
                .toList();
        double[] perPlace = table.nodes().stream()
                .collect(Collectors.groupingBy(
                        node -> List.of(node.latitude(), node.longitude()), Collectors.counting()))
                .values()
                .stream()
                .mapToDouble(Long::doubleValue)
                .toArray();
        ReadSummary read = table.summary(perPlace, "the coordinates").warned(PlacesFormat.WARNING);
        return new DistanceLatency(
                new Nodes(places, true, false, table.nodes(), Set.of()),
                List.of(new FileSummary(
                        table.path(), read.withChoices(read.choices().withEstimate(PlacesFormat.ESTIMATE)))));
    }

    @Override
    public int maxPeers() {
        return nodes.places().size();
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        if (peers > maxPeers()) {
            throw new RefusalException(
                    "the latency model '" + NAME + "' needs a table of 'peers' with " + peers + " rows");
        }
        return new OnGlobe(nodes);
    }

    private record OnGlobe(Nodes nodes) implements Placement, Proximity.Indexed, Nodes.Source {

        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public int peers() {
            return nodes.places().size();
        }

        @Override
        public Place place(int peer) {
            return nodes.places().get(peer);
        }

        @Override
        public int oneWayMicros(int from, int to, long atMicros) {
            Place one = place(from);
            Place other = place(to);
            return from == to
                    ? 0
                    : GreatCircle.micros(GreatCircle.kilometres(
                            one.latitudeDegrees(),
                            one.longitudeDegrees(),
                            other.latitudeDegrees(),
                            other.longitudeDegrees()));
        }

        /** Two places are at least as far apart as their distances from the south pole differ. */
        @Override
        public Proximity proximity(int peers) {
            return new Proximity.ByAxis(
                    peers,
                    nodes.places().stream()
                            .mapToDouble(place -> GreatCircle.MICROS_PER_KM
                                    * GreatCircle.kilometres(-90, 0, place.latitudeDegrees(), 0))
                            .toArray());
        }
    }
}
