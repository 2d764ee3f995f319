package egoist.config;

import egoist.protocol.annotation.Internal;

/**
 * One effective value of a configuration and its origin.
 *
 * @param path the dotted key, such as {@code network.latency.model}
 * @param value the value in YAML syntax
 * @hidden
 */
@Internal
public record Setting(String path, String value, Origin origin) {}
