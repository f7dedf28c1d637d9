/** How the node and the command line open connections. */

/**
 * How long Node.js tries one address of a host before it abandons it for the next, in milliseconds. Its default of 500
 * never reaches a distant host whose other addresses do not work. This allows for a satellite link or one lost packet,
 * and leaves half of the shortest request deadline if the first address is silent.
 */
export const ADDRESS_ATTEMPT_MS = 1500;
