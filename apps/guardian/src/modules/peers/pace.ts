const PEERS_AT_FULL_PACE = 8;

/**
 * The factor for the intervals of regular requests to peers. Above eight peers they grow in proportion, so that a node's
 * total work stays constant.
 */
export const slowdownOf = (peers: number): number => Math.max(1, peers / PEERS_AT_FULL_PACE);
