package egoist.protocol.policy.internal;

import egoist.protocol.overlay.Overlay;

/** Marks a policy that needs all members but can read a {@linkplain Overlay#compact compact} overlay. */
public interface CompactReader {}
