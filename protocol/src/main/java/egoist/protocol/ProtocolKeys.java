package egoist.protocol;

import egoist.protocol.parameter.Parameter;
import java.util.List;
import java.util.Map;

/**
 * Declares the settings that users may write in the {@code protocol:} section of a simulation scenario or of a node's
 * configuration file, such as {@code ping} and {@code keep-alive}. Each declaration has the key's name, default,
 * allowed values and help text. {@link PeerConfig#from} converts the values to a peer's configuration.
 */
final class ProtocolKeys {
    static final Map<String, String> NODE_DEFAULTS = Map.of(
            "repair",
            "immediate",
            "retry-links",
            "true",
            "path-probe",
            "10s",
            "drain",
            "2s",
            "link-ping",
            "3s",
            "decision-pause",
            "200ms",
            "epoch-jitter",
            "0.1",
            "ignore-noise",
            "true",
            "smoothing-reset",
            "true",
            "steady-costs",
            "true");

    private ProtocolKeys() {}

    static List<Parameter> all() {
        return List.of(
                Parameter.duration(
                        "boot-delay", "500ms", "0s", "1h", "time before the first links, to measure some members"),
                Parameter.duration(
                        "join-retry", "1s", "10ms", "1h", "first pause between join requests; it doubles each time"),
                Parameter.duration("join-retry-max", "60s", "10ms", "1d", "longest pause between join requests"),
                Parameter.duration(
                        "drain",
                        "0s",
                        "0s",
                        "1h",
                        "time that a leaving peer keeps forwarding while others find new paths; 0s for none"),
                Parameter.duration(
                        "ping", "35s", "0s", "1d", "time in which every member is pinged once; 0s for never"),
                Parameter.duration("ping-timeout", "3s", "1ms", "1h", "time after which an unanswered ping is lost"),
                Parameter.duration(
                        "link-ping",
                        "0s",
                        "0s",
                        "1d",
                        "time between pings on each out-link to measure losses, which raise its cost; 0s for none;"
                                + " delay only"),
                Parameter.integer(
                        "ping-limit",
                        0,
                        0,
                        1_000_000,
                        "maximum number of members pinged per period, in rotation; 0 for all"),
                Parameter.integer(
                        "ping-burst",
                        64,
                        1,
                        1_000_000,
                        "maximum number of extra pings per second, for new members and retries"),
                Parameter.number("smoothing", 0.25, 0.001, 1, "weight of the newest sample in a link cost"),
                Parameter.integer(
                        "indirect-probes",
                        3,
                        0,
                        64,
                        "partners that also ping a silent member before it counts as dead"),
                Parameter.flag(
                        "distant-members",
                        true,
                        "pings a member that only partners reach in every eighth period, instead of suspecting it every few seconds"),
                Parameter.integer(
                        "patience", 8, 1, 64, "maximum multiplier for timeouts while the peer itself is slow"),
                Parameter.flag(
                        "ignore-noise",
                        false,
                        "repeats a late ping before it counts, and ignores cost differences within the noise of pings;"
                                + " delay only"),
                Parameter.flag(
                        "smoothing-reset",
                        false,
                        "with ignore-noise, a ping that is faster by more than the noise replaces the link's cost"),
                Parameter.flag(
                        "steady-costs",
                        false,
                        "with ignore-noise, policies see a link's cost change only by more than the noise and 1 %"),
                Parameter.duration("keep-alive", "5s", "0s", "1d", "time between keep-alives on a link; 0s for none"),
                Parameter.duration(
                        "keep-alive-donated", "1s", "0s", "1d", "time between keep-alives on a donated link"),
                Parameter.integer("keep-alive-misses", 2, 1, 100, "missing keep-alives before a partner is pinged"),
                Parameter.integer("max-in-links", 256, 1, 1_000_000, "maximum number of links accepted from others"),
                Parameter.choice("announce", "on-change", List.of("on-change", "periodic"), "when to announce links"),
                Parameter.choice(
                        "flooding",
                        "both",
                        List.of("both", "out"),
                        "whether announcements travel along links in both directions, or only along out-links"),
                Parameter.duration(
                        "announce-period", "20s", "10ms", "1d", "T_announce, time between periodic announcements"),
                Parameter.duration("announce-interval", "5s", "0s", "1d", "time between announcements after a burst"),
                Parameter.integer(
                        "announce-burst", 3, 1, 1000, "maximum number of announcements on change without a pause"),
                Parameter.duration(
                        "refresh", "300s", "1s", "1d", "time after which unchanged links are announced again"),
                Parameter.share("announce-change", 0.1, 10, "share by which a link cost must change to be announced"),
                Parameter.duration(
                        "flood-pacing",
                        "0s",
                        "0s",
                        "1m",
                        "time for which announcements are held back to be forwarded together"),
                Parameter.duration(
                        "expiry", "900s", "1s", "7d", "time without an announcement after which a peer is forgotten"),
                Parameter.duration("remove", "50s", "100ms", "1d", "time between checks for expired announcements"),
                Parameter.flag("sync", true, "partners compare databases and fetch missing announcements"),
                Parameter.flag("two-way", true, "the far end of a link may deny it, or report a higher cost"),
                Parameter.choice(
                        "audit",
                        "none",
                        List.of("none", "far-end", "coordinates"),
                        "checks announced costs; far-end: by the cost its far end measured; coordinates: by predicted"
                                + " delays (delay only)"),
                Parameter.number(
                        "audit-tolerance",
                        1.2,
                        1,
                        1e3,
                        "factor by which an announced cost may be too high or too low; coordinates need 2 or more"),
                Parameter.duration(
                        "path-probe",
                        "0s",
                        "0s",
                        "1d",
                        "time between end-to-end tests of paths, which find links worse than announced; 0s for none;"
                                + " delay only"),
                Parameter.duration(
                        "path-memory",
                        "10m",
                        "1s",
                        "1d",
                        "how long the measured cost replaces the announced one after a link fails three tests"),
                Parameter.choice(
                        "source",
                        "measured",
                        List.of("measured", "coordinates"),
                        "links are chosen by measured delays, or by delays that network coordinates predict"),
                Parameter.integer(
                        "filter",
                        0,
                        0,
                        1_000_000,
                        "number of candidates, half of them the nearest by coordinates, half random; 0 for all"
                                + " members"),
                Parameter.duration("epoch", "60s", "0s", "7d", "time from one rewiring to the next; 0s for never"),
                Parameter.number(
                        "epoch-jitter", 0.0, 0, 0.5, "maximum random share by which an epoch is longer or shorter"),
                Parameter.choice("repair", "delayed", List.of("delayed", "immediate"), "when a lost link is replaced"),
                Parameter.flag(
                        "retry-links",
                        false,
                        "a peer without other candidates repeats failed link requests, with the pauses of join-retry"),
                Parameter.duration(
                        "decision-pause",
                        "0s",
                        "0s",
                        "5s",
                        "pause after three decisions between epochs; it doubles up to 5s; 0s for none"),
                Parameter.choice(
                        "orphans",
                        "one",
                        List.of("one", "all"),
                        "whether one neighbour links to a peer without in-links, or every peer that decides, as the"
                                + " papers' cost demands"),
                Parameter.choice(
                        "view",
                        "full",
                        List.of("full", "partial"),
                        "full: a peer knows all members and their links; partial: it measures only a sample of the"
                                + " members, and sends far less"),
                Parameter.choice(
                        "upkeep",
                        "all",
                        List.of("all", "none"),
                        "none: a talking policy with a partial view runs alone; nothing opens or checks its links, and there are no shuffles"),
                Parameter.integer("view-size", 30, 8, 1_000, "number of members in a partial view"),
                Parameter.duration(
                        "shuffle", "10s", "10ms", "1d", "time between two exchanges of entries of a partial view"));
    }
}
