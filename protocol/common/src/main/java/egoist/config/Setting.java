package egoist.config;

/**
 * One effective value of a configuration and its origin.
 *
 * @param path the dotted key, such as {@code network.latency.model}
 * @param value the value in YAML syntax
 */
public record Setting(String path, String value, Origin origin) {}
