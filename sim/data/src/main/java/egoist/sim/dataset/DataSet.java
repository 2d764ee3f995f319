package egoist.sim.dataset;

import egoist.sim.data.Quantity;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Describes a public data set of network measurements that the simulator can download: the URLs and checksums of its
 * files, the settings for reading them, and its authors and licence.
 *
 * @param name the value of the scenario key {@code data}
 * @param credit the authors or the work to cite
 * @param settings reader settings, such as {@code unit} and {@code missing}, that apply where a scenario leaves them at
 *     {@code auto}
 * @param faulty the measurements that are left out because they are far faster than light; a list of one name
 *     identifies a node, and a list of two names a pair
 * @param files a single file, or one file for each time at which the network was measured, oldest first
 */
public record DataSet(
        String name,
        Quantity quantity,
        String description,
        String licence,
        String credit,
        Map<String, String> settings,
        List<List<String>> faulty,
        List<RemoteFile> files) {

    public DataSet {
        settings = Map.copyOf(settings);
        faulty = List.copyOf(faulty);
        files = List.copyOf(files);
    }

    /**
     * A file as its authors published it.
     *
     * @param sha256 the digest of its content, in lower-case hexadecimal digits
     */
    public record RemoteFile(URI address, int bytes, String sha256) {
        /**
         * Returns the last part of the path in the download address. The file is stored in the cache under this name.
         */
        String name() {
            String path = address.getPath();
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /** Returns the size of all files together. */
    public long bytes() {
        return files.stream().mapToLong(RemoteFile::bytes).sum();
    }

    /** Returns the sentence that credits the data set in results. */
    public String attribution() {
        return "data set '" + name + "': " + credit + "; licence " + licence;
    }
}
