/** Paths that browsers request without the client library. They are separate so that a page's first load does not include their route tables. */
export const FEDERATION_PATH = '/v1/federation';
export const LIVENESS_PATH = '/health/live';
export const PORTAL_PATH = '/v1/portal';
export const PUSH_KEY_PATH = '/v1/push-key';
/** With this `Authorization` scheme and the token in base64, a request is charged to a pause link instead of its address. */
export const PAUSE_SCHEME = 'Pause';
export const PAUSE_PATH = '/v1/pause';
export const PAUSE_PAGE_PATH = '/v1/pause-page';
export const PAUSE_STATUS_PATH = '/v1/pause/status';
export const YEARLY_OFF_PATH = '/v1/yearly-mail/off';
