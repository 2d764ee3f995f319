package egoist.sim.report.figure;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The outlines of the Earth's land masses, which form the background when an overlay is drawn on a world map.
 *
 * @param rings closed polygons, whose points are longitude and latitude in degrees
 */
public record Land(List<List<double[]>> rings) {
    /** Coordinate units per degree in {@code land.json}. */
    private static final double STEPS = 5;

    /**
     * Returns the outlines as stored: for each polygon, the first point and then the offset to each next point, in
     * fifths of a degree.
     */
    public static JsonNode steps() {
        try (InputStream in = Land.class.getResourceAsStream("land.json")) {
            if (in == null) {
                throw new IllegalStateException("missing resource land.json");
            }
            return JsonMapper.shared().readTree(in);
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the resource land.json", e);
        }
    }

    /** Reads the outlines and converts them to degrees. */
    public static Land read() {
        List<List<double[]>> rings = new ArrayList<>();
        for (JsonNode ring : steps()) {
            List<double[]> points = new ArrayList<>();
            int x = 0;
            int y = 0;
            for (int i = 0; i < ring.size(); i += 2) {
                x += ring.get(i).asInt();
                y += ring.get(i + 1).asInt();
                points.add(new double[] {x / STEPS, y / STEPS});
            }
            rings.add(points);
        }
        return new Land(rings);
    }
}
