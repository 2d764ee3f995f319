package egoist.node.http;

import java.util.List;

/** Orders that an operator can give through the pages with the node's token. Called by the threads of the pages. */
public interface Orders {
    /** For a node without a configuration file. */
    Orders NONE = new Orders() {
        @Override
        public Outcome reload() {
            return new Outcome(false, List.of("this node has no configuration to reload"));
        }

        @Override
        public Outcome logLevel(String level) {
            return new Outcome(false, List.of("the log level of this node is fixed"));
        }
    };

    /**
     * The result of an order.
     *
     * @param taken false if the order failed, wholly or in part
     * @param lines for people, the same as in the log
     */
    record Outcome(boolean taken, List<String> lines) {}

    /** Reloads the configuration, like SIGHUP. */
    Outcome reload();

    /** Sets the log level until the configuration is reloaded. */
    Outcome logLevel(String level);
}
