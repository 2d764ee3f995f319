package egoist.node.stream.way.internal;

/** The protocol that a measurement used. The two are kept separate, because networks often police or block only UDP. */
public enum Transport {
    TCP,
    UDP
}
