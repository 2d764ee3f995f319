package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The labels beside a matrix are read in every CSV dialect. */
class NodeLabelsTest {
    @TempDir
    private Path folder;

    private Measurements read(byte[] labels) throws IOException {
        Files.write(folder.resolve("m.nodes.csv"), labels);
        return FileFormats.read(
                DataFile.of(Files.writeString(folder.resolve("m.csv"), "0,20\n21,0\n")), ReadOptions.LATENCY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "index,name,lat,lon\n0,Z\u00fcrich,47.4,8.5\n1,Oslo,59.9,10.8\n",
                "\ufeffindex;name;lat;lon\r\n0;Z\u00fcrich;47,4;8,5\r\n1;Oslo;59,9;10,8\r\n",
                "Lon\tLat\tName\tIndex\n8.5\t47.4\tZ\u00fcrich\t0.0\n10.8\t59.9\tOslo\t1.0\n",
                "Our sites,,,\n,,,\nindex, site, latitude, longitude\n1, Oslo, 59.9, 10.8\n0, Z\u00fcrich, 47.4, 8.5\nTotal,2,,\n",
                "| index | name | lat | lon |\n| 0 | Z\u00fcrich | 47.4 | 8.5 |\n| 1 | Oslo | 59.9 | 10.8 |\n"
            })
    void everySpellingNamesTheSameNodes(String labels) throws IOException {
        List<Node> expected = List.of(new Node("Z\u00fcrich", 47.4, 8.5), new Node("Oslo", 59.9, 10.8));
        for (String charset : List.of("UTF-8", "UTF-16")) {
            if (charset.equals("UTF-8") || labels.charAt(0) != '\ufeff') {
                assertEquals(
                        expected,
                        read(labels.getBytes(Charset.forName(charset))).nodes(),
                        charset);
            }
        }
    }

    @Test
    void anIndexOutsideTheMatrixIsRejected() {
        String message = assertThrows(
                        DataException.class, () -> read("id,name\n0,Oslo\n".getBytes(Charset.forName("UTF-8"))))
                .getMessage();
        assertTrue(message.endsWith("m.nodes.csv: has no column index, only [id, name]"), message);
    }
}
