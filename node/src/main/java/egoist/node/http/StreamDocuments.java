package egoist.node.http;

import egoist.node.stream.rule.Exposure;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.Carried;
import egoist.node.view.NodeView;
import egoist.node.view.OverlayPicture;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the parts of the API's JSON documents that describe streams. */
final class StreamDocuments {
    private final NodeView view;

    StreamDocuments(NodeView view) {
        this.view = view;
    }

    /** Returns the document with the open streams, their routes, recent failures and the stream rules. */
    ObjectNode streams(OverlayPicture picture) {
        Carried carried = view.carried();
        ObjectNode document = Documents.document();
        ArrayNode streams = document.putArray("streams");
        for (Carried.Stream one : carried.streams()) {
            ObjectNode stream = streams.addObject().put("number", one.number()).put("role", one.role());
            stream.put("from", one.from()).put("fromName", name(picture, one.from()));
            named(stream.putObject("to"), picture, one.to());
            if (one.service() > 0) {
                stream.put("service", one.service());
            }
            relay(stream, picture, one.relay());
            stream.put("since", Instant.ofEpochMilli(one.sinceMillis()).toString())
                    .put("sentBytes", one.sentBytes())
                    .put("receivedBytes", one.receivedBytes());
            carried.ways().stream()
                    .filter(way -> way.to().equals(one.to()))
                    .findFirst()
                    .ifPresent(way -> roundTrips(stream, way, one.relay()));
        }
        ArrayNode ways = document.putArray("ways");
        carried.ways().forEach(way -> way(ways.addObject(), picture, way));
        ArrayNode failures = document.putArray("failures");
        for (Carried.Failure one : carried.failures()) {
            failures.addObject()
                    .put("at", Instant.ofEpochMilli(one.atMillis()).toString())
                    .put("from", one.from())
                    .put("to", one.to())
                    .put("reason", one.reason())
                    .put("text", one.text());
        }
        rules(document, view.streamRules());
        return document;
    }

    private static void rules(ObjectNode document, StreamRules rules) {
        ArrayNode services = document.putArray("services");
        for (Exposure one : rules.expose()) {
            ArrayNode to = services.addObject()
                    .put("service", one.service())
                    .put("at", one.at().toString())
                    .put("proxyProtocol", one.proxyProtocol())
                    .putArray("to");
            (one.to().members().isEmpty()
                            ? List.of(one.to().toString())
                            : one.to().members())
                    .forEach(to::add);
        }
        ArrayNode forwards = document.putArray("forwards");
        for (Forward one : rules.forward()) {
            forwards.addObject()
                    .put("listen", one.listen().toString())
                    .put("member", one.to().member())
                    .put("service", one.to().service())
                    .put("direct", one.direct());
        }
        if (rules.socks() != null) {
            document.put("socks", rules.socks().toString());
        }
    }

    private static void roundTrips(ObjectNode stream, Carried.Way way, String relay) {
        long micros = relay.isEmpty()
                ? way.directMicros()
                : relay.equals(way.relay()) ? way.rttMicros() : way.beside().getOrDefault(relay, -1L);
        micros(stream, "rttMicros", micros);
        micros(stream, "directMicros", way.directMicros());
    }

    private static void micros(ObjectNode node, String field, long micros) {
        if (micros >= 0) {
            node.put(field, micros);
        }
    }

    private static String name(OverlayPicture picture, String id) {
        int position = picture.position(id);
        return position < 0 ? "" : picture.vertices().get(position).name();
    }

    private static ObjectNode named(ObjectNode node, OverlayPicture picture, String id) {
        int position = picture.position(id);
        node.put("id", id).put("name", name(picture, id));
        return position < 0
                ? node
                : node.put("address", picture.vertices().get(position).address());
    }

    private static void relay(ObjectNode node, OverlayPicture picture, String relay) {
        if (!relay.isEmpty()) {
            named(node.putObject("relay"), picture, relay);
        }
    }

    private static void way(ObjectNode node, OverlayPicture picture, Carried.Way way) {
        named(node.putObject("to"), picture, way.to());
        relay(node, picture, way.relay());
        micros(node, "rttMicros", way.rttMicros());
        micros(node, "directMicros", way.directMicros());
        if (way.sinceMillis() >= 0) {
            node.put("since", Instant.ofEpochMilli(way.sinceMillis()).toString());
        }
        ArrayNode beside = node.putArray("beside");
        way.beside()
                .forEach((relay, micros) ->
                        named(beside.addObject(), picture, relay).put("rttMicros", micros));
    }

    /** Adds the route that streams to a member take, if there were any recently. */
    void addWay(ObjectNode document, OverlayPicture picture, String to) {
        addWay(document, picture, to, view.carried());
    }

    /** Adds the stream route to each entry of a {@code /v1/routes} document whose member had streams recently. */
    ObjectNode addWays(ObjectNode document, OverlayPicture picture) {
        Carried carried = view.carried();
        for (JsonNode route : document.path("routes")) {
            addWay((ObjectNode) route, picture, route.path("to").path("id").asString(), carried);
        }
        return document;
    }

    private static void addWay(ObjectNode document, OverlayPicture picture, String to, Carried carried) {
        carried.ways().stream()
                .filter(way -> way.to().equals(to))
                .findFirst()
                .ifPresent(way -> way(document.putObject("streams"), picture, way));
    }
}
