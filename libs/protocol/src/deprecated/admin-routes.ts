/** The admin routes for outside programs, which may use a route's former name. */
import * as current from '../api/admin/routes.js';

/** The admin listener's routes by name. `:name` in a path is a parameter. */
export const ADMIN_ROUTES = Object.freeze({
  ...current.ADMIN_ROUTES,
  /** The former name of `afterRestore`. */
  afresh: current.ADMIN_ROUTES.afterRestore,
  /** The former name of `restartAllWaits`. */
  startAfresh: current.ADMIN_ROUTES.restartAllWaits,
});
export type AdminRoute = keyof typeof ADMIN_ROUTES;
