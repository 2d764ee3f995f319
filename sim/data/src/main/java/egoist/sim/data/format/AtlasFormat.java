package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.PairValues;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Statistic;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;

/**
 * Reads round-trip times from the ping results of RIPE Atlas, the Internet measurement platform. The file may be a JSON
 * array of results, JSON Lines with one result on each line, or a JSON object that contains the results.
 */
final class AtlasFormat implements FileFormat {
    @Override
    public String id() {
        return "ripe-atlas";
    }

    @Override
    public String name() {
        return "RIPE Atlas results";
    }

    @Override
    public String describes() {
        return "ping results of RIPE Atlas, as JSON or JSON Lines; round trips in ms";
    }

    @Override
    public boolean recognises(DataFile file) {
        return JsonInput.isJson(file)
                && (file.beginning().contains("\"prb_id\"") || file.beginning().contains("\"msm_id\""));
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        if (options.quantity() == Quantity.BANDWIDTH) {
            throw DataException.in(file.path(), "holds results of RIPE Atlas, which measures delays but no bandwidths");
        }
        AtlasResults results = new AtlasResults(file);
        new JsonInput(file).parse(parser -> {
            do {
                results.take(parser);
            } while (parser.nextToken() != null);
            return results;
        });
        PairValues pairs = new PairValues(file, options);
        results.addTo(pairs, options);
        return pairs.measurements(
                        name(),
                        "probes and their targets",
                        ValueScale.of(options, Unit.MILLISECONDS, DelayKind.ROUND_TRIP))
                .withChoices(choices -> choices.withColumns(
                        "prb_id", "dst_addr", options.statistic() == Statistic.MINIMUM ? "min" : "avg"));
    }
}
