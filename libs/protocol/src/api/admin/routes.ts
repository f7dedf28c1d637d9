/** The headers of the admin API, and its routes' addresses for outside programs. */
import { ADMIN_API } from '../routes/admin.js';
import { addressesOf } from '../routes/declaration.js';

/** Header required on every non-GET request that is authenticated by cookie. Other origins cannot set it. */
export const CSRF_HEADER = 'wardkeep-csrf';
/** Marks a GET request as made while the operator was at the page. Other GET requests do not keep a cookie login alive. */
export const ACTIVE_HEADER = 'wardkeep-active';

/** The admin listener's routes by name. `:name` in a path is a parameter. */
export const ADMIN_ROUTES = /* @__PURE__ */ addressesOf(ADMIN_API);
export type AdminRoute = keyof typeof ADMIN_ROUTES;
