/**
 * The file {@code messages.db}. {@code Store} groups the work on the {@code Database} into transactions. This package knows
 * neither connections nor subscribers.
 */
@NullMarked
package egoist.node.topic.internal.store;

import org.jspecify.annotations.NullMarked;
