package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Gives access to one value in a JSON file, identified by the sequence of keys that leads to it. A large object or
 * array can be read one element at a time, so that it need not fit into memory. Objects are parsed to maps and arrays
 * to lists. All other values become strings: a number keeps its spelling, and null becomes the empty string.
 */
record JsonInput(DataFile file, List<String> path) {
    /** The most tokens in a value that is held in memory as a whole. */
    private static final int MAX_TOKENS = 1_000_000;

    /**
     * For each nesting depth, the number of members that are kept in the outline, which is the shortened copy of a
     * value from which its layout is recognized.
     */
    private static final int[] OUTLINE_WIDTHS = {64, 32, 16, 2};

    /**
     * Holds the JSON mapper in a separate class, so that the Jackson library is loaded only when a JSON file is read.
     */
    private static final class Parsers {
        private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
                .streamReadConstraints(
                        StreamReadConstraints.builder().maxStringLength(1 << 16).build())
                .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                .build());
    }

    /** The top-level value. */
    JsonInput(DataFile file) {
        this(file, List.of());
    }

    static boolean isJson(DataFile file) {
        String beginning = file.beginning().stripLeading();
        return beginning.startsWith("{") || beginning.startsWith("[");
    }

    /** Returns the member of this object with the given key, or the element of this array with that index. */
    JsonInput at(String key) {
        return new JsonInput(file, Stream.concat(path.stream(), Stream.of(key)).toList());
    }

    /** Returns the path as the setting {@code sheet} writes it. */
    String keys() {
        return String.join(".", path);
    }

    /** Calls a function with a parser that is positioned on the first token of this value. */
    <T> T parse(Function<JsonParser, T> function) {
        try (JsonParser parser = Parsers.MAPPER.createParser(file.reader())) {
            if (parser.nextToken() == null) {
                throw DataException.in(file.path(), "holds no JSON value");
            }
            path.forEach(key -> descend(parser, key));
            return function.apply(parser);
        } catch (JacksonException e) {
            if (e.getCause() instanceof IOException cause) {
                throw DataFile.unreadable(file.path(), cause);
            }
            String place = e.getLocation() == null
                    ? ""
                    : ":" + e.getLocation().getLineNr() + ":" + e.getLocation().getColumnNr();
            throw new DataException(file.path() + place + ": is not valid JSON: " + e.getOriginalMessage(), e);
        }
    }

    private void descend(JsonParser parser, String key) {
        boolean container = parser.currentToken().isStructStart();
        for (int index = 0; container && !parser.nextToken().isStructEnd(); index++) {
            if (key(parser, index).equals(key)) {
                return;
            }
            parser.skipChildren();
        }
        throw DataException.in(file.path(), "has no JSON member '" + key + "'");
    }

    /** Returns this value with only the first members of each object and array, which is enough to recognize its layout. */
    Object outline() {
        return parse(parser -> outline(parser, 0));
    }

    private static Object outline(JsonParser parser, int depth) {
        JsonToken token = parser.currentToken();
        if (token.isScalarValue()) {
            return ErrorWording.excerpt(text(parser));
        }
        int width = depth < OUTLINE_WIDTHS.length ? OUTLINE_WIDTHS[depth] : 0;
        Map<String, Object> members = new LinkedHashMap<>();
        for (int index = 0; !parser.nextToken().isStructEnd(); index++) {
            String key = key(parser, index);
            if (index < width) {
                members.put(key, outline(parser, depth + 1));
            } else {
                parser.skipChildren();
            }
        }
        return token == JsonToken.START_ARRAY ? List.copyOf(members.values()) : members;
    }

    /** Returns the key of the current member, or its index in an array, and advances to its value. */
    private static String key(JsonParser parser, int index) {
        if (parser.currentToken() != JsonToken.PROPERTY_NAME) {
            return Integer.toString(index);
        }
        String key = parser.currentName();
        parser.nextToken();
        return key;
    }

    /** Returns whether the file holds several top-level values, as JSON Lines do. */
    boolean isSequence() {
        return parse(parser -> parser.skipChildren().nextToken() != null);
    }

    /** Passes each top-level value to the consumer. */
    void forEachInSequence(Consumer<Object> consumer) {
        parse(parser -> {
            do {
                consumer.accept(value(parser, new int[1]));
            } while (parser.nextToken() != null);
            return true;
        });
    }

    /** Passes each member of this object, or each element of this array with its index, to the consumer. */
    void forEach(BiConsumer<String, Object> consumer) {
        parse(parser -> {
            boolean container = parser.currentToken().isStructStart();
            for (int index = 0; container && !parser.nextToken().isStructEnd(); index++) {
                consumer.accept(key(parser, index), value(parser, new int[1]));
            }
            return true;
        });
    }

    private Object value(JsonParser parser, int[] tokens) {
        JsonToken token = parser.currentToken();
        // A long string counts as several JSON tokens, so that the limit on the number of tokens also limits the
        // memory used.
        tokens[0] += 1 + (token == JsonToken.VALUE_STRING ? parser.getStringLength() / 64 : 0);
        if (tokens[0] > MAX_TOKENS) {
            throw DataException.in(
                    file.path(), "has a JSON value with more than " + MAX_TOKENS + " members; save it as CSV");
        }
        if (token.isScalarValue()) {
            return text(parser);
        }
        if (token == JsonToken.START_ARRAY) {
            List<Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(parser, tokens));
            }
            return elements;
        }
        Map<String, Object> members = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = key(parser, 0);
            tokens[0] += key.length() / 64;
            members.put(key, value(parser, tokens));
        }
        return members;
    }

    private static String text(JsonParser parser) {
        return parser.currentToken() == JsonToken.VALUE_NULL ? "" : parser.getString();
    }

    /** Returns the members of a parsed object; empty for any other value. */
    // The cast is safe, because only this class creates the maps, always with strings as keys.
    @SuppressWarnings("unchecked")
    static Map<String, Object> members(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }

    /** Returns the elements of a parsed array or the values of a parsed object; empty for a scalar. */
    static List<Object> elements(@Nullable Object value) {
        return List.copyOf(value instanceof List<?> list ? list : members(value).values());
    }
}
