/** The published form of the client's routes. */
import { addressesOf } from './routes/declaration.js';
import { PUBLIC_API } from './routes/public.js';

/** Public routes by name: method and path. */
export const PUBLIC_ROUTES = /* @__PURE__ */ addressesOf(PUBLIC_API);
