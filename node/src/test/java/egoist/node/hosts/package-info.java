/**
 * Tests of nodes with default settings on emulated hosts that sleep, move and run out of resources. They need the
 * profile {@code live} and root.
 */
package egoist.node.hosts;
