/** The routes whose rules differ on a sealed node, which cannot check a login. */
import { EVERY_LISTENER, NO_LOGIN, type RouteDeclaration, type RouteTable } from '@wardkeep/protocol/internal';
import { ADMIN_API } from './admin.js';

export const SEALED_API = {
  card: { ...ADMIN_API.card, access: NO_LOGIN },
  /** The handler responds on the console, and tells the other listeners that the node is sealed. */
  conditions: { ...ADMIN_API.conditions, access: EVERY_LISTENER },
  passkeyLoginOptions: { ...ADMIN_API.passkeyLoginOptions, body: undefined },
} as const satisfies RouteTable;

/** Matches the requests that a sealed or restoring node cannot serve. */
export const EVERY_OTHER_ROUTE = {
  method: 'ALL',
  path: '/{*path}',
  summary: 'Say why the node is unavailable',
  access: EVERY_LISTENER,
  rateBucket: 'peer',
  mediaTypes: [],
  responseNote: 'Never sent: every request gets an error.',
} as const satisfies RouteDeclaration;
