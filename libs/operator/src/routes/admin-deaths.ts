/** Admin routes for reports of a death. */
import { CASE_OFFICER, type RouteTable, VIEWER } from '@wardkeep/protocol/internal';
import { deathNoticeRequest, deathNoticeResponse, deathNoticesResponse } from '../api/death-notices.js';

export const ADMIN_DEATHS_API = {
  deathNotices: {
    method: 'GET',
    path: '/admin/v1/death-notices',
    summary: 'List death notices',
    access: VIEWER,
    response: deathNoticesResponse,
  },
  tellDeath: {
    method: 'POST',
    path: '/admin/v1/death-notices',
    summary: 'Record a death notice',
    access: CASE_OFFICER,
    stepUp: true,
    body: deathNoticeRequest,
    status: 201,
    response: deathNoticeResponse,
  },
} as const satisfies RouteTable;
