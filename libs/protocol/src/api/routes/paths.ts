/** Paths of `NODE_API` that browsers request. They are separate so that a page's first load does not include that table. */
export const LIVENESS_PATH = '/health/live';
export const PORTAL_PATH = '/v1/portal';
export const PUSH_KEY_PATH = '/v1/push-key';
