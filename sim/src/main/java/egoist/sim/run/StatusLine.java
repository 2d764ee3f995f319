package egoist.sim.run;

import java.io.PrintWriter;

/** The last line of a terminal, which is redrawn in place while messages are printed above it. Not thread-safe. */
final class StatusLine {
    private final PrintWriter err;
    private final int columns;
    private String shown = "";

    /** @param columns the width of the terminal, or 0 without one */
    StatusLine(PrintWriter err, int columns) {
        this.err = err;
        this.columns = columns;
    }

    boolean isTerminal() {
        return columns > 0;
    }

    /** Replaces the line. It stays short of the last column, where some terminals wrap. */
    void show(String text) {
        String line = text.substring(0, Math.min(text.length(), Math.max(0, columns - 1)));
        if (!line.equals(shown)) {
            err.print("\r" + line + " ".repeat(Math.max(0, shown.length() - line.length())) + "\r");
            shown = line;
        }
        err.flush();
    }

    void printAbove(String message) {
        String line = shown;
        show("");
        err.println(message);
        show(line);
    }
}
