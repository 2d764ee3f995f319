package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.io.Reader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A streaming parser for the Graph Modelling Language (GML). A GML file is a list of keys with values, where a value is
 * a number, a string in double quotes, or a nested list in brackets.
 *
 * <p>The importer of the JGraphT library is not used, because it rejects string ids, misreads exponents, applies Java's
 * escapes to strings, and holds the whole file in memory.
 */
final class GmlParser {
    private static final Pattern GRAPH = Pattern.compile("(?m)(^[ \\t]*+|\"[ \\t]++)graph\\s*+\\[");
    private static final Pattern YED = Pattern.compile("\\s*+Creator\\s++\"yFiles\"");
    private static final int MAX_DEPTH = 30;
    private static final int MAX_TOKEN_LENGTH = 1 << 16;
    private static final int MAX_ATTRIBUTES = 500;
    private static final Pattern REFERENCE = Pattern.compile("&(#\\d{1,7}|#[xX]\\p{XDigit}{1,6}|[A-Za-z]+\\d{0,2});");
    private static final Map<String, String> MARKUP =
            Map.of("amp", "&", "quot", "\"", "lt", "<", "gt", ">", "apos", "'");

    /** The entity names of ISO 8859-1, from U+00A0 on, which the specification prescribes for characters beyond ASCII. */
    private static final List<String> LATIN_1 =
            List.of(("nbsp iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr deg"
                            + " plusmn sup2 sup3 acute micro para middot cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave Aacute Acirc"
                            + " Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve Oacute Ocirc"
                            + " Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN szlig agrave aacute acirc atilde auml aring aelig"
                            + " ccedil egrave eacute ecirc euml igrave iacute icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide oslash"
                            + " ugrave uacute ucirc uuml yacute thorn yuml")
                    .split(" ", -1));

    private enum Token {
        WORD,
        STRING,
        OPEN,
        CLOSE,
        END
    }

    private final DataFile file;
    private final Reader reader;
    private final GraphTables tables;
    private final boolean isOfYed;
    private final char[] buffer = new char[1 << 16];
    private final StringBuilder text = new StringBuilder();
    private int position;
    private int limit;
    private int line = 1;
    private int graphs;

    private GmlParser(DataFile file, Reader reader, GraphTables tables) {
        this.file = file;
        this.reader = reader;
        this.tables = tables;
        this.isOfYed = YED.matcher(file.beginning()).lookingAt();
    }

    static boolean isGml(DataFile file) {
        return GRAPH.matcher(file.beginning()).find();
    }

    static void parse(DataFile file, GraphTables tables) {
        try (Reader reader = file.reader()) {
            GmlParser parser = new GmlParser(file, reader, tables);
            parser.list(0, false);
            if (parser.graphs != 1) {
                throw DataException.in(
                        file.path(), "has " + parser.graphs + " lists called 'graph'; exactly one is needed");
            }
        } catch (IOException e) {
            throw DataFile.unreadable(file.path(), e);
        }
    }

    /** Parses a list up to its closing bracket and returns its members, the nested ones with dotted keys. */
    private Map<String, String> list(int depth, boolean graph) throws IOException {
        if (depth > MAX_DEPTH) {
            throw error("lists are nested more than " + MAX_DEPTH + " deep");
        }
        Map<String, String> members = new LinkedHashMap<>();
        for (Token token = next(); token != (depth == 0 ? Token.END : Token.CLOSE); token = next()) {
            if (token != Token.WORD || !(Character.isLetter(text.charAt(0)) || text.charAt(0) == '_')) {
                throw error(
                        token == Token.END
                                ? "the file is cut short: a list has no closing bracket"
                                : "expected a key, found '" + ErrorWording.excerpt(text.toString()) + "'");
            }
            String key = text.toString();
            Token value = next();
            if (value == Token.OPEN) {
                nested(key, depth, graph).forEach((inner, content) -> keep(members, key + "." + inner, content));
            } else if (value == Token.CLOSE || value == Token.END) {
                throw error("the key '" + ErrorWording.excerpt(key) + "' has no value");
            } else {
                keep(members, key, value == Token.STRING ? unescape(text.toString()) : text.toString());
            }
        }
        return members;
    }

