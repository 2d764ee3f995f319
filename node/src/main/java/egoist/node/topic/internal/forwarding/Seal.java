package egoist.node.topic.internal.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;

/**
 * A batch's header with its source's valid signature. The chunks of a batch share it.
 *
 * @param header the encoded header, exactly as it was signed
 */
record Seal(GlobalId source, ByteString header, ByteString signature) {}
