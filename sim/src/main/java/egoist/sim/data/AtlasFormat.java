package egoist.sim.data;

/** Ping results of RIPE Atlas as its API answers: an array, one result a line, or an object around them. */
final class AtlasFormat implements Form {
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
        return "ping results of RIPE Atlas, as JSON or one JSON object a line; round trips in ms";
    }

    @Override
    public boolean recognises(DataFile file) {
        return JsonInput.isJson(file)
                && (file.beginning().contains("\"prb_id\"") || file.beginning().contains("\"msm_id\""));
    }

    @Override
    public Measurements read(DataFile file, Wanted wanted) {
        if (wanted.quantity() == Quantity.BANDWIDTH) {
            throw DataException.in(file.path(), "holds results of RIPE Atlas, which measures delays but no bandwidths");
        }
        AtlasResults results = new AtlasResults(file);
        new JsonInput(file).parse(parser -> {
            do {
                results.take(parser);
            } while (parser.nextToken() != null);
            return results;
        });
        PairValues pairs = new PairValues(file, wanted);
        results.addTo(pairs, wanted);
        return pairs.measurements(
                        name(), "probes and their targets", ValueScale.of(wanted, Unit.MILLISECONDS, Kind.ROUND_TRIP))
                .withChoices(choices -> choices.withColumns(
                        "prb_id", "dst_addr", wanted.statistic() == Statistic.MINIMUM ? "min" : "avg"));
    }
}