    private static void keep(Map<String, String> members, String key, String value) {
        if (members.size() < MAX_ATTRIBUTES) {
            members.put(key, value);
        }
    }

    /** Parses a list, and returns the members that belong to the enclosing one. */
    private Map<String, String> nested(String key, int depth, boolean inGraph) throws IOException {
        boolean graph = depth == 0 && key.equals("graph");
        Map<String, String> members = list(depth + 1, graph);
        if (graph) {
            graphs++;
            boolean directed = members.getOrDefault("directed", "0").matches("1|[tT]rue");
            tables.directedByDefault = (directed && !tables.doubt.isEmpty()) ? null : Boolean.valueOf(directed);
        } else if (inGraph && key.equals("node")) {
            String id = required(members, "a node", "id");
            if (members.getOrDefault("isGroup", "").equals("1")) {
                tables.containers.add(id);
            }
            tables.node(id, members);
        } else if (inGraph && key.equals("edge")) {
            boolean hasArrow = members.containsKey("graphics.targetArrow");
            if (isOfYed && !hasArrow) {
                tables.doubt = GraphTables.NO_ARROWS;
            }
            Boolean directed =
                    (isOfYed && hasArrow && members.containsKey("graphics.sourceArrow")) ? Boolean.FALSE : null;
            tables.link(
                    required(members, "an edge", "source"), required(members, "an edge", "target"), members, directed);
        } else {
            return members;
        }
        return Map.of();
    }

    private String required(Map<String, String> members, String element, String key) {
        String value = members.remove(key);
        if (value == null) {
            throw error(element + " has no '" + key + "'");
        }
        return value;
    }

    private Token next() throws IOException {
        text.setLength(0);
        int character = read();
        for (boolean comment = character == '#'; character >= 0 && (comment || character <= ' '); ) {
            character = read();
            comment = character == '#' || (comment && character != '\n' && character != '\r');
        }
        if (character < 0) {
            return Token.END;
        }
        if (character == '"') {
            for (character = read(); character != '"'; character = read()) {
                if (character < 0) {
                    throw error("the file is cut short: a string has no closing quote");
                }
                append(character);
            }
            return Token.STRING;
        }
        append(character);
        if (character == '[' || character == ']') {
            return character == '[' ? Token.OPEN : Token.CLOSE;
        }
        for (int ahead = peek(); ahead > ' ' && ahead != '[' && ahead != ']' && ahead != '"'; ahead = peek()) {
            append(read());
        }
        return Token.WORD;
    }

    private void append(int character) {
        if (text.length() == MAX_TOKEN_LENGTH) {
            throw error("a key or value is longer than " + MAX_TOKEN_LENGTH + " characters");
        }
        text.append((char) character);
    }

    private int peek() throws IOException {
        if (position == limit) {
            position = 0;
            limit = Math.max(0, reader.read(buffer));
        }
        return position < limit ? buffer[position] : -1;
    }

    private int read() throws IOException {
        int character = peek();
        position += character < 0 ? 0 : 1;
        line += character == '\n' ? 1 : 0;
        return character;
    }

    /** Replaces character references. A backslash has no special meaning in GML. */
    private static String unescape(String string) {
        return string.indexOf('&') < 0
                ? string
                : REFERENCE.matcher(string).replaceAll(match -> Matcher.quoteReplacement(resolve(match.group(1))));
    }

    private static String resolve(String name) {
        int codePoint = LATIN_1.contains(name) ? 0xa0 + LATIN_1.indexOf(name) : -1;
        if (name.startsWith("#")) {
            boolean hex = !Character.isDigit(name.charAt(1));
            codePoint = Integer.parseInt(name.substring(hex ? 2 : 1), hex ? 16 : 10);
        }
        return Character.isValidCodePoint(codePoint)
                ? Character.toString(codePoint)
                : MARKUP.getOrDefault(name, "&" + name + ";");
    }

    private DataException error(String what) {
        return new DataException(file.path() + ":" + line + ": is not valid GML: " + what);
    }
}
