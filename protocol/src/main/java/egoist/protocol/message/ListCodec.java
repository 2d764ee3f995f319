package egoist.protocol.message;

import egoist.protocol.message.ListMessage.Comparison;
import egoist.protocol.message.ListMessage.Offer;
import egoist.protocol.message.ListMessage.Request;
import egoist.protocol.message.ListMessage.Suspicion;
import egoist.protocol.message.ListMessage.Version;
import java.util.Arrays;
import java.util.List;

/** The part of {@link ViewCodec} that encodes and decodes a {@link ListMessage}. */
final class ListCodec {
    private enum Tag {
        OFFER,
        REQUEST,
        SUSPICION,
        COMPARISON
    }

    private ListCodec() {}

    static void write(ListMessage message, WireWriter out) {
        if (message instanceof Offer offer) {
            write(offer.versions(), out.number(Tag.OFFER.ordinal()));
        } else if (message instanceof Suspicion suspicion) {
            write(suspicion.versions(), out.number(Tag.SUSPICION.ordinal()));
        } else if (message instanceof Request request) {
            out.number(Tag.REQUEST.ordinal()).number(request.keys().length);
            Arrays.stream(request.keys()).forEach(key -> out.fixed(key, Long.BYTES));
        } else if (message instanceof Comparison comparison) {
            out.number(Tag.COMPARISON.ordinal()).number(comparison.digests().length);
            Arrays.stream(comparison.digests()).forEach(digest -> out.fixed(digest, Integer.BYTES));
            out.flag(comparison.last());
        }
    }

    private static void write(List<Version> versions, WireWriter out) {
        out.number(versions.size());
        for (Version version : versions) {
            out.fixed(version.key(), Long.BYTES)
                    .fixed(version.epoch(), Long.BYTES)
                    .number(version.sequence());
        }
    }

    static ListMessage read(WireReader in) {
        return switch (in.choice(Tag.values())) {
            case OFFER -> new Offer(readVersions(in));
            case SUSPICION -> new Suspicion(readVersions(in));
            case REQUEST -> {
                long[] keys = new long[in.integer(0, Limits.SYNC_PART)];
                Arrays.setAll(keys, i -> in.fixed(Long.BYTES));
                yield new Request(keys);
            }
            case COMPARISON -> {
                int[] digests = new int[in.integer(1, Comparison.MAX_PARTS)];
                WireReader.require(Integer.bitCount(digests.length) == 1, "number of digests");
                Arrays.setAll(digests, i -> (int) in.fixed(Integer.BYTES));
                yield new Comparison(digests, in.flag());
            }
        };
    }

    private static List<Version> readVersions(WireReader in) {
        Version[] versions = new Version[in.integer(0, Limits.SUMMARY)];
        Arrays.setAll(
                versions,
                i -> new Version(in.fixed(Long.BYTES), in.fixed(Long.BYTES), in.number(0, Limits.SEQUENCES - 1)));
        return List.of(versions);
    }
}
