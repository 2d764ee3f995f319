/** Lets an experiment run its own peer in a node. Not part of the API. */
@NullMarked
package egoist.node.driver.internal;

import org.jspecify.annotations.NullMarked;
