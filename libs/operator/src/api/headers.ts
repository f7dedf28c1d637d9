/** The headers of the admin API. */

/** Header required on every non-GET request that is authenticated by cookie. Other origins cannot set it. */
export const CSRF_HEADER = 'wardkeep-csrf';
/** Marks a GET request as made while the operator was at the page. Other GET requests do not keep a cookie login alive. */
export const ACTIVE_HEADER = 'wardkeep-active';
