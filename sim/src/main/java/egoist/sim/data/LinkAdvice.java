package egoist.sim.data;

/**
 * Words the remedies for a refused table of links, so that they work where the file is used.
 *
 * @param hasSettings false for the links of a real overlay, where the user can only change the file
 */
record LinkAdvice(DataFile file, boolean hasSettings) {
    /**
     * Adds to a problem how to read the file as an adjacency list. If that would fail too, it returns the reason instead.
     *
     * @param otherwise the remedy for other layouts, which ends the message; may be empty
     */
    String asAdjacencyList(String problem, String otherwise) {
        if (!AdjacencyList.canRead(file)) {
            return problem + otherwise;
        }
        return AdjacencyList.doubt(file)
                .orElse(problem + "; if each line lists a node and its neighbours, "
                        + (hasSettings ? "set 'format: adjacency' or " : "") + "use the header 'node,neighbours'"
                        + otherwise);
    }
}
