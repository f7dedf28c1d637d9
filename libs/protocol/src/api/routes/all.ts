/** Every route of an unsealed node. */
import { ADMIN_API } from './admin.js';
import { CEREMONY_API } from './ceremony.js';
import { NODE_API } from './node.js';
import { PAUSE_API } from './pause.js';
import { PEER_API } from './peer.js';
import { PUBLIC_API } from './public.js';
import { YEARLY_MAIL_API } from './yearly-mail.js';
import type { RouteDeclaration, RouteTable } from './declaration.js';

const TABLES: readonly RouteTable[] = [
  ADMIN_API,
  CEREMONY_API,
  NODE_API,
  PAUSE_API,
  PEER_API,
  PUBLIC_API,
  YEARLY_MAIL_API,
];

export const ALL_ROUTES: readonly RouteDeclaration[] = TABLES.flatMap((table) => Object.values(table));
