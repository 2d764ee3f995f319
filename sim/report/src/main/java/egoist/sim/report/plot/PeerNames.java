package egoist.sim.report.plot;

import egoist.sim.report.figure.PeerPositions;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/**
 * Labels the peers on a map of an overlay with the names of their locations. A label is omitted if there is no room for
 * it.
 */
final class PeerNames {
    /** The maximum number of name labels when the peers are drawn on a circle. More labels would overlap. */
    private static final int MAX_RADIAL_LABELS = 110;

    private static final int MAX_NAME_LENGTH = 16;
    private static final int FONT_SIZE = 9;
    private static final int GAP = 6;
    private static final int DOT = 3;
    /** Translucent background of a label, which keeps it legible over links. */
    private static final Color LABEL_BACKGROUND = new Color(255, 255, 255, 190);

    private final PeerPositions placement;

    PeerNames(PeerPositions placement) {
        this.placement = placement;
    }

    /** Returns whether labels are drawn around the circle, which then needs a wider margin. */
    boolean around() {
        return placement.kind() == PeerPositions.Kind.CIRCLE
                && placement.peers() <= MAX_RADIAL_LABELS
                && placement.names().stream().anyMatch(name -> !name.isEmpty());
    }

    /**
     * Draws the labels within an image of the given size.
     *
     * @param places positions of the peers, in pixels
     */
    void paint(Graphics2D graphics, List<Point2D.Double> places, int width, int height) {
        if (around()) {
            graphics.setColor(Legend.MUTED);
            for (int peer = 0; peer < places.size(); peer++) {
                paintOutwards(graphics, places.get(peer), peer, width, height);
            }
        } else if (placement.kind() != PeerPositions.Kind.CIRCLE) {
            paintBeside(graphics, places, width);
        }
    }

    private String name(int peer) {
        String name = placement.names().get(peer);
        return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH - 1) + "\u2026";
    }

    /** Draws a label radially outwards from the peer, turned so that it is never upside down. */
    private void paintOutwards(Graphics2D graphics, Point2D.Double place, int peer, int width, int height) {
        AffineTransform before = graphics.getTransform();
        boolean left = 2 * peer > placement.peers();
        double angle = 2 * StrictMath.PI * peer / placement.peers() - StrictMath.PI / 2;
        double room = Math.min(
                distanceToEdge(place.x, StrictMath.cos(angle), width),
                distanceToEdge(place.y, StrictMath.sin(angle), height));
        String name = Fonts.fitting(name(peer), FONT_SIZE, room - GAP - FONT_SIZE);
        graphics.translate(place.x, place.y);
        graphics.rotate(left ? angle + StrictMath.PI : angle);
        if (left) {
            Fonts.writeTo(graphics, name, FONT_SIZE, -GAP, 3);
        } else {
            Fonts.write(graphics, name, FONT_SIZE, GAP, 3);
        }
        graphics.setTransform(before);
    }

    /**
     * Returns the distance along a ray to the image's edge on one axis. {@code part} is the component of the ray's
     * direction on that axis.
     */
    private static double distanceToEdge(double from, double part, int edge) {
        return (part > 0 ? edge - from : from) / Math.max(1e-9, Math.abs(part));
    }

    /**
     * Draws each label to the right of its peer, or to the left near the image's edge. Omits labels that would cover a
     * peer or another label.
     */
    private void paintBeside(Graphics2D graphics, List<Point2D.Double> places, int width) {
        List<Rectangle2D> taken = new ArrayList<>();
        places.forEach(at -> taken.add(new Rectangle2D.Double(at.x - DOT, at.y - DOT, 2 * DOT, 2 * DOT)));
        for (int peer = 0; peer < places.size(); peer++) {
            String name = name(peer);
            Point2D.Double at = places.get(peer);
            double wide = Fonts.width(name, FONT_SIZE);
            double left = at.x + GAP + wide > width ? at.x - GAP - wide : at.x + GAP;
            Rectangle2D room = new Rectangle2D.Double(left, at.y - FONT_SIZE / 2.0, wide, FONT_SIZE);
            if (!name.isEmpty() && taken.stream().noneMatch(room::intersects)) {
                taken.add(room);
                graphics.setColor(LABEL_BACKGROUND);
                graphics.fill(room);
                graphics.setColor(Legend.MUTED);
                Fonts.write(graphics, name, FONT_SIZE, room.getX(), room.getMaxY() - 1);
            }
        }
    }
}
