import { ALL_ROUTES } from '@wardkeep/protocol/internal';

/** Every route, in the form of the recorded surface. */
export const ROUTES = ALL_ROUTES.map(({ method, path, access }) => `${method} ${path} | ${access.listener}`);
