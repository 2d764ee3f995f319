package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.input.DataException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.util.MissingResourceException;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elements of an XML file one at a time, with bounded memory use. It never resolves document type definitions
 * or external entities, so a malicious file cannot make it open other files.
 */
final class XmlInput implements AutoCloseable {
    /**
     * The maximum number of characters in one tag, comment or text. Without this limit, the XML parser would buffer
     * any amount.
     */
    private static final int MAX_TOKEN_LENGTH = 1 << 22;

    /**
     * The maximum length of an element's text that is kept. Longer texts are truncated, since they are neither names
     * nor numbers.
     */
    private static final int MAX_TEXT_LENGTH = 4_096;

    private static final int MAX_DEPTH = 100;

    private final DataFile file;
    private final Reader source;
    private final XMLStreamReader reader;
    private int charactersInToken;
    private int depth;

    XmlInput(DataFile file) {
        this.file = file;
        this.source = new FilterReader(file.reader()) {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                charactersInToken += Math.max(0, count);
                if (charactersInToken > MAX_TOKEN_LENGTH) {
                    throw DataException.in(
                            file.path(), "has an XML tag or comment of more than " + MAX_TOKEN_LENGTH + " characters");
                }
                return count;
            }
        };
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            this.reader = factory.createXMLStreamReader(source);
        } catch (XMLStreamException e) {
            close();
            throw invalid(e);
        }
    }

    /** Advances to the next child of the current element; returns false at the end of that element. */
    boolean nextChild() {
        int event = next();
        while (event != XMLStreamConstants.START_ELEMENT
                && event != XMLStreamConstants.END_ELEMENT
                && event != XMLStreamConstants.END_DOCUMENT) {
            event = next();
        }
        return event == XMLStreamConstants.START_ELEMENT;
    }

    /** Advances to the next element at any depth; returns false at the end of the file. */
    boolean nextElement() {
        while (!nextChild()) {
            if (depth == 0) {
                return false;
            }
        }
        return true;
    }

    /** Advances to the end of the current element and returns its text, without the text of child elements. */
    String text() {
        StringBuilder text = new StringBuilder();
        for (int level = depth; depth >= level; ) {
            int event = next();
            if (depth == level
                    && (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA)
                    && text.length() < MAX_TEXT_LENGTH) {
                text.append(
                        reader.getTextCharacters(),
                        reader.getTextStart(),
                        Math.min(reader.getTextLength(), MAX_TEXT_LENGTH));
            }
        }
        return text.toString().strip();
    }

    private int next() {
        try {
            charactersInToken = 0;
            int event = reader.next();
            depth += event == XMLStreamConstants.START_ELEMENT ? 1 : event == XMLStreamConstants.END_ELEMENT ? -1 : 0;
            if (depth > MAX_DEPTH) {
                throw error("elements are nested more than " + MAX_DEPTH + " deep");
            }
            if (event == XMLStreamConstants.DTD && reader.getText().contains("[")) {
                throw error(
                        "declares its own entities or rules (<!DOCTYPE ... [), which are not supported; remove them");
            }
            return event;
        } catch (XMLStreamException e) {
            throw invalid(e);
        } catch (MissingResourceException e) {
            // For some errors in a document type declaration, the JDK's parser fails to find its own error message and
            // throws a runtime exception.
            throw new DataException(file.path() + ": is not valid XML: its document type is malformed", e);
        }
    }

    String name() {
        return reader.getLocalName();
    }

    @Nullable
    String attribute(String name) {
        return reader.getAttributeValue(null, name);
    }

    String required(String name) {
        String value = attribute(name);
        if (value == null) {
            throw error("<" + ErrorWording.excerpt(name()) + "> has no attribute '" + name + "'");
        }
        return value;
    }

    /** Returns an error about the current line. */
    DataException error(String what) {
        return new DataException(file.path() + ":" + reader.getLocation().getLineNumber() + ": " + what);
    }

    private DataException invalid(XMLStreamException error) {
        if (error.getNestedException() instanceof IOException cause) {
            return DataFile.unreadable(file.path(), cause);
        }
        Location at = error.getLocation();
        String detail = String.valueOf(error.getMessage()).replaceFirst("(?s).*Message: ", "");
        return new DataException(
                file.path() + (at == null ? "" : ":" + at.getLineNumber() + ":" + at.getColumnNumber())
                        + ": is not valid XML: " + detail,
                error);
    }

    @Override
    public void close() {
        try {
            source.close();
        } catch (IOException e) {
            throw DataFile.unreadable(file.path(), e);
        }
    }
}
