/**
 * Keeps track of the problems that a node reports in its status. Start reading at
 * {@link egoist.node.view.internal.Problems}, which holds the current ones.
 * {@link egoist.node.view.internal.RepeatedWarnings} and {@link egoist.node.view.internal.MixedMetrics} find further
 * problems for that list. These classes are not part of the public API, and may change in any release.
 */
@NullMarked
package egoist.node.view.internal;

import org.jspecify.annotations.NullMarked;
