package egoist.sim.result;

import egoist.sim.data.AxisColumns;
import egoist.sim.data.SpreadsheetText;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The positions of the columns in a CSV result file, as read from its first row. Any version of the simulator may have
 * written the file. This record has two maps from name to position: one for the parameters that the experiment varies,
 * and one for all other columns. One map would not do, because a user may give a parameter the same name as a standard
 * column.
 *
 * @param axes the positions of the varied parameters, by name
 * @param others the positions of the other columns, by name and in the order of the file
 */
public record StoredHeader(Map<String, Integer> axes, Map<String, Integer> others) {
    /** @param fields the file's first row */
    public static StoredHeader of(Path file, List<String> fields, List<String> axes) {
        List<String> names = ResultFile.distinct(
                String.valueOf(file.getFileName()),
                fields.stream().map(SpreadsheetText::read).toList());
        StoredHeader header = new StoredHeader(new LinkedHashMap<>(), new LinkedHashMap<>());
        names.forEach(name -> header.others.put(name, names.indexOf(name)));
        for (String axis : axes) {
            Integer position = header.others.remove(AxisColumns.find(axis, axes, names));
            if (position != null) {
                header.axes.put(axis, position);
            }
        }
        return header;
    }
}
