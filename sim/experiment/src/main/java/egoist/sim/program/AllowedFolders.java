package egoist.sim.program;

import egoist.program.AllowList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The list of folders that the user has trusted with {@code egoist sim allow}. A scenario file may start the user's
 * scripts and Java code from these folders. Real nodes read the same list.
 */
public final class AllowedFolders {
    final AllowList allowList;

    /**
     * Creates a list that is stored in the given file.
     *
     * @param file path of the list; the file need not exist
     */
    AllowedFolders(Path file) {
        this.allowList = new AllowList(file);
    }

    /** Returns the current user's list, stored in {@code $XDG_CONFIG_HOME/egoist} or {@code ~/.config/egoist}. */
    public static AllowedFolders ofUser() {
        return new AllowedFolders(AllowList.userFile(System.getenv()));
    }

    /** Returns the allowed folders. */
    public List<Path> list() {
        return allowList.list();
    }

    /** Allows a folder and its subfolders. Returns the folder's path with symbolic links resolved. */
    public Path allow(Path folder) throws IOException {
        return allowList.allow(folder);
    }

    /** Removes a folder from the list. Returns false if it was not listed. */
    public boolean forbid(Path folder) throws IOException {
        return allowList.forbid(folder);
    }
}
