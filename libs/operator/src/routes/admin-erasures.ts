/** The routes with which guardians erase closed versions. */
import { ADMIN, type RouteTable, VIEWER } from '@wardkeep/protocol/internal';
import { erasuresQuery, erasuresResponse, signErasureRequest, signErasureResponse } from '../api/erasures.js';

export const ADMIN_ERASURES_API = {
  erasures: {
    method: 'GET',
    path: '/admin/v1/erasures',
    summary: 'List closed versions, who asked to erase them, and what keeps them',
    access: VIEWER,
    query: erasuresQuery,
    response: erasuresResponse,
  },
  signErasure: {
    method: 'POST',
    path: '/admin/v1/erasures',
    summary: "Agree to erase an item's closed versions, after meeting its owner",
    access: ADMIN,
    body: signErasureRequest,
    response: signErasureResponse,
  },
} as const satisfies RouteTable;
