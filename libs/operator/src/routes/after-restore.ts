/** The routes with which a federation carries on after several nodes were restored. */
import { ADMIN, type RouteTable, VIEWER } from '@wardkeep/protocol/internal';
import { afterRestoreResponse } from '../api/after-restore.js';
import { outlookResponse } from '../api/outlook.js';

export const ADMIN_AFTER_RESTORE_API = {
  outlook: {
    method: 'GET',
    path: '/admin/v1/outlook',
    summary: 'Get whether an owner can recover today, and the checklist after a restore',
    access: VIEWER,
    response: outlookResponse,
  },
  afterRestore: {
    method: 'GET',
    path: '/admin/v1/afresh',
    summary: 'Get the decisions due after a restore',
    access: VIEWER,
    response: afterRestoreResponse,
  },
  restartAllWaits: {
    method: 'POST',
    path: '/admin/v1/afresh',
    summary: 'Restart every wait on a paused node',
    access: ADMIN,
    response: afterRestoreResponse,
  },
  dropRenewals: {
    method: 'POST',
    path: '/admin/v1/afresh/drop-renewals',
    summary: 'Agree to drop lost renewals',
    access: ADMIN,
    response: afterRestoreResponse,
  },
} as const satisfies RouteTable;
