package egoist.sim.data.internal;

import egoist.sim.data.DataFile;
import egoist.sim.data.Forms;
import egoist.sim.data.Measurements;
import egoist.sim.data.Wanted;
import java.util.List;

/** All settings for reading a measured network. {@link Wanted} is a released record, so newer settings stand beside it. */
public record ReadSettings(Wanted wanted, Mirror mirror) {
    public Measurements read(DataFile file) {
        return Forms.read(file.with(mirror), wanted);
    }

    public List<Measurements> readSeries(DataFile file) {
        return Forms.readSeries(file.with(mirror), wanted);
    }
}
