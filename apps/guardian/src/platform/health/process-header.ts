/** Header of `/health/live` with a random id. It tells a node from a copy of it, which has the same card. */
export const PROCESS_HEADER = 'x-wardkeep-process';
