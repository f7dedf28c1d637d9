/** Every route of an unsealed node. */
import {
  CEREMONY_API,
  NODE_API,
  PAUSE_API,
  PEER_API,
  PUBLIC_API,
  type RouteDeclaration,
  type RouteTable,
  YEARLY_MAIL_API,
} from '@wardkeep/protocol/internal';
import { ADMIN_API } from './admin.js';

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
