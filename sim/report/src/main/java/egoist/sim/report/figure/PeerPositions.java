package egoist.sim.report.figure;

import egoist.sim.report.results.ResultRows.PeerPlace;
import egoist.sim.sweep.Point;
import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.List;

/**
 * The positions at which a figure draws the peers of one simulated network. If the simulation's result files give a
 * location for every peer, those locations are used. Otherwise the files may give computed points in a plane, whose
 * distances approximate the delays between the peers. If the files give neither locations nor points, the peers are
 * spaced evenly on a circle, clockwise by id from the top.
 *
 * @param xs longitudes in degrees, or x in the model's plane
 * @param ys latitudes in degrees, or y in the model's plane
 * @param names names of the locations; empty strings if unknown
 * @param groups the group of each peer; empty if the run has no groups
 */
public record PeerPositions(
        Point point, int seed, Kind kind, List<Double> xs, List<Double> ys, List<String> names, List<String> groups) {

    /**
     * The coordinate system of the positions.
     */
    public enum Kind {
        /** Longitude and latitude on the Earth. */
        GEO,
        /** Coordinates in a plane, whose distances approximate delays. */
        PLANE,
        /** Positions on a circle, used when locations are unknown. */
        CIRCLE
    }

    /**
     * Computes the positions of {@code peers} peers.
     *
     * @param places the locations of all peers in order of id, or an empty list
     */
    static PeerPositions of(Point point, int peers, int seed, List<PeerPlace> places) {
        boolean named = places.size() == peers;
        boolean known = named
                && places.stream()
                        .noneMatch(place -> Double.isNaN(place.longitude()) || Double.isNaN(place.latitude()));
        boolean earth = known
                && places.stream()
                        .allMatch(place -> Math.abs(place.longitude()) <= 180 && Math.abs(place.latitude()) <= 90);
        List<Double> xs = new ArrayList<>();
        List<Double> ys = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (int peer = 0; peer < peers; peer++) {
            double angle = 2 * StrictMath.PI * peer / peers;
            xs.add(known ? places.get(peer).longitude() : StrictMath.sin(angle));
            ys.add(known ? places.get(peer).latitude() : StrictMath.cos(angle));
            names.add(named ? places.get(peer).name() : "");
        }
        List<String> groups = places.stream()
                .map(PeerPlace::group)
                .filter(group -> named && !group.isEmpty())
                .toList();
        return new PeerPositions(
                point, seed, earth ? Kind.GEO : known ? Kind.PLANE : Kind.CIRCLE, xs, ys, names, groups);
    }

    /** Returns a copy with positions in a plane, provided that every peer has one. */
    PeerPositions at(List<Point2D> positions) {
        if (positions.size() != peers()) {
            return this;
        }
        List<Double> across = positions.stream().map(Point2D::getX).toList();
        List<Double> up = positions.stream().map(Point2D::getY).toList();
        return new PeerPositions(point, seed, Kind.PLANE, across, up, names, groups);
    }

    /** Returns the number of peers. */
    public int peers() {
        return xs.size();
    }
}
