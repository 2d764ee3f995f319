package egoist.sim.data.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.data.DataFile;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.network.model.DataSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainFormatTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ,a,b,c/a,4,10,22/b,10,6,12/c,22,12,8                 | unit    | ms   | plain.csv
        ,a,b,c/a,0,10,22/b,10,0,12/c,22,12,0                 | unit    | ms   | plain.txt
        ,a,b,c/a,0,10,999/b,10,0,12/c,999,12,0               | missing | none | plain.csv
        ,a,b,c/a,0,4,5/b,4,0,6/c,5,6,0                       | unit    | s    | plain.csv
        ,a,b,c,d/a,0,1,2,3/b,1,0,5,7/c,2,5,0,4/d,3,7,4,0     | unit    | ms   | plain.csv
        ,a,b,c/a,5,10,22/b,10,7,12/c,22,12,9                 | kind | one-way | plain.csv
        """)
    void aWrittenNetworkIsReadBackWithoutSettings(String text, String key, String value, String name)
            throws IOException {
        Path original = Files.writeString(folder.resolve("original.csv"), text.replace('/', '\n'));
        Measurements read =
                FileFormats.read(DataFile.of(original), DataSettings.parse(Quantity.LATENCY, Map.of(key, value)));
        PlainFormat.write(read, Quantity.LATENCY, folder.resolve(name));
        Measurements again = FileFormats.read(DataFile.of(folder.resolve(name)), ReadOptions.LATENCY);
        assertArrayEquals(read.values(), again.values());
        assertArrayEquals(read.diagonal(), again.diagonal());
        assertEquals(read.nodes(), again.nodes());
    }
}
