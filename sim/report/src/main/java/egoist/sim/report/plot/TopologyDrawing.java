package egoist.sim.report.plot;

import egoist.sim.report.Treatment;
import egoist.sim.report.figure.Land;
import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.figure.PeerPositions;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.results.Link;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.awt.geom.QuadCurve2D;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws a map of an overlay's peers and links at one time of a simulation. Peers with geographic locations are placed
 * on a world map. Other peers are placed in a plane so that their distances approximate their delays, or on a circle if
 * the results have no positions.
 *
 * @param emphasizeNew whether to emphasize the links that are new in the epoch
 * @param styles style of each policy of the run
 * @param land outlines for the world map
 */
record TopologyDrawing(
        OverlayLinks topology, int epoch, boolean emphasizeNew, Map<String, PolicyStyle> styles, Land land)
        implements Drawing {
    private static final Color LAND = new Color(0xeceff2);
    private static final Color SHORE = new Color(0xc3cad2);
    private static final int BOTTOM = 30;
    private static final int TEXT_FOOT = 16;
    private static final int LINE = 16;
    private static final int FONT_SIZE = 12;

    /**
     * Sideways bend of a link, as a share of its length. The bend separates the two directions between a pair of
     * peers.
     */
    private static final double BEND = 0.12;

    /** Maps the peers' coordinates to pixels. */
    private record Frame(double left, double top, double pixels) {
        Point2D.Double at(double x, double y) {
            return new Point2D.Double((x - left) * pixels, (top - y) * pixels);
        }
    }

    @Override
    public String id() {
        return "topology";
    }

    @Override
    public String title() {
        return "Links";
    }

    @Override
    public Map<String, String> at() {
        Treatment treatment = topology.treatment();
        return PlotSettings.of(treatment.setting(), treatment.policy());
    }

    @Override
    public Scale scale() {
        return Scale.NONE;
    }

    @Override
    public int legendHeight(int width) {
        return LINE * caption(width).size() + 8;
    }

    @Override
    public void paintLegend(Graphics2D graphics, int width, Scale shared) {
        graphics.setColor(Legend.MUTED);
        int foot = TEXT_FOOT;
        for (String line : caption(width)) {
            Fonts.center(graphics, line, FONT_SIZE, width / 2.0, foot, width);
            foot += LINE;
        }
    }

    /** Returns the caption that explains positions and link directions, in one or two lines. */
    private List<String> caption(int width) {
        String places = switch (topology.placement().kind()) {
            case GEO -> "peers at their geographic locations";
            case PLANE -> "distances between peers approximate their delays";
            case CIRCLE -> "locations unknown: peers on a circle, clockwise by number from the top";
        };
        String bend = "links bend to the left, seen from their source";
        String line = places + "; " + bend;
        return Fonts.width(line, FONT_SIZE) <= width ? List.of(line) : List.of(places, bend);
    }

    @Override
    public void paintPanel(Graphics2D graphics, int width, int height, Scale shared) {
        Color color =
                Color.decode(Legend.style(styles, topology.treatment().policy()).color());
        Map<Integer, List<Link>> links = topology.linksAfter(epoch);
        Frame frame = frame(width, height - BOTTOM);
        Shape clip = graphics.getClip();
        graphics.clip(new Rectangle(0, 0, width, height - BOTTOM));
        if (topology.placement().kind() == PeerPositions.Kind.GEO) {
            paintLand(graphics, frame);
        }
        Map<Integer, List<Link>> before = emphasizeNew && epoch > 0 ? topology.linksAfter(epoch - 1) : links;
        Map<Integer, List<Link>> fresh = without(links, before);
        int shown = paintLinks(graphics, frame, without(links, fresh), color, false)
                + paintLinks(graphics, frame, fresh, color, true);
        paintPeers(graphics, frame, width, height - BOTTOM);
        graphics.setClip(clip);
        graphics.setColor(Legend.MUTED);
        Fonts.center(graphics, footer(links, shown, count(fresh)), 11, width / 2.0, height - 11, width - 10);
    }

    private static Map<Integer, List<Link>> without(Map<Integer, List<Link>> links, Map<Integer, List<Link>> others) {
        Map<Integer, List<Link>> rest = new HashMap<>();
        links.forEach((peer, own) -> {
            Set<Integer> known = others.getOrDefault(peer, List.of()).stream()
                    .map(Link::neighbour)
                    .collect(Collectors.toSet());
            rest.put(
                    peer,
                    own.stream()
                            .filter(link -> !known.contains(link.neighbour()))
                            .toList());
        });
        return rest;
    }

    private static int count(Map<Integer, List<Link>> links) {
        return links.values().stream().mapToInt(List::size).sum();
    }

    /** Draws the links, or a sample if there are too many, and returns how many it drew. */
    private int paintLinks(
            Graphics2D graphics, Frame frame, Map<Integer, List<Link>> links, Color color, boolean fresh) {
        boolean dense = topology.treatment().peers() > 400;
        graphics.setStroke(new BasicStroke(fresh ? 2f : dense ? 0.8f : 1.1f));
        graphics.setColor(
                new Color(color.getRed(), color.getGreen(), color.getBlue(), fresh ? 230 : emphasizeNew ? 110 : 150));
        int drawn = 0;
        for (int peer : topology.drawnPeers()) {
            for (Link link : links.getOrDefault(peer, List.of())) {
                graphics.draw(curve(frame, peer, link.neighbour()));
                drawn++;
            }
        }
        return drawn;
    }

    private QuadCurve2D curve(Frame frame, int from, int to) {
        Point2D.Double start = place(frame, from);
        Point2D.Double end = place(frame, to);
        double dx = end.x - start.x;
        double dy = end.y - start.y;
        return new QuadCurve2D.Double(
                start.x,
                start.y,
                (start.x + end.x) / 2 + 2 * BEND * dy,
                (start.y + end.y) / 2 - 2 * BEND * dx,
                end.x,
                end.y);
    }

    private void paintPeers(Graphics2D graphics, Frame frame, int width, int height) {
        int peers = topology.placement().peers();
        double radius = peers > 400 ? 1.2 : peers > 100 ? 2.2 : 3.2;
        List<Point2D.Double> places =
                IntStream.range(0, peers).mapToObj(peer -> place(frame, peer)).toList();
        new PeerNames(topology.placement()).paint(graphics, places, width, height);
        graphics.setColor(Legend.INK);
        for (Point2D.Double place : places) {
            graphics.fill(new Ellipse2D.Double(place.x - radius, place.y - radius, 2 * radius, 2 * radius));
        }
    }

    private Point2D.Double place(Frame frame, int peer) {
        return frame.at(
                topology.placement().xs().get(peer), topology.placement().ys().get(peer));
    }

    private void paintLand(Graphics2D graphics, Frame frame) {
        graphics.setStroke(new BasicStroke(0.7f));
        for (List<double[]> ring : land.rings()) {
            Path2D.Double path = new Path2D.Double();
            for (double[] point : ring) {
                Point2D.Double at = frame.at(point[0], point[1]);
                if (path.getCurrentPoint() == null) {
                    path.moveTo(at.x, at.y);
                } else {
                    path.lineTo(at.x, at.y);
                }
            }
            path.closePath();
            graphics.setColor(LAND);
            graphics.fill(path);
            graphics.setColor(SHORE);
            graphics.draw(path);
        }
    }

    /**
     * Returns the mapping that centres all peers with a margin. It is the same for every policy on the same network.
     */
    private Frame frame(int width, int height) {
        List<Double> xs = topology.placement().xs();
        List<Double> ys = topology.placement().ys();
        double wide = Collections.max(xs) - Collections.min(xs);
        double high = Collections.max(ys) - Collections.min(ys);
        double room =
                (new PeerNames(topology.placement()).around() ? 0.35 : 0.06) * Math.max(Math.max(wide, high), 1e-9);
        double pixels = Math.min(width / (wide + 2 * room), height / (high + 2 * room));
        double left = (Collections.max(xs) + Collections.min(xs)) / 2 - width / pixels / 2;
        double top = (Collections.max(ys) + Collections.min(ys)) / 2 + height / pixels / 2;
        return new Frame(left, top, pixels);
    }

    private String footer(Map<Integer, List<Link>> links, int shown, int newLinks) {
        String when = !emphasizeNew || topology.log().isEmpty()
                ? "at the end"
                : epoch == 0 ? "at the start" : "after epoch " + epoch;

        int peers = topology.placement().peers();
        int all = count(links);
        long linked = links.entrySet().stream()
                .flatMap(own -> own.getValue().stream().flatMap(link -> Stream.of(own.getKey(), link.neighbour())))
                .distinct()
                .count();
        String what = part(shown, all) + " links among " + part(linked, peers) + " peers ";
        String changed = newLinks > 0 ? ", " + newLinks + (shown == all ? " of these new" : " of all new") : "";
        return what + when + changed + "; seed " + topology.placement().seed();
    }

    private static String part(long some, int all) {
        return (some == all ? "" : some + " of ") + all;
    }
}
