/** Checks of rules that the node and its command line share. They may change in any release. */
@NullMarked
package egoist.node.stream.rule.internal;

import org.jspecify.annotations.NullMarked;
