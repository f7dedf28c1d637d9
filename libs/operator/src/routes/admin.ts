/** The routes of the admin listener and the console, by name. */
import type { BodyOf, RequestOf, ResponseOf } from '@wardkeep/protocol/internal';
import { ADMIN_CASES_API } from './admin-cases.js';
import { ADMIN_DEATHS_API } from './admin-deaths.js';
import { ADMIN_COPY_EVIDENCE_API } from './admin-copy-evidence.js';
import { ADMIN_ERASURES_API } from './admin-erasures.js';
import { ADMIN_FEDERATION_API } from './admin-federation.js';
import { ADMIN_MEMBER_LIST_API } from './admin-member-list.js';
import { ADMIN_NODE_API } from './admin-node.js';
import { ADMIN_NOTIFICATIONS_API } from './admin-notifications.js';
import { ADMIN_OPERATORS_API } from './admin-operators.js';
import { ADMIN_RESHARES_API } from './admin-reshares.js';
import { ADMIN_SETUP_API } from './admin-setup.js';
import { ADMIN_SHARE_FILES_API } from './admin-share-files.js';
import { ADMIN_AFTER_RESTORE_API } from './after-restore.js';

export type AdminApi = typeof ADMIN_SETUP_API &
  typeof ADMIN_OPERATORS_API &
  typeof ADMIN_NODE_API &
  typeof ADMIN_AFTER_RESTORE_API &
  typeof ADMIN_FEDERATION_API &
  typeof ADMIN_MEMBER_LIST_API &
  typeof ADMIN_RESHARES_API &
  typeof ADMIN_CASES_API &
  typeof ADMIN_DEATHS_API &
  typeof ADMIN_ERASURES_API &
  typeof ADMIN_COPY_EVIDENCE_API &
  typeof ADMIN_NOTIFICATIONS_API &
  typeof ADMIN_SHARE_FILES_API;

export const ADMIN_API: AdminApi = {
  ...ADMIN_SETUP_API,
  ...ADMIN_OPERATORS_API,
  ...ADMIN_NODE_API,
  ...ADMIN_AFTER_RESTORE_API,
  ...ADMIN_FEDERATION_API,
  ...ADMIN_MEMBER_LIST_API,
  ...ADMIN_RESHARES_API,
  ...ADMIN_CASES_API,
  ...ADMIN_DEATHS_API,
  ...ADMIN_ERASURES_API,
  ...ADMIN_COPY_EVIDENCE_API,
  ...ADMIN_NOTIFICATIONS_API,
  ...ADMIN_SHARE_FILES_API,
};

export type AdminRoute = keyof AdminApi;
export type AdminRequest<Name extends AdminRoute> = RequestOf<AdminApi[Name]>;
export type AdminBody<Name extends AdminRoute> = BodyOf<AdminApi[Name]>;
export type AdminResponse<Name extends AdminRoute> = ResponseOf<AdminApi[Name]>;
