package egoist.sim.data;

import java.util.List;

/** All forms in the order they are tried: those with a mark of their own first, plain tables last. */
public final class Forms {
    private static final List<Form> ALL = List.of(
            new AtlasForm(),
            new NestedJsonForm(),
            new KingForm(),
            new GmlForm(),
            new GraphMlForm(),
            new KollapsForm(),
            new BriteForm(),
            new GtItmForm(),
            new InetForm(),
            new RocketfuelForm(),
            new ArrayForm(),
            new CityFolderForm(),
            new MarkdownForm(),
            new PairListForm(),
            new TableForm());

    private Forms() {}

    public static List<Form> all() {
        return ALL;
    }

    /** The form of a file. */
    public static Form of(DataFile file) {
        OtherTable other = OtherTable.of(file);
        if (other != null) {
            throw other.refusal(file);
        }
        for (Form form : ALL) {
            if (form.recognises(file)) {
                return form;
            }
        }
        throw DataException.in(
                file.path(),
                file.isFolder() ? "is a directory; a file is needed" : "has none of the forms that are read");
    }

    /** Reads a measured network, whatever its form, with the labels beside it. */
    public static Measurements read(DataFile file, Wanted wanted) {
        return named(file, of(file).read(file, wanted));
    }

    /** Reads the snapshots of a network, of which a file may hold several. */
    public static List<Measurements> readSeries(DataFile file, Wanted wanted) {
        return of(file).readSeries(file, wanted).stream()
                .map(read -> named(file, read))
                .toList();
    }

    private static Measurements named(DataFile file, Measurements read) {
        Measurements named = Labels.named(file, read);
        boolean windows = file.isWindows() && !named.understood().names().isEmpty();
        return windows
                ? new Measurements(
                        named.nodes(),
                        named.values(),
                        named.understood().noted("names are no UTF-8 and taken for Windows-1252"),
                        named.diagonal())
                : named;
    }
}
